package dev.lockstep.benchmarks.patterns;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** One connection, with the calls in which patterns are written. */
final class Client {
  private static final int PAUSE_MILLIS = 20;
  private static final AtomicLong UNIQUE = new AtomicLong();

  private final Connection connection;

  Client(Connection connection) {
    this.connection = connection;
  }

  Connection connection() {
    return connection;
  }

  /** Returns a number from 1 to {@code max}. */
  long random(int max) {
    return 1 + ThreadLocalRandom.current().nextInt(max);
  }

  /** Returns a number that no client has got before. */
  long unique() {
    return UNIQUE.incrementAndGet();
  }

  /** Idles for as long as the call of another service might take. */
  void pause() throws InterruptedException {
    Thread.sleep(PAUSE_MILLIS);
  }

  int update(String sql, long... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  /** Runs a statement with one parameter as a batch. */
  void batch(String sql, List<Long> values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (long value : values) {
        bind(statement, value);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  /** Returns the first column of a result. */
  List<Long> numbers(String sql, long... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      List<Long> numbers = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          numbers.add(rows.getLong(1));
        }
      }
      return numbers;
    }
  }

  long number(String sql, long... values) throws SQLException {
    return numbers(sql, values).get(0);
  }

  private static void bind(PreparedStatement statement, long... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setLong(i + 1, values[i]);
    }
  }
}
