package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Applications that insert rows all the time, and must see no exception. */
final class SteadyWriters implements AutoCloseable {
  /**
   * For connections that must see no exception while nodes are down: on a busy machine a killed one
   * may need minutes to be back.
   */
  static final String PATIENT = "?failoverTimeout=5m&loginTimeout=5m";

  private static final String TABLE = "steady";

  /** Leaves the processor to the nodes that start or copy meanwhile. */
  private static final Duration PAUSE = Duration.ofMillis(5);

  /** For tests that spend most of their time waiting for nodes. */
  private static final Duration LONG_PAUSE = Duration.ofMillis(25);

  private final String url;
  private final Duration pause;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<Long>> writers = new ArrayList<>();
  private final AtomicLong written = new AtomicLong();
  private volatile boolean ending;

  private SteadyWriters(String url, Duration pause) {
    this.url = url;
    this.pause = pause;
  }

  static SteadyWriters start(String url, int count) throws SQLException {
    return start(url, count, PAUSE);
  }

  static SteadyWriters startSlow(String url, int count) throws SQLException {
    return start(url, count, LONG_PAUSE);
  }

  private static SteadyWriters start(String url, int count, Duration pause) throws SQLException {
    SteadyWriters steady = new SteadyWriters(url + PATIENT, pause);
    try (Connection connection = DriverManager.getConnection(steady.url);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE " + TABLE + " (id INTEGER PRIMARY KEY, writer INTEGER, note TEXT)");
    }
    for (int i = 0; i < count; i++) {
      int writer = i;
      steady.writers.add(steady.threads.submit(() -> steady.write(writer)));
    }
    return steady;
  }

  private long write(int writer) throws SQLException {
    long rows = 0;
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO " + TABLE + " (writer, note) VALUES (?, ?)")) {
      while (!ending) {
        insert.setInt(1, writer);
        insert.setString(2, "row " + rows + " of writer " + writer);
        assertThat(insert.executeUpdate()).isEqualTo(1);
        rows++;
        written.incrementAndGet();
        LockSupport.parkNanos(pause.toNanos());
      }
    }
    return rows;
  }

  /** Rows that were acknowledged so far; fails if a writer has seen an exception. */
  long written() {
    for (Future<Long> writer : writers) {
      if (!ending && writer.isDone()) {
        assertThat(writer).as("a writer").succeedsWithin(Duration.ZERO);
      }
    }
    return written.get();
  }

  /** Ends the writers; each acknowledged row must be there, once. */
  void endAndCheck() throws Exception {
    endAndCheckAt(url);
  }

  /** As {@link #endAndCheck()}, by way of other nodes than the writers began with. */
  void endAndCheck(String presentUrl) throws Exception {
    endAndCheckAt(presentUrl + PATIENT);
  }

  private void endAndCheckAt(String presentUrl) throws Exception {
    ending = true;
    long total = 0;
    for (Future<Long> writer : writers) {
      total += writer.get(5, TimeUnit.MINUTES);
    }
    try (Connection connection = DriverManager.getConnection(presentUrl);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM " + TABLE)) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getLong(1)).isEqualTo(total);
    }
  }

  @Override
  public void close() throws InterruptedException {
    ending = true;
    threads.shutdownNow();
    assertThat(threads.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
  }
}
