package dev.lockstep.benchmarks.databases;

import dev.lockstep.server.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Inserts rows into one database at a steady pace, on its own thread. */
final class PacedWriter {
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final AtomicLong rows = new AtomicLong();

  /** When the latest acknowledged write was begun. */
  private volatile long begunNanos = System.nanoTime();

  private volatile boolean stopped;

  PacedWriter(String url, int perSecond) {
    DaemonThreads.create("writer", () -> write(url, 1_000_000_000L / perSecond)).start();
  }

  private void write(String url, long intervalNanos) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE written (payload TEXT)");
      while (!stopped) {
        long begun = System.nanoTime();
        statement.execute("INSERT INTO written VALUES ('" + "x".repeat(200) + "')");
        rows.incrementAndGet();
        begunNanos = begun;
        LockSupport.parkNanos(begun + intervalNanos - System.nanoTime());
      }
      try (ResultSet count = statement.executeQuery("SELECT count(*) FROM written")) {
        if (!count.next() || count.getLong(1) != rows.get()) {
          throw new SQLException(url + " does not have its " + rows + " rows");
        }
      }
      ended.complete(null);
    } catch (SQLException | RuntimeException e) {
      ended.completeExceptionally(e);
    }
  }

  long rows() {
    return rows.get();
  }

  /** Throws if a write has failed. */
  boolean hasWrittenSince(long nanoTime) {
    if (ended.isDone()) {
      ended.join();
    }
    return begunNanos - nanoTime > 0;
  }

  /** Throws unless the database has exactly the acknowledged rows. */
  void stop() {
    stopped = true;
    ended.join();
  }
}
