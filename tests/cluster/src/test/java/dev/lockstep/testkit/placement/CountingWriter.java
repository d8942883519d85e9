package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Writes 0, 1, 2, … on one connection, into a table that would accept a number twice. */
final class CountingWriter implements AutoCloseable {
  private final String url;
  private final Connection connection;
  private final AtomicLong acknowledged = new AtomicLong();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> writing;
  private volatile boolean stopped;

  CountingWriter(String url) throws SQLException {
    this.url = url;
    run(url, "CREATE TABLE counted (n INTEGER)");
    connection = DriverManager.getConnection(url);
    writing =
        thread.submit(() -> {
          write();
          return null;
        });
  }

  private void write() throws SQLException, InterruptedException {
    while (!stopped) {
      run(connection, "INSERT INTO counted VALUES (" + acknowledged.get() + ")");
      acknowledged.incrementAndGet();
      Thread.sleep(200);
    }
  }

  /** Waits for further writes, stops, and checks that each number is stored once. */
  void verify() throws Exception {
    long before = acknowledged.get();
    await().atMost(PATIENCE).until(() -> writing.isDone() || acknowledged.get() > before + 1);
    stopped = true;
    writing.get();
    assertThat(run(url, "SELECT n FROM counted ORDER BY n"))
        .isEqualTo(IntStream.range(0, acknowledged.intValue()).mapToObj(String::valueOf).toList());
  }

  @Override
  public void close() throws SQLException {
    stopped = true;
    thread.shutdownNow();
    connection.close();
  }
}
