package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.transaction.state.TransactionOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that take long, or have no end, beside those of others. */
@Tag("slow")
final class LongWriteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String ENDLESS =
      "INSERT INTO number SELECT count(*) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT"
          + " x + 1 FROM i) SELECT x FROM i)";
  private static final int ROWS = 300_000;

  /** The nodes share one heap. Collecting it on a busy machine must not start an election. */
  private static final int ELECTION_MILLIS = 10_000;

  @TempDir private Path directory;

  @Test
  void writeWithoutAnEndIsAnErrorForItsAuthorAlone() throws Exception {
    try (LocalCluster cluster = start();
        SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 4);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE number(n INTEGER)");
      statement.setQueryTimeout(2);

      assertThatThrownBy(() -> statement.execute(ENDLESS))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));

      statement.setQueryTimeout(0);
      assertThat(statement.executeUpdate("INSERT INTO number VALUES (7)")).isEqualTo(1);
      assertThat(sum(statement, "SELECT sum(n) FROM number")).isEqualTo(7);
      long before = writers.written();
      await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
      writers.endAndCheck();
    }
  }

  @Test
  void leaderThatDiesWhileItTriesAWriteWithoutAnEndLeavesNothingOfIt() throws Exception {
    try (LocalCluster cluster = start();
        SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 2);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE number(n INTEGER)");
      statement.setQueryTimeout(30);
      CompletableFuture<String> told =
          CompletableFuture.supplyAsync(() -> {
            try {
              return "success: " + statement.execute(ENDLESS);
            } catch (SQLException e) {
              return e.getSQLState();
            }
          });
      String leader = cluster.awaitLeader(PATIENCE);
      await().atMost(PATIENCE).until(LongWriteIT::isTried);

      cluster.kill(leader);

      assertThat(told.get(5, TimeUnit.MINUTES)).isEqualTo("57014");
      cluster.start(leader);
      statement.setQueryTimeout(0);
      assertThat(sum(statement, "SELECT count(*) FROM number")).isZero();
      long before = writers.written();
      await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
      writers.endAndCheck();
    }
  }

  private static boolean isTried() {
    return Thread.getAllStackTraces().entrySet().stream()
        .anyMatch(thread ->
            thread.getKey().getName().equals("lockstep-long-write")
                && Arrays.stream(thread.getValue())
                    .anyMatch(frame -> frame.getClassName().endsWith(".StatementRunner")));
  }

  @Test
  void longOnesTakeEffectOnceAndTheOthersGoOn() throws Exception {
    try (LocalCluster cluster = start();
        SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 4);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE number(n INTEGER)");

      assertThat(
              statement.executeUpdate(
                  "INSERT INTO number WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM"
                      + " i LIMIT "
                      + ROWS
                      + ") SELECT 1 FROM i"))
          .isEqualTo(ROWS);
      assertThat(statement.executeUpdate("UPDATE number SET n = n + 1")).isEqualTo(ROWS);
      statement.execute("CREATE INDEX by_number ON number(n)");

      assertThat(sum(statement, "SELECT sum(n) FROM number")).isEqualTo(2L * ROWS);
      writers.endAndCheck();
      await()
          .atMost(PATIENCE)
          .until(() ->
              cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                  == 1);
    }
  }

  /** As a nightly job: whatever others write would undo all of its rows so far. */
  @Test
  void aTransactionOfManyRowsSucceedsBesideSteadyWriters() throws Exception {
    int batches = 12;
    int rows = 20_000;
    try (LocalCluster cluster = start();
        SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 2);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE number(n INTEGER PRIMARY KEY, name TEXT)");
      connection.setAutoCommit(false);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO number VALUES (?, ?)")) {
        // A busy machine may take longer than the others wait by default.
        insert.setQueryTimeout((int) PATIENCE.toSeconds());
        for (int row = 0; row < batches * rows; row++) {
          insert.setInt(1, row);
          insert.setString(2, "name " + row);
          insert.addBatch();
          if (row % rows == rows - 1) {
            assertThat(insert.executeBatch()).hasSize(rows).containsOnly(1);
          }
        }
      }
      connection.commit();

      assertThat(sum(statement, "SELECT count(*) FROM number")).isEqualTo(batches * rows);
      long before = writers.written();
      await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
      writers.endAndCheck();
    }
  }

  /** Without priority, the counter would change during the query of every attempt. */
  @Test
  void retriedWriteAfterASlowQueryOfAHotRowCommits() throws Exception {
    // A retry has priority only if an attempt takes less than half of the blocking budget. On a
    // busy
    // machine, it can take longer than the default allows.
    TransactionOptions usual = TransactionOptions.DEFAULT;
    TransactionOptions patient =
        new TransactionOptions(
            usual.limits(),
            usual.lendAfterMillis(),
            usual.turnMillis(),
            PATIENCE.toMillis(),
            usual.proposedMax(),
            usual.proposedBytesMax());
    try (LocalCluster cluster = start(patient);
        Connection other = DriverManager.getConnection(cluster.jdbcUrl());
        Statement counting = other.createStatement();
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      counting.execute("CREATE TABLE counter AS SELECT 0 AS n");
      counting.execute(
          "CREATE TABLE number AS WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i"
              + " LIMIT 2000) SELECT x FROM i");
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      connection.setAutoCommit(false);
      CompletableFuture<Void> retrying =
          CompletableFuture.runAsync(
              () -> await().atMost(PATIENCE).until(() -> incrementsSlowly(statement)));
      long increments = 0;
      while (!retrying.isDone()) {
        increments += counting.executeUpdate("UPDATE counter SET n = n + 1");
      }
      retrying.join();

      assertThat(sum(counting, "SELECT n FROM counter")).isEqualTo(increments + 1);
    }
  }

  /** Returns false after a serialization failure. */
  private static boolean incrementsSlowly(Statement statement) throws SQLException {
    try {
      long next =
          sum(statement, "SELECT n + (SELECT min(a.x * b.x) FROM number a, number b) FROM counter");
      statement.execute("UPDATE counter SET n = " + next);
      statement.getConnection().commit();
      return true;
    } catch (SQLException e) {
      assertThat(e.getSQLState()).isEqualTo("40001");
      statement.getConnection().rollback();
      return false;
    }
  }

  private LocalCluster start() throws Exception {
    return start(TransactionOptions.DEFAULT);
  }

  private LocalCluster start(TransactionOptions options) throws Exception {
    LocalCluster cluster =
        LocalCluster.start(
            directory,
            3,
            config -> config.withTransactions(options).withElectionTimeoutMillis(ELECTION_MILLIS));
    cluster.awaitLeader(PATIENCE);
    return cluster;
  }

  private static long sum(Statement statement, String sql) throws SQLException {
    try (ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }
}
