package dev.lockstep.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Creates and addresses the additional databases of a test's cluster. */
final class TestDatabases {
  /** On an overloaded machine, an election can outlast the driver's default timeouts. */
  private static final String PATIENT = "?loginTimeout=5m&failoverTimeout=5m";

  private TestDatabases() {}

  static String urlOf(String firstUrl, String database) {
    return firstUrl.substring(0, firstUrl.lastIndexOf('/') + 1) + database;
  }

  static String create(String firstUrl, String database, String... nodes) throws SQLException {
    String placement = nodes.length == 0 ? "" : " ON NODES (" + String.join(", ", nodes) + ")";
    try (Connection connection = DriverManager.getConnection(firstUrl + PATIENT);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE DATABASE " + statement.enquoteIdentifier(database, true) + placement);
    }
    return urlOf(firstUrl, database);
  }
}
