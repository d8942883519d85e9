/**
 * What a transaction is: how it begins, its phases and limits, and the ways in which it waits or
 * ends.
 */
package dev.lockstep.server.transaction.state;
