package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** A connection to one database for each client of a {@link Step}. */
final class Clients implements AutoCloseable {
  private final Map<Character, Connection> connections = new HashMap<>();

  Clients(String url) throws SQLException {
    try {
      for (char client : Step.CLIENTS.toCharArray()) {
        connections.put(client, DriverManager.getConnection(url));
        connections.get(client).setAutoCommit(client == Step.AUTOCOMMIT);
      }
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  Answer run(Step step) {
    return Answer.of(connections.get(step.client()), step.sql());
  }

  /** Rolls all transactions back, and runs a text that must succeed. */
  void prepare(String sql) throws SQLException {
    for (Connection connection : connections.values()) {
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
    }
    Sql.run(connections.get(Step.AUTOCOMMIT), sql);
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : connections.values()) {
      connection.close();
    }
  }
}
