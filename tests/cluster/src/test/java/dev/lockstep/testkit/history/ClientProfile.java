package dev.lockstep.testkit.history;

import dev.lockstep.protocol.Isolation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The URL and time zone with which a client connects. Tests divide their clients between the
 * profiles. Those with a zone need a database of PostgreSQL's kind.
 */
public enum ClientProfile {
  PLAIN("", Promise.READ_COMMITTED, "America/Los_Angeles"),
  SERIALIZABLE("isolation=serializable", Promise.SERIALIZABLE, "Asia/Kathmandu"),
  CERTIFIED("certifyQueries=true", Promise.SERIALIZABLE_FROM_FIRST_WRITE, "Europe/Berlin"),
  /** Serves both kinds of database, and its transactions go on after a failed statement. */
  AUTOSAVING("isolation=serializable&autosave=always", Promise.SERIALIZABLE, null),
  SQLITE("", Promise.SERIALIZABLE, null),
  SQLITE_READ_COMMITTED("isolation=readCommitted", Promise.SERIALIZABLE_FROM_FIRST_WRITE, null);

  private final String properties;
  private final Promise promise;

  /** The time zone that the session sets; null if it sets none. */
  private final String zone;

  ClientProfile(String properties, Promise promise, String zone) {
    this.properties = properties;
    this.promise = promise;
    this.zone = zone;
  }

  Promise promise() {
    return promise;
  }

  Isolation isolation() {
    return promise.isolation();
  }

  Optional<ZoneId> zone() {
    return Optional.ofNullable(zone).map(ZoneId::of);
  }

  /** Whether a failed statement aborts its transaction, as on PostgreSQL. */
  boolean abortsAfterFailure() {
    return this == PLAIN || this == SERIALIZABLE || this == CERTIFIED;
  }

  /** Adds the profile's properties to a URL. Its connections have the JVM's time zone. */
  public String url(String url) {
    return properties.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + properties;
  }

  public Connection connect(String url) throws SQLException {
    Connection connection = DriverManager.getConnection(url(url));
    if (zone != null) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("SET TIME ZONE '" + zone + "'");
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
    }
    return connection;
  }
}
