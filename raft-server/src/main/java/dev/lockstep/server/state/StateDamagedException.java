package dev.lockstep.server.state;

/** Signals that a replica's database file is not a valid or readable SQLite database. */
public final class StateDamagedException extends StateException {
  private static final long serialVersionUID = 1L;

  public StateDamagedException(String message, Throwable cause) {
    super(message, cause);
  }
}
