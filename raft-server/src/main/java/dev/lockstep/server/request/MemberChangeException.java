package dev.lockstep.server.request;

import dev.lockstep.server.log.LogFailure;

/** Why a member is not changed, in words for the operator. */
public final class MemberChangeException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient LogFailure failure;

  /** It makes no sense, or would do harm. */
  public MemberChangeException(String why) {
    super(why);
    this.failure = null;
  }

  /** The log did not take it. */
  public MemberChangeException(LogFailure failure) {
    super(failure.message());
    this.failure = failure;
  }

  /** What the log said; null if it was not asked. */
  public LogFailure failure() {
    return failure;
  }
}
