package dev.lockstep.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The schema of a connection to PostgreSQL's kind, which follows from its search path. */
final class ConnectionSchema {
  private ConnectionSchema() {}

  /** Returns null if no schema of the search path exists. */
  static String of(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT current_schema()")) {
      return row.next() ? row.getString(1) : null;
    }
  }

  static void set(Connection connection, String schema) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "SET search_path TO "
              + (schema == null ? "DEFAULT" : "'" + schema.replace("'", "''") + "'"));
    }
  }
}
