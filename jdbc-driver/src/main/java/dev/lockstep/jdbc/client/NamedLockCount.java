package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;

/**
 * Counts the named locks that the application has been told it holds. The nodes cannot, because
 * they forget a lock that has expired. In doubt the count is too high. Guarded by the client's
 * lock.
 */
final class NamedLockCount {
  private long count;

  boolean holdsAny() {
    return count > 0;
  }

  /** Counts what a request in autocommit mode has taken or released. */
  void executed(ExecutionRequest request, Execution execution) {
    if (request.namesLocks()) {
      count += valuesIn(execution) - occurrences(0, execution);
    } else if (count > 0 && SqlTraits.of(request.text()).namesUnlock()) {
      count = Math.max(0, count - occurrences(1, execution));
    }
  }

  /** Returns the number of values in the result, and at least 1. */
  private static long valuesIn(Execution execution) {
    long values = 0;
    for (StatementResult result : execution.results()) {
      RowSet rows = result.rows();
      values += rows == null ? 0 : (long) rows.batch().rowCount() * rows.columns().size();
    }
    return Math.max(1, values);
  }

  /** Counts only in results of one column, because another column may be any expression. */
  private static long occurrences(long answer, Execution execution) {
    long found = 0;
    for (StatementResult result : execution.results()) {
      RowSet rows = result.rows();
      if (rows == null || rows.columns().size() != 1) {
        continue;
      }
      RowReader reader = new RowReader(rows.batch(), 1);
      while (reader.next()) {
        found += reader.value(0) instanceof Long value && value == answer ? 1 : 0;
      }
    }
    return found;
  }
}
