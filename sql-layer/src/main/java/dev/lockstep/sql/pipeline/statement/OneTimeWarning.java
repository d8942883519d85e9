package dev.lockstep.sql.pipeline.statement;

/**
 * A warning that many statements share, and that is dropped once a client has received it. Any
 * thread may use it. Requests that run at the same time may each deliver the warning.
 */
public final class OneTimeWarning {
  private final String message;
  private volatile boolean delivered;

  public OneTimeWarning(String message) {
    this.message = message;
  }

  public boolean isPending() {
    return !delivered;
  }

  /** Returns the message, and records that a client receives it. */
  public String deliver() {
    delivered = true;
    return message;
  }
}
