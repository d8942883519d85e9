package dev.lockstep.server.log;

/**
 * A command proposed to the log. It completes in exactly one of two ways: the state machine
 * receives it with its committed entry, or {@link #failed} is called.
 */
public interface Proposal {
  /** Returns the bytes of the log entry, which must not be modified. */
  byte[] command();

  /**
   * Whether this proposal is background work for which no client waits. A long-running write is
   * never cancelled in favor of such a proposal.
   */
  default boolean isBackground() {
    return false;
  }

  default CommitDelay delay() {
    return CommitDelay.NONE;
  }

  /**
   * Called if the proposal will not be delivered to this member's state machine. {@link
   * LogFailure.Kind#outcomeUnknown} tells whether the command may still be applied. Runs on a
   * SOFAJRaft thread, or on the proposing thread before {@link ReplicatedLog#propose} returns, and
   * must not block.
   */
  void failed(LogFailure failure);
}
