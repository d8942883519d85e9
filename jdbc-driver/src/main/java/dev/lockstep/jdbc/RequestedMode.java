package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.SqlModes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Applies the connection property {@code sqlMode} to a new connection, switching the database to
 * the standard SQL mode if necessary.
 */
final class RequestedMode {
  private static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * Queries whether the database is in the standard SQL mode and whether it has tables. A single
   * query is needed, because another connection could switch the mode and create tables between two
   * queries.
   */
  private static final String MODE_AND_TABLES =
      "SELECT max(name = 'sqlite_lockstep_mode'), max(name NOT GLOB 'sqlite_*') FROM sqlite_schema";

  private RequestedMode() {}

  static void establish(LockstepConnection connection) throws SQLException {
    boolean requested = connection.settings().get(ConnectionProperty.SQL_MODE);
    if ((requested || connection.isStandardMode()) && !connection.moments().suitsStandardMode()) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(SqlModes.NEEDS_UTC);
    }
    if (!requested || connection.isStandardMode()) {
      return;
    }
    if (connection.client().welcome().version() < SqlModes.VERSION) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(
          "sqlMode=standard needs newer nodes: upgrade them");
    }
    String property =
        connection.settings().isSet(ConnectionProperty.SQL_MODE)
            ? "sqlMode=standard"
            : "dialect=postgresql needs the standard mode";
    try (Statement statement = connection.createStatement()) {
      if (needsSwitch(statement, property)) {
        switchMode(statement, property);
      }
    }
    // Refresh the connection's cached SQL mode before the application binds any parameter.
    connection.getClientInfo(ConnectionProperty.SQL_MODE.name());
  }

  private static void switchMode(Statement statement, String property) throws SQLException {
    try {
      statement.execute(SWITCH);
    } catch (SQLException e) {
      if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
        throw e;
      }
      throw DriverSqlState.exception(
          e.getSQLState(),
          e.getErrorCode(),
          property
              + ", but the database is in SQLite's mode, and this user may not switch it."
              + " An administrator must run "
              + SWITCH,
          e);
    }
  }

  private static boolean needsSwitch(Statement statement, String property) throws SQLException {
    try (ResultSet row = statement.executeQuery(MODE_AND_TABLES)) {
      row.next();
      boolean standard = row.getBoolean(1);
      if (!standard && row.getBoolean(2)) {
        throw DriverSqlState.WRONG_SQL_MODE.exception(
            property
                + ", but the database has tables in SQLite's mode. Connect without the"
                + " property; to switch the database for good, an administrator must then run "
                + SWITCH);
      }
      return !standard;
    }
  }
}
