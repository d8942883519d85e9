package dev.lockstep.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Locale;

/**
 * The name by which a connection with {@code dialect=postgresql} calls the database's only schema.
 * Besides {@code public}, the schema may have one name that a migration has given it.
 */
final class ConnectionSchema {
  private static final String PUBLIC = "public";

  private final LockstepConnection connection;
  private volatile String initial = PUBLIC;
  private volatile String name = PUBLIC;

  ConnectionSchema(LockstepConnection connection) {
    this.connection = connection;
  }

  /** Takes the first schema of a search path such as {@code "$user", app, public}. */
  void establish(String searchPath) throws SQLException {
    set(
        Arrays.stream(searchPath.split(",", -1))
            .map(ConnectionSchema::unquoted)
            .filter(each -> !each.matches("|\\$user|pg_catalog|pg_temp"))
            .findFirst()
            .orElse(PUBLIC));
    initial = name;
  }

  private static String unquoted(String written) {
    String text = written.strip();
    return text.matches("\".*\"")
        ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
        : text.toLowerCase(Locale.ROOT);
  }

  String name() {
    return name;
  }

  /**
   * Gives the schema of an empty database this name. The node refuses a new name for any other
   * database, whose tables may be those of another application.
   */
  void set(String schema) throws SQLException {
    if (schema == null || schema.isEmpty()) {
      name = initial;
      return;
    }
    if (!schema.equals(PUBLIC) && !schema.equals(name) && !exists(schema)) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("CREATE SCHEMA IF NOT EXISTS \"" + schema.replace("\"", "\"\"") + '"');
      }
    }
    name = schema;
  }

  private boolean exists(String schema) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT 1 FROM information_schema.schemata WHERE schema_name = ?")) {
      query.setString(1, schema);
      try (ResultSet row = query.executeQuery()) {
        return row.next();
      }
    }
  }

  void reset() {
    name = initial;
  }
}
