package dev.lockstep.server.execute;

/** A statement was interrupted; the SQLite transaction around it cannot be used any more. */
public final class Interrupted extends Exception {
  private static final long serialVersionUID = 1L;

  public Interrupted() {
    super("interrupted", null, false, false);
  }
}
