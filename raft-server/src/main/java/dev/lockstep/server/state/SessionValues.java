package dev.lockstep.server.state;

import dev.lockstep.sql.runtime.function.TakenNumbers;

/**
 * A session's values of last_insert_rowid(), changes() and total_changes().
 *
 * @param taken the values of currval(), which end with their transaction
 */
public record SessionValues(
    long lastInsertRowid, long changes, long totalChanges, TakenNumbers taken) {
  public static final SessionValues NONE = new SessionValues(0, 0, 0);

  public SessionValues(long lastInsertRowid, long changes, long totalChanges) {
    this(lastInsertRowid, changes, totalChanges, TakenNumbers.NONE);
  }

  public SessionValues with(TakenNumbers numbers) {
    return new SessionValues(lastInsertRowid, changes, totalChanges, numbers);
  }
}
