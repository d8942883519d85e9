/**
 * What a leader does before the log decides: the writing connection and what is open on it,
 * transactions and their turns, locked rows.
 */
package dev.lockstep.server.transaction;
