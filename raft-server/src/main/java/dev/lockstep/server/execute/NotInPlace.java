package dev.lockstep.server.execute;

/**
 * Signals that the leader cannot reuse its earlier, uncommitted execution of a command, for example
 * because the command's session has changed. The SQLite transaction must be rolled back and the
 * command applied normally.
 */
public final class NotInPlace extends Exception {
  private static final long serialVersionUID = 1L;

  public NotInPlace() {
    super("not in place", null, false, false);
  }
}
