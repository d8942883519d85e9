package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.config.ConnectionUrl;
import dev.lockstep.jdbc.config.DriverVersion;
import dev.lockstep.jdbc.error.DriverLog;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;

/**
 * The JDBC driver for {@code jdbc:lockstep://host[:port],…/database?name=value&…}. Registers itself
 * when it is loaded.
 */
public final class Driver implements java.sql.Driver {
  static {
    try {
      DriverManager.registerDriver(new Driver());
    } catch (SQLException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** Used by {@link java.util.ServiceLoader} and by tools that create drivers by name. */
  public Driver() {}

  @Override
  public Connection connect(String url, Properties info) throws SQLException {
    if (!acceptsURL(url)) {
      return null;
    }
    int loginTimeoutMillis = Math.min(DriverManager.getLoginTimeout(), 86_400) * 1_000;
    return Connector.open(ConnectionUrl.parse(url, info), loginTimeoutMillis);
  }

  @Override
  public boolean acceptsURL(String url) {
    return ConnectionUrl.isAccepted(url);
  }

  /** Describes all properties, with the values that the URL and the given properties have. */
  @Override
  public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) throws SQLException {
    ConnectionSettings settings;
    try {
      settings =
          acceptsURL(url)
              ? ConnectionUrl.parse(url, info)
              : new ConnectionSettings(url, List.of(), "");
    } catch (SQLException e) {
      // Tools call this while the user is still typing the URL, so fall back to the defaults.
      settings = new ConnectionSettings(url, List.of(), "");
    }
    DriverPropertyInfo[] all = new DriverPropertyInfo[ConnectionProperty.ALL.size()];
    for (int i = 0; i < all.length; i++) {
      ConnectionProperty<?> property = ConnectionProperty.ALL.get(i);
      all[i] = new DriverPropertyInfo(property.name(), settings.text(property));
      all[i].description = property.description();
      all[i].choices = property.choices();
    }
    return all;
  }

  @Override
  public int getMajorVersion() {
    return DriverVersion.MAJOR;
  }

  @Override
  public int getMinorVersion() {
    return DriverVersion.MINOR;
  }

  /** Returns false, because SQLite does not implement all of SQL-92. */
  @Override
  public boolean jdbcCompliant() {
    return false;
  }

  @Override
  public Logger getParentLogger() {
    return DriverLog.LOGGER;
  }
}
