package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;

/**
 * Shows a connection's database as its JDBC catalog. The first database has none, because programs
 * that were written for one database put the catalog before table names. Thread-safe.
 */
final class ConnectionCatalog {
  private final ClusterClient client;

  /** Null until a node has been asked. */
  private volatile Boolean first;

  ConnectionCatalog(ClusterClient client) {
    this.client = client;
  }

  String get() throws SQLException {
    if (first == null) {
      first = client.databases().get(0).equals(client.database());
    }
    return first ? null : client.database();
  }

  /** Refuses another database, whose writes would go to this one. Ignores all other names. */
  void set(String name) throws SQLException {
    if (name != null && !name.equals(client.database()) && client.databases().contains(name)) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "a connection keeps its database: open another with /" + name + " in its URL");
    }
  }
}
