package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.config.SqlMode;
import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Checks the kind that a URL demands, and switches an empty database to PostgreSQL's for it. */
final class RequiredMode {
  private static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";
  private static final String DEMAND = "the URL asks for PostgreSQL's kind, but the database ";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * Queries whether the database is in the standard SQL mode and whether it has tables. A single
   * query is needed, because another connection could switch the mode and create tables between two
   * queries.
   */
  private static final String MODE_AND_TABLES =
      "SELECT max(name = 'sqlite_lockstep_mode'), max(name NOT GLOB 'sqlite_*') FROM sqlite_schema";

  private RequiredMode() {}

  static void establish(ConnectionSettings settings, ClusterClient client) throws SQLException {
    boolean isStandardMode = client.welcome().standardMode();
    if (isStandardMode && settings.requiredMode() == SqlMode.SQLITE) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(
          "sqlMode=sqlite, but the database is of PostgreSQL's kind. A database gets SQLite's kind"
              + " only when it is founded, as with --sql-mode sqlite");
    } else if (isStandardMode || settings.requiredMode() != SqlMode.STANDARD) {
      return;
    }
    if (settings.isSet(ConnectionProperty.SQL_MODE)
        && settings.get(ConnectionProperty.SQL_MODE) == SqlMode.ANY) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(
          DEMAND + "is in SQLite's mode, and sqlMode=any does not switch it");
    }
    settings.checkKind();
    try (Statement statement = new LockstepConnection(settings, client).createStatement()) {
      if (needsSwitch(statement)) {
        switchMode(statement);
      }
    }
    // The node answers the next request by asking for a new greeting, which tells the new kind.
    client.describe("", 0);
  }

  private static void switchMode(Statement statement) throws SQLException {
    try {
      statement.execute(SWITCH);
    } catch (SQLException e) {
      if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
        throw e;
      }
      throw DriverSqlState.exception(
          e.getSQLState(),
          e.getErrorCode(),
          DEMAND
              + "is in SQLite's mode, and this user may not switch it. An administrator must run "
              + SWITCH,
          e);
    }
  }

  private static boolean needsSwitch(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery(MODE_AND_TABLES)) {
      row.next();
      boolean standard = row.getBoolean(1);
      if (!standard && row.getBoolean(2)) {
        throw DriverSqlState.WRONG_SQL_MODE.exception(
            DEMAND
                + "has tables in SQLite's mode. Connect without sqlMode and dialect; to switch the"
                + " database for good, an administrator must then run "
                + SWITCH);
      }
      return !standard;
    }
  }
}
