package dev.lockstep.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Creates and addresses the further databases of a test's cluster. */
final class TestDatabases {
  private TestDatabases() {}

  static String urlOf(String firstUrl, String database) {
    return firstUrl.substring(0, firstUrl.lastIndexOf('/') + 1) + database;
  }

  static String create(String firstUrl, String database, String... nodes) throws SQLException {
    String placement = nodes.length == 0 ? "" : " ON NODES (" + String.join(", ", nodes) + ")";
    try (Connection connection = DriverManager.getConnection(firstUrl);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE DATABASE " + statement.enquoteIdentifier(database, true) + placement);
    }
    return urlOf(firstUrl, database);
  }
}
