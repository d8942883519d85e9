package dev.lockstep.sql.runtime.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * Steps through a prepared statement with SQLite's low-level API. This avoids {@code ResultSet},
 * which fetches all column names on every execution; that takes as long as looking up a row by key.
 */
public final class Stepping {
  private Stepping() {}

  /**
   * Runs the statement to its first row. Unless this call fails, {@link #reset} must follow.
   *
   * @param parameters one value per parameter: Long, Double, String, byte[] or null
   * @return whether there is a row
   */
  public static boolean start(PreparedStatement statement, Object... parameters)
      throws SQLException {
    CoreStatement core = (CoreStatement) statement;
    boolean started = false;
    try {
      boolean onRow = core.getDatabase().execute(core, parameters);
      started = true;
      return onRow;
    } finally {
      if (!started) {
        reset(statement);
      }
    }
  }

  /** Advances to the next row and returns whether there is one. */
  public static boolean next(PreparedStatement statement) throws SQLException {
    CoreStatement core = (CoreStatement) statement;
    int code = core.pointer.safeRunInt(DB::step);
    if (code != Codes.SQLITE_ROW && code != Codes.SQLITE_DONE) {
      core.getDatabase().throwex(code);
    }
    return code == Codes.SQLITE_ROW;
  }

  /** Resets the statement, discarding any remaining rows. Idempotent. */
  public static void reset(PreparedStatement statement) throws SQLException {
    if (!ReusableStatement.isFinalized(statement)) {
      ((CoreStatement) statement).pointer.safeRunInt(DB::reset);
    }
  }

  /** Returns the number of result columns as of the last execution; 0 if there is no result set. */
  public static int columnCount(PreparedStatement statement) throws SQLException {
    return ((CoreStatement) statement).pointer.safeRunInt(DB::column_count);
  }

  /**
   * Returns a value of the current row as Long, Double, String, byte[] or null.
   *
   * @param column the 0-based column index
   */
  public static Object value(PreparedStatement statement, int column) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRun((database, pointer) ->
            switch (database.column_type(pointer, column)) {
              case Codes.SQLITE_INTEGER -> database.column_long(pointer, column);
              case Codes.SQLITE_FLOAT -> database.column_double(pointer, column);
              case Codes.SQLITE_TEXT -> database.column_text(pointer, column);
              case Codes.SQLITE_BLOB -> database.column_blob(pointer, column);
              default -> null;
            });
  }

  /** Runs a query without parameters and returns the first value of the first row. */
  public static long queryLong(PreparedStatement statement) throws SQLException {
    try {
      return startLong(statement);
    } finally {
      reset(statement);
    }
  }

  /**
   * Runs a query and returns the first value of its first row. The statement is left running, so
   * the caller must call {@link #reset}.
   */
  static long startLong(PreparedStatement statement) throws SQLException {
    if (!start(statement)) {
      throw new SQLException("a query for one number has found no row");
    }
    return ((CoreStatement) statement)
        .pointer.safeRunLong((database, pointer) -> database.column_long(pointer, 0));
  }
}
