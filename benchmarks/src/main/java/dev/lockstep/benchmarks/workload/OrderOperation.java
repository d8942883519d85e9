package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.SplittableRandom;

/**
 * A transaction that inserts an order with a generated key and three order lines, and charges each
 * line's account.
 */
public final class OrderOperation implements TimedOperation {
  public static final int LINES = 3;

  private final Connection connection;
  private final PreparedStatement order;
  private final PreparedStatement line;
  private final PreparedStatement charge;
  private final int accounts;

  OrderOperation(Connection connection, int accounts) throws SQLException {
    this.connection = connection;
    this.accounts = accounts;
    connection.setAutoCommit(false);
    this.order =
        connection.prepareStatement(
            "INSERT INTO bench_order (note) VALUES (?)", new String[] {"id"});
    this.line = connection.prepareStatement("INSERT INTO bench_line VALUES (?, ?, ?)");
    this.charge =
        connection.prepareStatement("UPDATE bench_account SET balance = balance - 1 WHERE id = ?");
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    // Update the accounts in key order, to avoid deadlocks in databases with row locks.
    int[] charged = random.ints(LINES, 0, accounts).sorted().toArray();
    try {
      long id = insertOrder();
      for (int i = 0; i < LINES; i++) {
        line.setLong(1, id);
        line.setInt(2, i);
        line.setInt(3, charged[i]);
        line.addBatch();
      }
      line.executeBatch();
      for (int account : charged) {
        charge.setInt(1, account);
        charge.addBatch();
      }
      charge.executeBatch();
      connection.commit();
    } catch (SQLException e) {
      connection.rollback();
      throw e;
    }
  }

  private long insertOrder() throws SQLException {
    order.setString(1, BenchmarkTables.NOTE);
    order.executeUpdate();
    try (ResultSet key = order.getGeneratedKeys()) {
      key.next();
      return key.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    order.close();
    line.close();
    charge.close();
  }
}
