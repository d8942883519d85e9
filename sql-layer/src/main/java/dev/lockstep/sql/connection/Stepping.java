package dev.lockstep.sql.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * Steps through the rows of a prepared statement as SQLite's own interface does. A {@code
 * ResultSet} asks for the names of all columns each time, which costs as much as a query by key.
 */
public final class Stepping {
  private Stepping() {}

  /**
   * Runs the statement up to its first row; {@link #reset} must follow unless this fails.
   *
   * @param parameters one for each of the statement's: Long, Double, String, byte[] or null
   * @return whether it stands on a row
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

  /** Goes on from a row; returns whether it stands on another one. */
  public static boolean next(PreparedStatement statement) throws SQLException {
    CoreStatement core = (CoreStatement) statement;
    int code = core.pointer.safeRunInt(DB::step);
    if (code != Codes.SQLITE_ROW && code != Codes.SQLITE_DONE) {
      core.getDatabase().throwex(code);
    }
    return code == Codes.SQLITE_ROW;
  }

  /** Ends the run, wherever it stands. Idempotent. */
  public static void reset(PreparedStatement statement) throws SQLException {
    if (!ReusableStatement.isFinalized(statement)) {
      ((CoreStatement) statement).pointer.safeRunInt(DB::reset);
    }
  }

  /** Of the statement as it has run last; 0 if it returns no rows. */
  public static int columnCount(PreparedStatement statement) throws SQLException {
    return ((CoreStatement) statement).pointer.safeRunInt(DB::column_count);
  }

  /**
   * Of the row on which it stands, as a parameter would have it.
   *
   * @param column from 0
   */
  public static Object value(PreparedStatement statement, int column) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRun(
            (database, pointer) ->
                switch (database.column_type(pointer, column)) {
                  case Codes.SQLITE_INTEGER -> database.column_long(pointer, column);
                  case Codes.SQLITE_FLOAT -> database.column_double(pointer, column);
                  case Codes.SQLITE_TEXT -> database.column_text(pointer, column);
                  case Codes.SQLITE_BLOB -> database.column_blob(pointer, column);
                  default -> null;
                });
  }

  /** Runs a query without parameters for the first value of its first row. */
  public static long queryLong(PreparedStatement statement) throws SQLException {
    try {
      return startLong(statement);
    } finally {
      reset(statement);
    }
  }

  /** The same, but {@link #reset} must follow. */
  static long startLong(PreparedStatement statement) throws SQLException {
    if (!start(statement)) {
      throw new SQLException("a query for one number has found no row");
    }
    return ((CoreStatement) statement)
        .pointer.safeRunLong((database, pointer) -> database.column_long(pointer, 0));
  }
}
