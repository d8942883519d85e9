package dev.lockstep.server.execute;

/**
 * Signals that a command cannot be applied "in place", that is, by committing the SQLite
 * transaction in which the leader already ran it before replication. One cause is that the
 * command's session has changed since. The caller must roll that transaction back and execute the
 * command again.
 */
public final class NotInPlace extends Exception {
  private static final long serialVersionUID = 1L;

  public NotInPlace() {
    super("not in place", null, false, false);
  }
}
