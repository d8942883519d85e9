package dev.lockstep.examples.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Runs transactions on a connection that is otherwise in autocommit mode. */
final class Transactions {
  interface Work {
    void run() throws SQLException;
  }

  private Transactions() {}

  /** Commits the work, and repeats it after a serialization failure. */
  static void run(Connection connection, Work work) throws SQLException {
    connection.setAutoCommit(false);
    while (true) {
      try {
        work.run();
        connection.commit();
        connection.setAutoCommit(true);
        return;
      } catch (SQLException e) {
        if (!"40001".equals(e.getSQLState())) {
          throw e;
        }
        connection.rollback();
      }
    }
  }

  static void update(Connection connection, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.executeUpdate();
    }
  }
}
