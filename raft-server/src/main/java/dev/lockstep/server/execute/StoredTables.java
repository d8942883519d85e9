package dev.lockstep.server.execute;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks up tables while a command is applied. The answers decide results on replicas, so they are
 * part of the log format, unlike those of the translators' catalog.
 */
final class StoredTables {
  private StoredTables() {}

  /** Whether a user's table has this name. Views and virtual tables do not count. */
  static boolean exists(String table, Connection connection) throws SQLException {
    String query =
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0"
            + " AND name = ? COLLATE NOCASE AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'";
    return !names(query, table, connection).isEmpty();
  }

  /** Returns the lower-case names of a table's columns. */
  static List<String> columns(String table, Connection connection) throws SQLException {
    return names("SELECT name FROM pragma_table_xinfo(?)", table, connection);
  }

  private static List<String> names(String query, String table, Connection connection)
      throws SQLException {
    List<String> names = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          names.add(SqlNames.lower(row.getString(1)));
        }
      }
    }
    return names;
  }
}
