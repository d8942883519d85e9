package dev.lockstep.testkit.soak;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Checks that the increments of a counter with one writer are applied exactly once. Thread-safe.
 */
final class CounterChecker implements Recovery.Witness {
  private final String name;
  private final SoakReport report;
  private long attempts;
  private long acknowledged;

  /** The value that a recovery must keep, and the bounds of the old history's last value. */
  private long safe;

  private long oldMin;
  private long oldMax;

  /** Whether a recovery may still set the counter back, which it does at most once. */
  private boolean mayGoBack;

  CounterChecker(String name, SoakReport report) {
    this.name = name;
    this.report = report;
  }

  /** Notes an increment before it is sent. Without an answer it may or may not be applied. */
  synchronized void attempt() {
    attempts++;
  }

  synchronized void acknowledge(long value) {
    if (mayGoBack && value <= acknowledged) {
      mayGoBack = false;
      acknowledged = safe;
    }
    check(value, acknowledged + 1, attempts);
    acknowledged = value;
    report.count("Checked", "increments at " + name);
  }

  synchronized void read(long value) {
    check(value, acknowledged, attempts);
  }

  @Override
  public synchronized void markSafeWrites() {
    safe = acknowledged;
  }

  @Override
  public void markLostWrites() {}

  @Override
  public synchronized void markNewHistory() {
    oldMin = acknowledged;
    oldMax = attempts;
    mayGoBack = true;
  }

  /** Reads the counter of {@link CounterClient}. */
  @Override
  public synchronized void examine(Connection oldCopy) throws SQLException {
    mayGoBack = false;
    try (Statement statement = oldCopy.createStatement();
        ResultSet row = statement.executeQuery("SELECT n FROM counter")) {
      row.next();
      check(row.getLong(1), oldMin, oldMax);
    }
  }

  private void check(long value, long min, long max) {
    if (value < min || value > max) {
      report.violation(name, "the counter is " + value + ", not between " + min + " and " + max);
    }
  }
}
