package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Locale;

/**
 * The schema of a connection. With real schemas, it follows from the search path. Otherwise it is
 * {@code public}, or the second name that a migration has given to that.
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
    if (isReal()) {
      return;
    }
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

  private boolean isReal() {
    return connection.transactions().hasRealSchemas();
  }

  /** Returns null if no schema of the search path exists. */
  String name() throws SQLException {
    return isReal() ? current() : name;
  }

  private String current() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT current_schema()")) {
      return row.next() ? row.getString(1) : null;
    }
  }

  void set(String schema) throws SQLException {
    if (isReal()) {
      execute(
          "SET search_path TO "
              + (schema == null ? "DEFAULT" : "'" + schema.replace("'", "''") + "'"));
    } else {
      setSecondName(schema);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Gives the schema of an empty database this name. The node refuses a new name for any other
   * database, whose tables may be those of another application.
   */
  private void setSecondName(String schema) throws SQLException {
    if (schema == null || schema.isEmpty()) {
      name = initial;
      return;
    }
    if (!schema.equals(PUBLIC) && !schema.equals(name)) {
      if (!exists(schema)) {
        execute("CREATE SCHEMA IF NOT EXISTS \"" + schema.replace("\"", "\"\"") + '"');
      } else if (!schema.equalsIgnoreCase(current())) {
        throw DriverSqlState.NOT_SUPPORTED.exception(
            "changing to the schema "
                + schema
                + " needs dialect=postgresql15, or realSchemas=true");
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
