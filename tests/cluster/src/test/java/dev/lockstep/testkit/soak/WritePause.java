package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

/** Measures how long a fault holds up a write on a connection that was open before. */
final class WritePause implements AutoCloseable {
  static final String SCHEMA = "CREATE TABLE pause (n INTEGER)";

  private final String database;
  private final Connection connection;
  private final SoakReport report;

  WritePause(String database, String url, SoakReport report) throws SQLException {
    this.database = database;
    this.connection = DriverManager.getConnection(url);
    this.report = report;
  }

  /** Sends the write in a thread of its own, and reports its time. */
  CompletableFuture<Void> measure() {
    return CompletableFuture.runAsync(this::write, task -> new Thread(task, "soak-pause").start());
  }

  private void write() {
    Stopwatch pause = Stopwatch.createStarted();
    try (Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO pause VALUES (1)");
      report.progress("writes to " + database + " have paused for " + pause);
      report.count(
          "Pauses of writes after the leader's disk hung",
          "under %2d s".formatted(pause.elapsed().toSeconds() + 1));
    } catch (SQLException e) {
      report.violation("the write to " + database + " at a hung disk", e.toString());
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
