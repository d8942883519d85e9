package dev.lockstep.server.transaction;

/** Hands the entry of a commit to the log. */
public interface Proposer {
  /**
   * Called at most once, by the thread that commits; must not block.
   *
   * @return false if the log has not taken it over; then the transaction is over
   */
  boolean propose(byte[] entry);
}
