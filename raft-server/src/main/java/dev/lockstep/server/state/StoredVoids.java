package dev.lockstep.server.state;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The internal table of voided log entries, which the first of them creates. Because it travels
 * with every copy of the state, a member can tell of any applied entry whether it was run.
 */
public final class StoredVoids {
  private static final String TABLE = "sqlite_lockstep_voided";

  private StoredVoids() {}

  /** Adds an index in the open SQLite transaction. */
  public static void add(StateConnection connection, long index) throws SQLException {
    connection.defining();
    connection
        .writer()
        .createInternalTable(
            "CREATE TABLE IF NOT EXISTS " + TABLE + "(log_index INTEGER PRIMARY KEY)");
    try (Statement statement = connection.writer().connection().createStatement()) {
      statement.execute("INSERT INTO " + TABLE + " VALUES (" + index + ")");
    }
  }

  public static Set<Long> read(StateConnection connection) throws SQLException {
    Set<Long> indexes = new HashSet<>();
    try (Statement statement = connection.writer().connection().createStatement()) {
      try (ResultSet table =
          statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = '" + TABLE + "'")) {
        if (!table.next()) {
          return Set.of();
        }
      }
      try (ResultSet row = statement.executeQuery("SELECT log_index FROM " + TABLE)) {
        while (row.next()) {
          indexes.add(row.getLong(1));
        }
      }
    }
    return Collections.unmodifiableSet(indexes);
  }
}
