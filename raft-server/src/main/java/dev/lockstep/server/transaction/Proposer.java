package dev.lockstep.server.transaction;

/** Hands the entry of a commit to the log. */
public interface Proposer {
  /**
   * Submits the entry to the log. Called at most once, by the committing thread; must not block.
   *
   * @return false if the log did not accept the entry, which ends the transaction
   */
  boolean propose(byte[] entry);
}
