package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class TemporaryTablesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String OBJECTS =
      "SELECT name FROM sqlite_schema WHERE substr(name, 1, 7) <> 'sqlite_' ORDER BY name";

  @TempDir Path directory;
  private LocalCluster cluster;
  private Connection alice;
  private Connection bob;

  private void start(int nodes, boolean standard) throws Exception {
    cluster = LocalCluster.start(directory, nodes, node -> node.withStandardMode(standard));
    await()
        .atMost(PATIENCE)
        .until(
            () -> cluster.status(cluster.awaitLeader(PATIENCE)).values(),
            status -> status.get("format").equals(status.get("format.agreed")));
    alice = DriverManager.getConnection(cluster.jdbcUrl() + "?autosave=always");
    bob = DriverManager.getConnection(cluster.jdbcUrl());
    run(alice, "CREATE TABLE kept (n INT); CREATE FEED changes ON ALL TABLES KEEP 1 DAY");
    alice.setAutoCommit(false);
  }

  @AfterEach
  void stop() throws SQLException {
    try {
      alice.close();
      bob.close();
    } finally {
      cluster.close();
    }
  }

  @ParameterizedTest(name = "standard mode: {0}")
  @ValueSource(booleans = {false, true})
  void noOtherSessionAndNoFeedSeesThem(boolean standard) throws Exception {
    start(1, standard);
    run(alice, "CREATE TEMP TABLE t (n INT)", "CREATE INDEX temp.i ON t (n)");
    run(alice, "INSERT INTO temp.t VALUES (1)");
    assertThat(column(bob, OBJECTS)).containsExactly("changes", "kept");
    run(bob, "CREATE TABLE temp.t AS SELECT 2 AS n; INSERT INTO kept SELECT n FROM t");
    bob.setAutoCommit(false);
    run(bob, "CREATE TEMP TABLE t AS SELECT 3 AS n", "INSERT INTO kept SELECT n FROM t");

    run(alice, "ALTER TABLE t ADD PRIMARY KEY (n)", "ALTER TABLE temp.t RENAME TO u");
    run(alice, "SAVEPOINT s", "DROP TABLE u", "ROLLBACK TO s", "DROP TABLE IF EXISTS temp.kept");
    assertThatThrownBy(() -> run(alice, "CREATE FEED f ON u KEEP 1 DAY"))
        .isInstanceOf(SQLException.class);
    run(alice, "INSERT INTO kept SELECT n FROM u");
    alice.commit();
    bob.commit();

    assertThat(column(bob, "SELECT n FROM kept ORDER BY n")).containsExactly("1", "2", "3");
    assertThat(column(bob, OBJECTS)).containsExactly("changes", "kept");
    assertThat(column(bob, "SELECT op FROM changes"))
        .containsExactly("start", "insert", "insert", "insert");
  }

  @ParameterizedTest(name = "standard mode: {0}")
  @ValueSource(booleans = {false, true})
  void otherTransactionsSurviveThem(boolean standard) throws Exception {
    start(1, standard);
    run(alice, "INSERT INTO kept VALUES (1)");

    bob.setAutoCommit(false);
    try (Statement batch = bob.createStatement()) {
      batch.addBatch("CREATE TEMP TABLE t (n INT)");
      batch.addBatch("INSERT INTO t VALUES (1), (2)");
      assertThat(batch.executeBatch()).containsOnly(Statement.SUCCESS_NO_INFO).hasSize(2);
    }
    bob.commit();

    run(alice, "INSERT INTO kept VALUES (2)");
    alice.commit();
    assertThat(column(bob, "SELECT n FROM kept")).hasSize(2);
  }

  @Test
  void queryTakesParametersInSqlitesMode() throws Exception {
    start(1, false);
    run(alice, "INSERT INTO kept VALUES (1), (2)");
    try (PreparedStatement create =
        alice.prepareStatement("CREATE TEMP TABLE u AS SELECT n FROM kept WHERE n > ?")) {
      create.setInt(1, 1);
      create.executeUpdate();
    }
    assertThat(column(alice, "SELECT n FROM u")).containsExactly("2");
  }

  @Test
  void permanentTableThatTakesTheNameMeanwhileIsNotDropped() throws Exception {
    start(1, false);
    run(alice, "CREATE TEMP TABLE IF NOT EXISTS t (n INT)");
    run(bob, "CREATE TABLE t (n INT); INSERT INTO t VALUES (1)");

    assertThatThrownBy(alice::commit).hasFieldOrPropertyWithValue("SQLState", "40001");

    assertThat(column(bob, "SELECT n FROM t")).containsExactly("1");
  }

  @Test
  void transactionKeepsThemAtTheNextLeader() throws Exception {
    start(3, true);
    run(
        alice,
        "CREATE TEMP TABLE t (id SERIAL PRIMARY KEY, n INT)",
        "INSERT INTO t (n) VALUES (5)");

    String former = cluster.awaitLeader(PATIENCE);
    cluster.kill(former);
    run(alice, "INSERT INTO kept SELECT id + n FROM t");
    alice.commit();
    cluster.start(former);

    for (String node : cluster.running()) {
      try (Connection reader =
          DriverManager.getConnection(
              cluster.jdbcUrl(node) + "?targetServerType=any&readOnly=true")) {
        assertThat(column(reader, "SELECT n FROM kept")).containsExactly("6");
        assertThat(column(reader, OBJECTS)).containsExactly("changes", "kept");
      }
    }
  }

  private static void run(Connection connection, String... texts) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : texts) {
        statement.execute(sql);
      }
    }
  }

  private static List<String> column(Connection connection, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      while (row.next()) {
        values.add(row.getString(1));
      }
    }
    return values;
  }
}
