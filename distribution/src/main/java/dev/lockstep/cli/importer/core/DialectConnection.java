package dev.lockstep.cli.importer.core;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/**
 * A second connection to the target, with {@code dialect=postgresql}. Views and defaults that it
 * creates use the time zone of the session that runs them. It opens at its first use, because it
 * would switch an empty database to the standard mode.
 */
public final class DialectConnection implements AutoCloseable {
  private final String url;
  private final Properties properties = new Properties();
  private Connection connection;

  public DialectConnection(String url, Properties login) {
    this.url = url;
    properties.putAll(login);
    properties.setProperty("dialect", "postgresql");
    properties.setProperty("timeZone", "UTC");
    properties.setProperty("options", "-c TimeZone=UTC");
  }

  public Connection get() throws SQLException {
    if (connection == null) {
      connection = DriverManager.getConnection(url, properties);
    }
    return connection;
  }

  @Override
  public void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }
}
