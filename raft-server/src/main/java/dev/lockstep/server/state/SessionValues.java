package dev.lockstep.server.state;

/** A session's values of last_insert_rowid(), changes() and total_changes(). */
public record SessionValues(long lastInsertRowid, long changes, long totalChanges) {
  public static final SessionValues NONE = new SessionValues(0, 0, 0);
}
