/** The key ranges that steps and applied entries read and change. */
package dev.lockstep.server.transaction.range;
