package dev.lockstep.web.demo;

import dev.lockstep.web.server.Account;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The rows of one run of sample traffic. Not thread-safe. */
final class OrderTable implements AutoCloseable {
  /** The order number has no unique constraint, which would hide a write that was applied twice. */
  private static final String SCHEMA =
      """
      CREATE TABLE IF NOT EXISTS sample_order (
        id INTEGER PRIMARY KEY,
        order_number INTEGER NOT NULL,
        customer VARCHAR(20) NOT NULL,
        total DECIMAL(8,2) NOT NULL,
        traffic_run VARCHAR(36) NOT NULL);
      CREATE INDEX IF NOT EXISTS sample_order_by_run ON sample_order (traffic_run, order_number)\
      """;

  private static final List<String> CUSTOMERS = List.of("Ann", "Bob", "Chen", "Dara", "Emil");

  private final String run = UUID.randomUUID().toString();
  private final Account account;

  /** Null until the first statement. The driver closes it if a write's outcome stays unknown. */
  private Connection connection;

  OrderTable(Account account) {
    this.account = account;
  }

  void createIfMissing() throws SQLException {
    try (Statement statement = connection().createStatement()) {
      statement.execute(SCHEMA);
    }
  }

  void insert(int number) throws SQLException {
    String sql =
        "INSERT INTO sample_order (order_number, customer, total, traffic_run) VALUES (?, ?, ?, ?)";
    ThreadLocalRandom random = ThreadLocalRandom.current();
    try (PreparedStatement insert = connection().prepareStatement(sql)) {
      insert.setInt(1, number);
      insert.setString(2, CUSTOMERS.get(random.nextInt(CUSTOMERS.size())));
      insert.setBigDecimal(3, BigDecimal.valueOf(random.nextInt(99, 20_000), 2));
      insert.setString(4, run);
      insert.executeUpdate();
    }
  }

  /** Returns the order number of each row of this run. */
  List<Long> storedNumbers() throws SQLException {
    String sql = "SELECT order_number FROM sample_order WHERE traffic_run = ?";
    try (PreparedStatement query = connection().prepareStatement(sql)) {
      query.setString(1, run);
      try (ResultSet rows = query.executeQuery()) {
        List<Long> numbers = new ArrayList<>();
        while (rows.next()) {
          numbers.add(rows.getLong(1));
        }
        return numbers;
      }
    }
  }

  private Connection connection() throws SQLException {
    if (connection == null || connection.isClosed()) {
      connection = account.connect();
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
