package dev.lockstep.testkit.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.rewrite.Cases.Case;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules through the driver: batches, row locks, a change of leader, and PostgreSQL's rows. */
@Tag("slow")
final class RewriteRulesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir static Path directory;
  private static LocalCluster cluster;

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 3);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl());
  }

  private static Connection begin() throws SQLException {
    Connection connection = connect();
    connection.setAutoCommit(false);
    return connection;
  }

  /** Creates eight jobs. By priority and time, their order is 3, 2, 1, 5, 4, 6, 8, 7. */
  private static void createQueue(String name) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE %1$s (id BIGINT PRIMARY KEY, state TEXT DEFAULT 'new', priority INT, at INT);
          CREATE INDEX ON %1$s (state, priority, at);
          INSERT INTO %1$s (id, priority, at) VALUES (1, 1, NULL), (2, 1, 9), (3, 1, 8),
            (4, 2, NULL), (5, 2, 1), (6, 3, 1), (7, NULL, NULL), (8, NULL, 1)\
          """
              .formatted(name));
    }
  }

  @Test
  void planFollowsTheBoundValues() throws Exception {
    createQueue("planned");
    String sql = "EXPLAIN (ANALYZE OFF) SELECT at FROM planned WHERE ? IS NULL OR id = ?";
    try (Connection connection = connect()) {
      assertThat(run(connection, sql, 3, 3).toString()).contains("Index Cond: id = ?");
      assertThat(run(connection, sql, null, null).toString()).doesNotContain("Index Cond");
    }
  }

  @Test
  void batchWhoseRowsDifferTakesATranslationThatSuitsAll() throws Exception {
    createQueue("batched");
    try (Connection connection = connect();
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE batched SET at = 0 WHERE (? IS NULL OR id = ?) AND state = coalesce(?,"
                    + " state)")) {
      for (Integer id : Arrays.asList(3, null, 99)) {
        update.setObject(1, id);
        update.setObject(2, id);
        update.setString(3, "new");
        update.addBatch();
      }

      assertThat(update.executeBatch()).containsExactly(1, 8, 0);
    }
  }

  @Test
  void workersSkipLockedJobsAndKeepTheirsAtTheNextLeader() throws Exception {
    createQueue("queue");
    String next =
        "SELECT id FROM queue WHERE state = 'new' AND (? IS NULL OR id > ?)"
            + " ORDER BY priority, at LIMIT 2 FOR UPDATE SKIP LOCKED";
    String claim = "UPDATE queue SET state = 'claimed' WHERE id IN (" + next + ") RETURNING id";
    String finish = "UPDATE queue SET state = ? WHERE ? IS NULL OR id = ? RETURNING id";
    try (Connection first = begin();
        Connection second = begin();
        Connection third = begin();
        Connection reader = connect()) {
      assertThat(run(first, next, 0, 0)).containsExactly("3", "2");
      assertThat(run(second, claim, 0, 0)).containsExactlyInAnyOrder("1", "5");
      assertThat(run(third, next, null, null)).containsExactly("4", "6");
      assertThat(run(first, finish, "first", 3, 3)).containsExactly("3");

      String leader = cluster.awaitLeader(PATIENCE);
      cluster.stop(leader);
      cluster.awaitLeader(PATIENCE);
      cluster.start(leader);

      assertThat(run(third, finish, "third", 4, 4)).containsExactly("4");
      third.commit();
      second.commit();
      first.commit();
      assertThat(run(reader, "SELECT id, state FROM queue WHERE state <> 'new' ORDER BY id"))
          .containsExactly("1 | claimed", "3 | first", "4 | third", "5 | claimed");
    }
  }

  /** Takes the properties of {@link RewriteRulesPropertyTest}. */
  @Test
  void generatedStatementsGiveTheRowsOfPostgres(@TempDir Path data) throws Exception {
    long seed = Long.getLong("lockstep.rewrite.seed", 2);
    Cases cases = new Cases(seed);
    try (PostgresServer server = PostgresServer.start(data);
        Connection postgres = server.connect();
        Connection lockstep = begin()) {
      run(postgres, new Case("SET TIME ZONE 'UTC'", List.of()));
      postgres.setAutoCommit(false);
      for (Case step : cases.setup()) {
        run(postgres, step);
        run(lockstep, step);
        if (step.sql().startsWith("CREATE")) {
          lockstep.commit();
        }
      }
      postgres.commit();
      lockstep.commit();
      SoftAssertions softly = new SoftAssertions();
      for (Case asked : cases.statements(Integer.getInteger("lockstep.rewrite.rounds", 6))) {
        softly
            .assertThat(asked.comparable(run(lockstep, asked)))
            .as("seed %s: %s", seed, asked)
            .isEqualTo(asked.comparable(run(postgres, asked)));
        postgres.rollback();
        lockstep.rollback();
      }
      softly.assertAll();
    }
  }

  private static List<String> run(Connection connection, Case asked) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(asked.sql())) {
      int number = 0;
      for (Cases.Value value : asked.values()) {
        statement.setObject(++number, value.value(), value.type());
      }
      return statement.execute() ? Database.rowsOf(statement.getResultSet()) : List.of();
    } catch (SQLException e) {
      throw new SQLException(asked.toString(), e);
    }
  }

  private static List<String> run(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return Database.rowsOf(statement.executeQuery());
    }
  }
}
