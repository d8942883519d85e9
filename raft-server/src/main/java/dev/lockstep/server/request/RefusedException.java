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
   * Creates an exception for a statement that may have been rejected because of the schema, for
   * example because a table is missing.
   *
   * @param probe the SQL of a query that fails for the same reason, or null if the schema is not
   *     the cause
   */
  public RefusedException(ServerMessage.Failure failure, String probe) {
    super(failure.message(), null, false, false);
    this.failure = failure;
    this.probe = probe;
  }

  /** Throws a {@code RefusedException} with the given failure, unless the failure is null. */
  public static void throwIfAny(ServerMessage.Failure refusal) throws RefusedException {
    if (refusal != null) {
      throw new RefusedException(refusal);
    }
  }

  public ServerMessage.Failure failure() {
    return failure;
  }

  /**
   * Returns the SQL of a query that reproduces this error, or null if the schema is not the cause.
   * A missing table is an example of such an error.
   *
   * <p>A transaction records this query as one of its reads. Its commit can then verify that the
   * error still occurs.
   */
  public String probe() {
    return probe;
  }
}
