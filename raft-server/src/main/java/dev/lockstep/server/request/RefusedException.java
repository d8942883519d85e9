package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;

/** Signals that a request was rejected before it had any effect. Carries the failure to send. */
public final class RefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient ServerMessage.Failure failure;
  private final transient String probe;

  public RefusedException(ServerMessage.Failure failure) {
    this(failure, null);
  }

  /**
   * Creates an exception for a failure that may depend on the schema.
   *
   * @param probe a query that fails while the schema problem persists, or null
   */
  public RefusedException(ServerMessage.Failure failure, String probe) {
    super(failure.message(), null, false, false);
    this.failure = failure;
    this.probe = probe;
  }

  /** Throws the refusal, unless it is null. */
  public static void throwIfAny(ServerMessage.Failure refusal) throws RefusedException {
    if (refusal != null) {
      throw new RefusedException(refusal);
    }
  }

  public ServerMessage.Failure failure() {
    return failure;
  }

  /**
   * Returns a query that keeps failing while the schema problem behind this failure persists, or
   * null if the failure is unrelated to the schema.
   */
  public String probe() {
    return probe;
  }
}
