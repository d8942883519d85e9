package dev.lockstep.server.transaction;

/** Another transaction has a row that this one asks for; nothing was done. */
public final class RowLockedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean waits;

  RowLockedException(boolean waits) {
    super("another transaction has locked one of the rows", null, false, false);
    this.waits = waits;
  }

  /** Whether the request is to be made again until the row is free. */
  public boolean waits() {
    return waits;
  }
}
