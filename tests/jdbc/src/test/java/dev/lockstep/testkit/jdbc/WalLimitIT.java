package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.WorkLimits;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No reader keeps the WAL from being reset once it has reached its limit. */
@Tag("slow")
final class WalLimitIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int LIMIT_MIB = 64;
  private static final String ENDLESS =
      "WITH RECURSIVE n(i) AS (SELECT id FROM t UNION ALL SELECT i + 1 FROM n) SELECT ";

  private LocalCluster cluster;
  private SqlSession writer;
  private SqlSession reader;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    WorkLimits work = new WorkLimits(0, 1 << 20, 64 << 20, 0, 0, false, LIMIT_MIB << 20);
    NodeLimits limits = NodeLimits.DEFAULT.withWork(work).withCursorIdleMillis(600_000);
    cluster = LocalCluster.start(directory, 1, config -> config.withLimits(limits));
    cluster.awaitLeader(PATIENCE);
    writer = SqlSession.open(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    reader = SqlSession.open(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    writer.run(
        "CREATE TABLE t AS SELECT 1 AS id",
        "CREATE TABLE large (id INTEGER PRIMARY KEY, v); INSERT INTO large VALUES (1, x'')");
  }

  @AfterEach
  void stop() throws SQLException {
    try {
      reader.close();
      writer.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void readOnlyTransactionEndsOnlyAboveTheLimit() throws Exception {
    reader.connection().setReadOnly(true);
    reader.connection().setAutoCommit(false);
    reader.query("SELECT * FROM t");
    write();
    assertThat(reader.query("SELECT length(v) FROM large")).isEqualTo("0");

    writeUntilTheWalIsReused();

    reader.assertRefused("SELECT * FROM t", "72000", "snapshot too old");
    reader.connection().rollback();
    assertThat(reader.query("SELECT * FROM t")).isEqualTo("1");
  }

  @Test
  void openResultEnds() throws Exception {
    try (Statement statement = reader.connection().createStatement();
        ResultSet rows = statement.executeQuery(ENDLESS + "i FROM n")) {
      writeUntilTheWalIsReused();

      assertThatThrownBy(
              () -> {
                while (rows.next()) {
                  assertThat(rows.getLong(1)).isLessThan(1_000_000);
                }
              })
          .hasFieldOrPropertyWithValue("SQLState", "72000");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void runningQueryEnds(boolean autoCommit) throws Exception {
    reader.connection().setAutoCommit(autoCommit);
    CompletableFuture<Void> query =
        CompletableFuture.runAsync(
            () -> reader.assertRefused(ENDLESS + "max(i) FROM n", "72000", "snapshot too old"));

    await()
        .atMost(PATIENCE)
        .until(() -> {
          write();
          return query.isDone();
        });

    query.join();
    writeUntilTheWalIsReused();
  }

  @Test
  void writingTransactionGoesOnWithANewSnapshot() throws Exception {
    reader.connection().setAutoCommit(false);
    reader.query("SELECT * FROM t");

    writeUntilTheWalIsReused();

    reader.run("INSERT INTO t VALUES (2)");
    reader.connection().commit();
    assertThat(writer.query("SELECT * FROM t")).isEqualTo("1, 2");
  }

  /** Writes until the file is above the limit, and a write no longer extends it. */
  private void writeUntilTheWalIsReused() {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          long before = walBytes();
          write();
          return walBytes() == before && before > LIMIT_MIB << 20;
        });
  }

  private void write() throws SQLException {
    writer.run("UPDATE large SET v = randomblob(4000000) WHERE id = 1");
  }

  private long walBytes() {
    return Long.parseLong(cluster.status("n1").values().get("file.walBytes"));
  }
}
