package dev.lockstep.server.transaction.state;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;

/**
 * A description of an open transaction, for monitoring.
 *
 * @param session the transaction's session, or {@link SessionId#NONE}
 * @param mode {@code queued}, {@code optimistic} or {@code read only}
 * @param state the name of the current state, in lower case
 * @param ageMillis the time since the transaction began
 * @param idleMillis the time since the last request ended, or 0 during a request
 * @param steps the number of requests recorded for the commit
 * @param writes whether the commit needs a log entry
 * @param number the transaction's id on the leader; null for a read-only transaction
 * @param waitsFor the id of the blocking transaction, or null
 * @param waitsOn the contended row or table, or null
 * @param waitType the kind of wait, or null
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
    String waitType,
    Progress progress,
    Isolation isolation) {

  /**
   * The transaction's work on the writer.
   *
   * @param runs how often it has begun there; each run but the last was undone
   * @param workMillis the time of the last run so far
   * @param commitPercent an estimate of how much of the commit is applied; null before the commit
   */
  public record Progress(int runs, long workMillis, Long commitPercent) {
    public static final Progress NONE = new Progress(0, 0, null);
  }
}
