package dev.lockstep.server.transaction;

/** A callback through which a committing transaction submits its log entry to the Raft log. */
public interface Proposer {
  /**
   * Submits the entry to the log. Called at most once, by the committing thread; must not block.
   *
   * @return false if the log did not accept the entry, which ends the transaction
   */
  boolean propose(byte[] entry);
}
