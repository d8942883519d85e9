package dev.lockstep.server.state;

/** What SQLite's functions of the connection answer to a session. */
public record SessionValues(long lastInsertRowid, long changes, long totalChanges) {
  public static final SessionValues NONE = new SessionValues(0, 0, 0);
}
