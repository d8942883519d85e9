package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;

/**
 * A description of an open transaction, for monitoring.
 *
 * @param session {@link SessionId#NONE} if it has none (yet)
 * @param mode {@code queued}, {@code optimistic} or {@code read only}
 * @param state where it stands, in lower case
 * @param ageMillis time since it began
 * @param idleMillis time since its last request ended, 0 while there is one
 * @param steps requests that the commit will hold
 * @param writes whether its commit needs an entry of the log
 * @param number counts the transactions of the leader; null for a read-only one
 * @param waitsFor the number of the transaction that it waits for, or null
 * @param waitsOn the row or table that both touch, or null
 * @param waitType the kind of its wait, or null
 */
public record TransactionView(
    SessionId session,
    String mode,
    String state,
    long ageMillis,
    long idleMillis,
    int steps,
    boolean writes,
    Long number,
    Long waitsFor,
    String waitsOn,
    String waitType) {}
