package dev.lockstep.benchmarks;

import dev.lockstep.server.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Inserts numbered rows at a steady pace on its own thread, and remembers which were acknowledged.
 * After a failure it goes on with the next number. Thread-safe.
 */
final class SteadyWriter implements AutoCloseable {
  private static final long PATIENCE_MINUTES = 10;

  private final Thread thread;
  private final BitSet acknowledged = new BitSet();
  private long acknowledgedNanos = System.nanoTime();
  private long longestPauseNanos;
  private int failures;
  private volatile boolean stopped;

  /** The longest time between two acknowledgements, and the number of failed attempts. */
  record Disturbance(long longestPauseNanos, int failures) {}

  SteadyWriter(String url, int perSecond) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE written (number INTEGER PRIMARY KEY)");
    }
    thread = DaemonThreads.create("writer", () -> write(url, 1_000_000_000L / perSecond));
    thread.start();
  }

  private void write(String url, long intervalNanos) {
    int number = 0;
    while (!stopped) {
      try (Connection connection = DriverManager.getConnection(url);
          PreparedStatement insert =
              connection.prepareStatement("INSERT INTO written VALUES (?)")) {
        while (!stopped) {
          long begun = System.nanoTime();
          insert.setInt(1, ++number);
          insert.executeUpdate();
          succeeded(number);
          LockSupport.parkNanos(begun + intervalNanos - System.nanoTime());
        }
      } catch (SQLException e) {
        failed(e);
        LockSupport.parkNanos(intervalNanos);
      }
    }
  }

  private synchronized void succeeded(int number) {
    long now = System.nanoTime();
    longestPauseNanos = Math.max(longestPauseNanos, now - acknowledgedNanos);
    acknowledgedNanos = now;
    acknowledged.set(number);
    notifyAll();
  }

  private synchronized void failed(SQLException e) {
    // A node that is down refuses every attempt, so print only the first failure.
    if (failures++ == 0) {
      System.err.println("a write failed with " + e.getSQLState() + ": " + e.getMessage());
    }
  }

  /**
   * Returns the disturbance since the last call. Waits for the next acknowledgement first, so that
   * a pause that is going on counts in full.
   */
  synchronized Disturbance takeDisturbance() throws InterruptedException {
    int length = acknowledged.length();
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES);
    while (acknowledged.length() == length) {
      long leftNanos = deadline - System.nanoTime();
      if (leftNanos <= 0) {
        throw new IllegalStateException("no write is acknowledged any more");
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
    Disturbance disturbance = new Disturbance(longestPauseNanos, failures);
    longestPauseNanos = 0;
    failures = 0;
    return disturbance;
  }

  /** Returns the numbers of the rows that have been acknowledged so far. */
  synchronized BitSet acknowledged() {
    return (BitSet) acknowledged.clone();
  }

  /** Waits for the last write, and returns the numbers of all acknowledged rows. */
  BitSet stop() throws InterruptedException {
    close();
    thread.join();
    return acknowledged();
  }

  /** Throws unless the database has the rows with these numbers. */
  static void requireWritten(String url, BitSet numbers) throws SQLException {
    BitSet missing = (BitSet) numbers.clone();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT number FROM written")) {
      while (rows.next()) {
        missing.clear(rows.getInt(1));
      }
    }
    if (!missing.isEmpty()) {
      throw new IllegalStateException(url + " lacks the acknowledged rows " + missing);
    }
  }

  @Override
  public void close() {
    stopped = true;
  }
}
