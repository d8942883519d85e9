package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.sql.SQLClientInfoException;
import java.sql.SQLWarning;
import java.util.Map;
import java.util.Properties;

/** The properties behind {@link java.sql.Connection#getClientInfo()}. */
final class ClientInfo {
  private final LockstepConnection connection;
  private final Properties properties = new Properties();

  ClientInfo(LockstepConnection connection) {
    this.connection = connection;
    reset();
  }

  void reset() {
    properties.clear();
    properties.setProperty(
        ConnectionProperty.APPLICATION_NAME.name(),
        connection.settings().get(ConnectionProperty.APPLICATION_NAME));
  }

  Properties getAll() {
    Properties copy = new Properties();
    copy.putAll(properties);
    return copy;
  }

  /**
   * Returns a client info property. Also accepts the names {@code timeZone} and {@code sqlMode},
   * and the database's settings {@code default_transaction_isolation} and {@code timestamps}, since
   * tools need to know how values are stored.
   */
  String get(String name) {
    if (ConnectionProperty.SQL_MODE.name().equals(name)) {
      return connection.isStandardMode() ? "standard" : "sqlite";
    } else if ("realSchemas".equals(name)) {
      // Flyway's plug-in of 0.5.0 decides by this which schemas it cleans.
      return String.valueOf(connection.isStandardMode());
    } else if (Welcome.DEFAULT_ISOLATION.equals(name) || Welcome.TIMESTAMPS.equals(name)) {
      return connection.client().welcome().settings().get(name);
    }
    return ConnectionProperty.TIME_ZONE.name().equals(name)
        ? connection.moments().zone().getId()
        : properties.getProperty(name);
  }

  /** Sets {@code ApplicationName}. Any other property is ignored with a warning. */
  void set(String name, String value) throws SQLClientInfoException {
    if (connection.isClosed()) {
      throw new SQLClientInfoException(
          "the connection is closed", DriverSqlState.CLOSED.code(), Map.of());
    }
    if (!ConnectionProperty.APPLICATION_NAME.name().equals(name)) {
      connection.warn(
          new SQLWarning(
              "the client property '" + name + "' is ignored",
              DriverSqlState.WARNING_IGNORED.code()));
      return;
    }
    properties.setProperty(name, value == null ? "" : value);
  }
}
