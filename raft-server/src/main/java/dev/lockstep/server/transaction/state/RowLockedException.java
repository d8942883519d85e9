package dev.lockstep.server.transaction.state;

/**
 * Signals that a client's request needs a row that another transaction has locked. The request has
 * changed nothing.
 */
public final class RowLockedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean waits;

  public RowLockedException(boolean waits) {
    super("another transaction has locked one of the rows", null, false, false);
    this.waits = waits;
  }

  /** Whether the client should retry the request until the row is unlocked. */
  public boolean waits() {
    return waits;
  }
}
