package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.testkit.LocalCluster;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The memory that large results take in the client and the node, while they are read and
 * afterwards.
 */
@Tag("slow")
final class StreamingIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int CURSOR_IDLE_MILLIS = 4_000;
  private static final long ROWS = 2_000_000;

  /** Two million rows of about 100 bytes: 200 MB. */
  private static final String LARGE =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
          + ROWS
          + ") SELECT i, printf('%0100d', i) FROM n";

  /** How much the heap may grow during a test. This allows for the garbage of all threads. */
  private static final long HEAP_BYTES_MORE = 24L << 20;

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private Connection connection;

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(PATIENCE);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    connection =
        DriverManager.getConnection(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    update("CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, word TEXT)");
    update("DELETE FROM t");
    // A long write waits for followers that still apply a large commit of the test before.
    int applied = ofLeader("applied.index");
    for (String id : cluster.running()) {
      await()
          .atMost(PATIENCE)
          .until(() -> Integer.parseInt(status(id).get("applied.index")) >= applied);
    }
  }

  @AfterEach
  void everythingIsGivenBack() throws SQLException {
    connection.close();
    for (String id : cluster.running()) {
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(status(id))
                  .containsEntry("cursors", "0")
                  .containsEntry("readers.inUse", "0")
                  .containsEntry("requests.open", "0")
                  .containsEntry("connections", "0"));
    }
  }

  private static Map<String, String> status(String id) {
    return cluster.status(id).values();
  }

  private static int ofLeader(String name) {
    return Integer.parseInt(status(cluster.awaitLeader(PATIENCE)).get(name));
  }

  private int update(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private long count() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM t")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  private static long liveHeapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @Test
  void rowsThatNeverComeAndThatNobodyAsksForTakeNoWorker() throws SQLException {
    String endless =
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
            + " SELECT i, printf('%0100d', i) FROM n WHERE i <= 350";
    List<Connection> clients = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      while (clients.size() <= NodeLimits.DEFAULT.workersMax()) {
        Connection client =
            DriverManager.getConnection(
                cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
        clients.add(client);
        Statement halfRead = client.createStatement();
        halfRead.setFetchSize(100);
        halfRead.setQueryTimeout((int) PATIENCE.toSeconds());
        ResultSet rows = halfRead.executeQuery(endless);
        for (int i = 0; i < 150; i++) {
          assertThat(rows.next()).isTrue();
        }
      }
      statement.setQueryTimeout((int) PATIENCE.toSeconds());
      assertThat(statement.execute("SELECT 1")).isTrue();
    } finally {
      for (Connection client : clients) {
        client.close();
      }
    }
  }

  @Test
  void aResultOfMillionsOfRowsTakesTheMemoryOfOneBatch() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1_000);
      long early = 0;
      long late = 0;
      long read = 0;
      try (ResultSet rows = statement.executeQuery(LARGE)) {
        while (rows.next()) {
          read++;
          assertThat(rows.getLong(1)).isEqualTo(read);
          if (read == 50_000) {
            early = liveHeapBytes();
          } else if (read == ROWS - 1_500) {
            late = liveHeapBytes();
          }
        }
      }
      assertThat(read).isEqualTo(ROWS);
      assertThat(late - early).isLessThan(HEAP_BYTES_MORE);
    }
  }

  /** A query that returns as many rows as the greatest id in the table. */
  private static final String AS_MANY_ROWS =
      LARGE.replace("i < " + ROWS, "i < (SELECT max(id) FROM t)");

  private long readAll(Statement statement) throws SQLException {
    long read = 0;
    try (ResultSet rows = statement.executeQuery(AS_MANY_ROWS)) {
      while (rows.next()) {
        read++;
        assertThat(rows.getLong(1)).isEqualTo(read);
        if (read == 5_000) {
          try (Connection other =
                  DriverManager.getConnection(
                      cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
              Statement writer = other.createStatement()) {
            writer.executeUpdate("INSERT INTO t VALUES (1, 'other')");
          }
        }
      }
    }
    return read;
  }

  @Test
  void aTransactionThatHasNotWrittenStreamsFromItsSnapshot() throws SQLException {
    String write = "INSERT INTO t VALUES (2, 'own')";
    update("INSERT INTO t VALUES (300000, 'many')");
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1_000);
      assertThat(count()).isEqualTo(1);
      assertThat(readAll(statement)).isEqualTo(300_000);
      assertThat(count()).isEqualTo(1);
      connection.commit();

      // The next transaction expects the query's result to be large again, but finds a small one.
      assertThat(update("DELETE FROM t WHERE id > 1")).isEqualTo(1);
      connection.commit();
      assertThat(readAll(statement)).isEqualTo(1);
      assertThat(update(write)).isEqualTo(1);
      connection.commit();
    }
    assertThat(count()).isEqualTo(2);
  }

  @Test
  void aResultWithoutEndIsStreamedAndItsTransactionWritesWhenItIsClosed() throws SQLException {
    await().atMost(PATIENCE).until(() -> ofLeader("format.agreed") == Command.FORMAT_VERSION);
    connection.setAutoCommit(false);
    for (int id = 1; id <= 2; id++) {
      try (Statement statement = connection.createStatement()) {
        statement.setQueryTimeout((int) PATIENCE.toSeconds());
        String endless = "/* all */ " + LARGE.replace(" WHERE i < " + ROWS, "");
        try (ResultSet rows = statement.executeQuery(endless)) {
          for (long i = 1; i <= (20 << 20) / 100; i++) {
            assertThat(rows.next() && rows.getLong(1) == i).isTrue();
          }
        }
        statement.executeUpdate("INSERT INTO t VALUES (" + id + ", 'own')");
      }
      connection.commit();
    }
    assertThat(count()).isEqualTo(2);
  }

  @Test
  void aResultIsCancelledWhileItIsRead() throws Exception {
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1_000);
      AtomicLong read = new AtomicLong();
      CompletableFuture<SQLException> failure =
          CompletableFuture.supplyAsync(() ->
              catchThrowableOfType(
                  SQLException.class,
                  () -> {
                    try (ResultSet rows =
                        statement.executeQuery(LARGE.replace(" WHERE i < " + ROWS, ""))) {
                      while (rows.next()) {
                        read.incrementAndGet();
                      }
                    }
                  }));
      await().atMost(PATIENCE).until(() -> read.get() > 10_000);
      await()
          .atMost(PATIENCE)
          .until(() -> {
            statement.cancel();
            return failure.isDone();
          });
      assertThat(failure.get().getSQLState()).isEqualTo("57014");
    }
    assertThat(update("INSERT INTO t VALUES (1, 'usable')")).isEqualTo(1);
  }

  @Test
  void aSlowReaderHoldsUpNoWriteAndSeesNoneOfThem() throws SQLException {
    update(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
            + " INSERT INTO t SELECT i, 'old' FROM n");
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(10);
      try (ResultSet rows = statement.executeQuery("SELECT id, word FROM t ORDER BY id")) {
        for (int i = 1; i <= 5_000; i++) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getString(2)).isEqualTo("old");
          if (i % 250 == 0) {
            assertThat(update("UPDATE t SET word = 'new " + i + "'")).isEqualTo(5_000);
          }
        }
        assertThat(rows.next()).isFalse();
      }
    }
  }

  @Test
  void openResultsOfOneConnectionAreReadInTurns() throws SQLException {
    List<Statement> statements = new ArrayList<>();
    List<ResultSet> results = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      Statement statement = connection.createStatement();
      statement.setFetchSize(7 + i);
      statements.add(statement);
      results.add(statement.executeQuery(LARGE));
    }
    assertThat(ofLeader("cursors")).isEqualTo(8);
    for (long row = 1; row <= 1_000; row++) {
      for (ResultSet rows : results) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getLong(1)).isEqualTo(row);
      }
    }
    for (Statement statement : statements) {
      statement.close();
    }
  }

  @Test
  void aResultThatIsNotReadOnIsClosedByItsNode(@TempDir Path own) throws Exception {
    NodeLimits limits = NodeLimits.DEFAULT.withCursorIdleMillis(CURSOR_IDLE_MILLIS);
    try (LocalCluster strict = LocalCluster.start(own, 1, config -> config.withLimits(limits));
        Connection idle =
            DriverManager.getConnection(
                strict.jdbcUrl()
                    + "?isolation=serializable&autosave=always&connectTimeout=5m&loginTimeout=5m");
        Statement statement = idle.createStatement()) {
      statement.setFetchSize(1_000);
      ResultSet rows = statement.executeQuery(LARGE);
      assertThat(rows.next()).isTrue();
      assertThat(strict.status("n1").values()).containsEntry("cursors", "1");
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(strict.status("n1").values())
                  .containsEntry("cursors", "0")
                  .containsEntry("readers.inUse", "0"));
      assertThatThrownBy(
              () -> {
                while (rows.next()) {
                  rows.getLong(1);
                }
              })
          .hasMessageContaining("nothing was fetched from it for 4 s")
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("24000"));
      assertThat(statement.executeQuery("SELECT 1").next()).isTrue();
    }
  }

  @Test
  void aClientThatVanishesWhileItReadsLeavesNothingBehind() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1_000);
      ResultSet rows = statement.executeQuery(LARGE);
      assertThat(rows.next()).isTrue();
      assertThat(ofLeader("readers.inUse")).isEqualTo(1);
      connection.abort(Runnable::run);
    }
    await().atMost(PATIENCE).until(() -> ofLeader("readers.inUse") == 0);
  }

  @Test
  void aClientThatVanishesWhileItsNodeWorksStopsTheWork() throws Exception {
    CompletableFuture<SQLException> failure;
    try (Statement statement = connection.createStatement()) {
      failure =
          CompletableFuture.supplyAsync(() ->
              catchThrowableOfType(
                  SQLException.class,
                  () ->
                      statement.executeQuery(
                          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
                              + " SELECT max(i) FROM n")));
      await().atMost(PATIENCE).until(() -> ofLeader("readers.inUse") == 1);
      connection.abort(Runnable::run);
    }
    assertThat(failure.get().getSQLState()).startsWith("08");
    await().atMost(PATIENCE).until(() -> ofLeader("readers.inUse") == 0);
  }
}
