package dev.lockstep.server.state;

import dev.lockstep.protocol.History;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** Accesses the internal table with a database's {@link History}, which exists from format 5. */
public final class StoredHistory {
  public static final String TABLE = "sqlite_lockstep_history";

  private StoredHistory() {}

  /**
   * Returns the history to which a state file belongs. For a state that has recorded none, that is
   * what its cluster id says.
   *
   * @return empty for a plain SQLite file, and for a state that has no members yet
   */
  public static Optional<History> of(Connection file) throws SQLException {
    if (!hasTable(file, "sqlite_lockstep_state")) {
      return Optional.empty();
    }
    String clusterId = first(file, "SELECT cluster_id FROM sqlite_lockstep_state").orElse("");
    if (clusterId.isEmpty()) {
      return Optional.empty();
    }
    return recorded(file, clusterId).or(() -> Optional.of(History.of(clusterId)));
  }

  /** Returns the recorded history, unless a recovery has changed the cluster id since. */
  static Optional<History> recorded(Connection file, String clusterId) throws SQLException {
    if (!hasTable(file, TABLE)) {
      return Optional.empty();
    }
    return first(file, "SELECT history FROM " + TABLE)
        .map(History::parse)
        .filter(history -> history.clusterId().equals(clusterId));
  }

  static void write(SqliteWriter writer, History history) throws SQLException {
    writer.createInternalTable(
        "CREATE TABLE IF NOT EXISTS "
            + TABLE
            + "(id INTEGER PRIMARY KEY CHECK (id = 1), history TEXT NOT NULL)");
    try (PreparedStatement row =
        writer.connection().prepareStatement("REPLACE INTO " + TABLE + " VALUES (1, ?)")) {
      row.setString(1, history.text());
      row.execute();
    }
  }

  private static boolean hasTable(Connection file, String name) throws SQLException {
    return first(file, "SELECT name FROM sqlite_schema WHERE name = '" + name + "'").isPresent();
  }

  private static Optional<String> first(Connection file, String query) throws SQLException {
    try (Statement statement = file.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
    }
  }
}
