package dev.lockstep.importer.core;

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
    // A view or trigger keeps the digits that the connection of its author gives to quotients.
    properties.setProperty("longQuotients", "true");
    properties.setProperty("timeZone", "UTC");
    properties.setProperty("options", "-c TimeZone=UTC");
  }

  /** Asks for {@code dialect=postgresql15}, with which a database can have several schemas. */
  public void keepSchemas() {
    properties.setProperty("dialect", "postgresql15");
  }

  /** Opens another connection, on which CREATE SCHEMA creates a schema. The caller closes it. */
  public Connection openWithRealSchemas() throws SQLException {
    Properties real = new Properties();
    real.putAll(properties);
    real.setProperty("realSchemas", "true");
    return DriverManager.getConnection(url, real);
  }

  /**
   * Opens another connection, on which the only serial column of a table without a primary key
   * becomes its key. The caller closes it.
   */
  public Connection openWithImpliedKeys() throws SQLException {
    Properties released = new Properties();
    released.putAll(properties);
    released.setProperty("longQuotients", "false");
    released.setProperty("realSchemas", "false");
    return DriverManager.getConnection(url, released);
  }

  public Connection get() throws SQLException {
    if (connection == null) {
      connection = DriverManager.getConnection(url, properties);
      // A schema that is named after the user would otherwise hide public.
      connection.setSchema("public");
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
