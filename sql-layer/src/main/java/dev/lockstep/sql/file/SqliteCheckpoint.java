package dev.lockstep.sql.file;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/**
 * Copies pages from the WAL into the database file (sqlite.org/pragma.html#pragma_wal_checkpoint).
 * A passive checkpoint waits for no reader or writer.
 */
public final class SqliteCheckpoint {
  private static final int ATTEMPT_MILLIS = 10;

  private SqliteCheckpoint() {}

  /**
   * The progress of checkpointing. Both numbers are -1 if another checkpoint was running.
   *
   * @param walPages the pages in the WAL
   * @param copiedPages the WAL pages already copied to the database file
   */
  public record Progress(long walPages, long copiedPages) {
    public long pagesLeft() {
      return walPages - copiedPages;
    }
  }

  /** Returns the checkpoint progress cheaply, without copying any pages. */
  public static Progress progress(SqliteWriter writer) throws SQLException {
    return run(writer.connection(), "NOOP");
  }

  /** Returns the size of the pages that {@link Progress} counts. */
  public static long pageBytes(SqliteWriter writer) throws SQLException {
    try (PreparedStatement statement = writer.connection().prepareStatement("PRAGMA page_size")) {
      return Stepping.queryLong(statement);
    }
  }

  /** Runs a passive checkpoint on the writer. Must be called outside a transaction. */
  public static Progress run(SqliteWriter writer) throws SQLException {
    return run(writer.connection(), "PASSIVE");
  }

  /** Runs a passive checkpoint on a separate connection, concurrently with the writer. */
  public static Progress run(Path file) throws SQLException {
    try (Connection connection = Connections.checkpointer(file)) {
      return run(connection);
    }
  }

  /** Runs a passive checkpoint on a connection from {@link Connections#checkpointer}. */
  public static Progress run(Connection checkpointer) throws SQLException {
    return run(checkpointer, "PASSIVE");
  }

  /**
   * Waits until no reader uses the WAL, and empties it. Nothing may write meanwhile.
   *
   * @return false if readers still use the WAL after about {@code waitMillis}
   */
  public static boolean truncate(Path file, int waitMillis) throws SQLException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    try (SQLiteConnection connection = Connections.checkpointer(file)) {
      // In one long wait, SQLite would not notice that newer readers have taken over the lock of
      // an old one.
      connection.setBusyTimeout(ATTEMPT_MILLIS);
      boolean empty;
      do {
        empty = run(connection, "TRUNCATE").walPages() == 0;
      } while (!empty && deadline - System.nanoTime() > 0);
      return empty;
    }
  }

  /** Whether any connection, of this process or another, has the database open. */
  public static boolean isInUse(Path file) {
    try (Connection connection = Connections.exclusive(file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA schema_version");
      return false;
    } catch (SQLException e) {
      // Whoever opens the file next meets any other error again.
      return e.getErrorCode() == SQLiteErrorCode.SQLITE_BUSY.code;
    }
  }

  private static Progress run(Connection connection, String mode) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("PRAGMA wal_checkpoint(" + mode + ")")) {
      if (!row.next()) {
        throw new SQLException("SQLite does not say how far the WAL is copied");
      }
      return new Progress(row.getLong(2), row.getLong(3));
    }
  }
}
