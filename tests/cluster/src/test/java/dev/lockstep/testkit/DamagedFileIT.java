package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose file of the state was damaged: nobody is told anything from it. */
@Timeout(600)
@Tag("slow")
final class DamagedFileIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int PAGE_BYTES = 4096;
  private static final int ROWS = 400;

  @TempDir Path directory;
  private LocalCluster cluster;

  @AfterEach
  void closeAll() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static int count(Connection connection) throws SQLException {
    return number(connection, "SELECT count(*) FROM t WHERE v >= 0");
  }

  private static int number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getInt(1);
    }
  }

  /** Damages all pages but the first ones, which hold the schema and Lockstep's own tables. */
  private static void damage(Path file, int intactPages) throws Exception {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      long pages = access.length() / PAGE_BYTES;
      assertThat(pages).isGreaterThan(20);
      for (long page = intactPages; page < pages; page++) {
        access.seek(page * PAGE_BYTES);
        access.write(new byte[] {77, 77, 77, 77, 77, 77, 77, 77});
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDamagedPageIsNoReadersErrorAndTheNodeGetsTheStateOfAnother(boolean hasPartialIndex)
      throws Exception {
    cluster = LocalCluster.start(directory, 3);
    String damaged = cluster.awaitLeader(PATIENCE);
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      execute(connection, "CREATE TABLE t(id INTEGER PRIMARY KEY, v INTEGER, filler BLOB)");
      int pagesWithoutRows = number(connection, "PRAGMA page_count");
      execute(
          connection,
          "INSERT INTO t(v, filler) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
              + " WHERE i < "
              + ROWS
              + ") SELECT i, zeroblob(900) FROM n");
      if (hasPartialIndex) {
        execute(connection, "CREATE INDEX negative ON t(v) WHERE v < 0");
      }
      Path file = cluster.stateFile(damaged);
      cluster.stop(damaged);
      damage(file, pagesWithoutRows);
      cluster.start(damaged);

      try (Connection reader =
          DriverManager.getConnection(
              cluster.jdbcUrl(damaged) + "?readConsistency=local&targetServerType=any")) {
        reader.setReadOnly(true);
        assertThat(count(reader)).isEqualTo(ROWS);
      }
      execute(connection, "INSERT INTO t(v) VALUES (0)");
      assertThat(count(connection)).isEqualTo(ROWS + 1);
      // Whether the read or an entry to be applied has found it: the state comes from another node.
      long index = cluster.status(cluster.awaitLeader(PATIENCE)).appliedIndex();
      await()
          .atMost(PATIENCE)
          .until(() ->
              cluster.status(damaged).healthy() && cluster.status(damaged).appliedIndex() >= index);
      try (Connection reader =
          DriverManager.getConnection(
              cluster.jdbcUrl(damaged) + "?readConsistency=local&targetServerType=any")) {
        reader.setReadOnly(true);
        assertThat(count(reader)).isEqualTo(ROWS + 1);
      }
      // Some of it is given back after the answer that the client has seen.
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(cluster.status(damaged).values())
                  .containsEntry("readers.inUse", "0")
                  .containsEntry("cursors", "0")
                  .containsEntry("writes.inFlight", "0")
                  .containsEntry("writes.inFlightBytes", "0"));
    }
  }
}
