package dev.lockstep.sql.file;

import dev.lockstep.sql.connection.Connections;
import dev.lockstep.sql.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Copies pages from the WAL into the database file, without waiting for readers or writers
 * (sqlite.org/pragma.html#pragma_wal_checkpoint, PASSIVE).
 */
public final class SqliteCheckpoint {
  private SqliteCheckpoint() {}

  /**
   * The progress of checkpointing.
   *
   * @param walPages the pages in the WAL
   * @param copiedPages the WAL pages already copied to the database file
   */
  public record Progress(long walPages, long copiedPages) {}

  /** Returns the checkpoint progress cheaply, without copying any pages. */
  public static Progress progress(SqliteWriter writer) throws SQLException {
    return run(writer.connection(), "NOOP");
  }

  /** Runs a passive checkpoint on the writer. Must be called outside a transaction. */
  public static Progress run(SqliteWriter writer) throws SQLException {
    return run(writer.connection(), "PASSIVE");
  }

  /** Runs a passive checkpoint on a separate connection, concurrently with the writer. */
  public static Progress run(Path file) throws SQLException {
    try (Connection connection = Connections.checkpointer(file)) {
      return run(connection, "PASSIVE");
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
