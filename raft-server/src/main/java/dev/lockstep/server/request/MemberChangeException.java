package dev.lockstep.server.request;

import dev.lockstep.server.log.LogFailure;

/** Signals that a membership change failed. The message is meant for the operator. */
public final class MemberChangeException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient LogFailure failure;

  /** Creates the exception for an invalid or unsafe change. */
  public MemberChangeException(String why) {
    super(why);
    this.failure = null;
  }

  /** Creates the exception for a change that failed in the log. */
  public MemberChangeException(LogFailure failure) {
    super(failure.message());
    this.failure = failure;
  }

  /** Returns the log's failure, or null if the change was never proposed. */
  public LogFailure failure() {
    return failure;
  }
}
