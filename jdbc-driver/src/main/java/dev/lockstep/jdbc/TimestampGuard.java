package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;

/**
 * Keeps sessions outside UTC from an upgraded database. A plain URL of 0.5.0 has stored instants in
 * its timestamp columns as times in UTC, and such a session would read them as local times.
 */
final class TimestampGuard {
  private static final String TIMESTAMP_COLUMNS =
      """
      SELECT 1 FROM sqlite_schema AS t, pragma_table_xinfo(t.name, 'main') AS c
      WHERE t.type = 'table' AND t.rootpage > 0 AND t.name NOT GLOB 'sqlite_*'
        AND upper(c.type) ~ 'TIMESTAMP|DATETIME|TSRANGE|TSTZRANGE'
      LIMIT 1
      """;

  private TimestampGuard() {}

  /**
   * Returns the format of a new connection. A session in UTC passes the guard even in a JVM outside
   * UTC, so it must not convert instants in the JVM's zone.
   */
  static MomentFormat momentFormat(ConnectionSettings settings, Welcome welcome) {
    return appliesTo(settings, welcome) && isInUtc(settings)
        ? settings.momentFormat().stayingInUtc()
        : settings.momentFormat();
  }

  /** Whether a database that names {@code timestamps = utc} refuses this connection. */
  static boolean needsLocalTimes(ConnectionSettings settings) {
    return settings.isStandardMode() && !settings.namesDialect() && !isInUtc(settings);
  }

  static void check(LockstepConnection connection) throws SQLException {
    ConnectionSettings settings = connection.settings();
    if (appliesTo(settings, connection.client().welcome())
        && !isInUtc(settings)
        && hasTimestampColumns(connection)) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(
          "this upgraded database may hold timestamps in UTC, which would seem to move in the time"
              + " zone "
              + settings.firstZone()
              + ". Run in UTC; or connect with options=-c%20TimeZone=UTC, convert the timestamp"
              + " columns, and confirm with ALTER DATABASE SET timestamps = local. See \"From"
              + " 0.5.0\" in UPGRADING.md");
    }
  }

  private static boolean appliesTo(ConnectionSettings settings, Welcome welcome) {
    return settings.isStandardMode()
        && !settings.namesDialect()
        && !"local".equals(welcome.settings().get(Welcome.TIMESTAMPS));
  }

  private static boolean isInUtc(ConnectionSettings settings) {
    return settings.firstZone().normalized().equals(ZoneOffset.UTC);
  }

  private static boolean hasTimestampColumns(LockstepConnection connection) throws SQLException {
    if (connection.client().welcome().settings().containsKey(Welcome.TIMESTAMPS)) {
      return true;
    }
    // A node of 0.5.0 does not say whether there are such columns.
    try (Statement statement = connection.createStatement();
        ResultSet column = statement.executeQuery(TIMESTAMP_COLUMNS)) {
      return column.next();
    }
  }
}
