package dev.lockstep.server.execute;

/**
 * Signals that the leader's earlier execution of a command cannot be committed in place, for
 * example because its session has changed. The SQLite transaction must be restarted.
 */
public final class NotInPlace extends Exception {
  private static final long serialVersionUID = 1L;

  public NotInPlace() {
    super("not in place", null, false, false);
  }
}
