package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ALTER DATABASE SET auto_analyze}, and what the leader does while it is on. */
@Tag("slow")
final class AutoAnalyzeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String STATISTICS = "SELECT group_concat(stat) FROM sqlite_stat1";

  @TempDir Path directory;
  private LocalCluster cluster;
  private String leader;
  private Connection connection;

  private void start(int nodes) throws Exception {
    cluster = LocalCluster.start(directory, nodes);
    leader = cluster.awaitLeader(PATIENCE);
    String format = String.valueOf(Command.FORMAT_VERSION);
    await().atMost(PATIENCE).until(() -> status(leader, "format.agreed").equals(format));
    connection = DriverManager.getConnection(cluster.jdbcUrl());
    execute("ALTER DATABASE SET auto_analyze = off");
  }

  @AfterEach
  void stop() throws SQLException {
    connection.close();
    cluster.close();
  }

  private String status(String node, String key) {
    return cluster.status(node).values().get(key);
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String value(Connection on, String sql, int column) throws SQLException {
    try (Statement statement = on.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(column) : null;
    }
  }

  private void insert(int rows) throws SQLException {
    execute(
        "INSERT INTO t WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
            + rows
            + ") SELECT 1, i FROM n");
  }

  private void awaitOnAllNodes(String statistics) throws SQLException {
    for (String node : cluster.running()) {
      try (Connection file =
          DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile(node))) {
        await()
            .atMost(PATIENCE)
            .ignoreExceptions()
            .untilAsserted(() -> assertThat(value(file, STATISTICS, 1)).isEqualTo(statistics));
      }
    }
  }

  @Test
  void allNodesGetStatisticsAndTheNextLeaderKeepsThemCurrent() throws Exception {
    start(3);
    execute("CREATE TABLE t (a, b); CREATE INDEX by_b ON t (b); CREATE INDEX by_a ON t (a)");
    insert(1_000);
    String plan = "EXPLAIN QUERY PLAN SELECT * FROM t WHERE a = 1 AND b = 1";
    assertThat(value(connection, plan, 4)).contains("by_a");

    execute("ALTER DATABASE SET auto_analyze = on");

    awaitOnAllNodes("1000 100,1000 1");
    assertThat(value(connection, "SELECT count(*) FROM t", 1)).isEqualTo("1000");
    assertThat(value(connection, plan, 4)).contains("by_b");

    cluster.stop(leader);
    insert(4_000);

    awaitOnAllNodes("5000 500,5000 2");
  }

  @Test
  void everyTableOfSeveralGroupsGetsItsStatistics() throws Exception {
    start(1);
    for (int i = 0; i < 40; i++) {
      execute("CREATE TABLE t" + i + " AS SELECT 1");
    }

    execute("ALTER DATABASE SET auto_analyze = on");

    awaitOnAllNodes("1000" + ",1000".repeat(39));
  }

  @Test
  void settingIsTransactionalAndStaysInTheState() throws Exception {
    start(1);
    connection.setAutoCommit(false);
    execute("ALTER DATABASE SET auto_analyze = on");
    connection.rollback();
    assertThat(status(leader, "setting.autoAnalyze")).isEqualTo("off");
    execute("alter database set AUTO_ANALYZE to 'ON';");
    connection.commit();
    connection.setAutoCommit(true);

    cluster.stop(leader);
    cluster.start(leader);
    assertThat(status(leader, "setting.autoAnalyze")).isEqualTo("on");
    assertThat(settingsAfterRestore().autoAnalyze()).isTrue();

    execute("ALTER DATABASE SET auto_analyze = off");
    assertThat(status(leader, "setting.autoAnalyze")).isEqualTo("off");
  }

  /** Makes a copy of the state the first state of another cluster, as a restore does. */
  private DatabaseSettings settingsAfterRestore() throws Exception {
    Path restored = Files.createDirectory(directory.resolve("restored"));
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile(leader));
        Statement statement = file.createStatement()) {
      statement.executeUpdate("backup to " + StateCopy.fileIn(restored));
    }
    InitialState.found(restored, new StateOptions(restored, "another", "shop"));
    try (Connection file =
        DriverManager.getConnection("jdbc:sqlite:" + StateCopy.fileIn(restored))) {
      return DatabaseSettings.read(file);
    }
  }

  @Test
  void wrongStatementsAndOrdinaryUsersAreRefused() throws Exception {
    start(1);
    assertRefused("ALTER DATABASE SET auto_analyze", "42601");
    assertRefused("ALTER DATABASE SET auto_vacuum = on", "42704");
    assertRefused("ALTER DATABASE SET auto_analyze = often", "22023");
    assertRefused("ALTER DATABASE SET auto_analyze = 'on", "42601");
    execute(
        "CREATE USER boss SUPERUSER PASSWORD 'secret'; CREATE USER ann PASSWORD 'secret';"
            + " GRANT CREATE TO ann");
    connection.close();
    connection = DriverManager.getConnection(cluster.jdbcUrl(), "ann", "secret");

    assertRefused("ALTER DATABASE SET auto_analyze = on", "42501");
  }

  private void assertRefused(String sql, String sqlState) {
    assertThatThrownBy(() -> execute(sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as(sql).isEqualTo(sqlState));
  }
}
