package dev.lockstep.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** The isolation levels at which Lockstep and PostgreSQL are compared. */
enum Isolation {
  READ_COMMITTED("readCommitted", Connection.TRANSACTION_READ_COMMITTED),
  SERIALIZABLE("serializable", Connection.TRANSACTION_SERIALIZABLE);

  private final String label;
  private final int level;

  Isolation(String label, int level) {
    this.label = label;
    this.level = level;
  }

  /**
   * Opens a connection at this level.
   *
   * @throws SQLException also if the database runs at another level, which would falsify the
   *     comparison
   */
  Connection open(String url) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    try {
      connection.setTransactionIsolation(level);
      if (connection.getTransactionIsolation() != level) {
        throw new SQLException("the database lacks the isolation level " + label);
      }
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** Returns the name on the command line . */
  @Override
  public String toString() {
    return label;
  }
}
