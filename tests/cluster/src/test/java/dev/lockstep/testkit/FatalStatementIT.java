package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements that end real processes, by the faults of {@link FatalSqlAgent}. */
@Tag("slow")
class FatalStatementIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SECRET = "4111-1111";
  private static final String DIE = "lockstep_error(? || 'fatal_to_run " + SECRET + "')";
  private static final String NUMBERS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000) ";
  private static final int DEATHS_MAX = 4;

  @TempDir Path directory;

  private final ExecutorService clients = Executors.newCachedThreadPool();
  private ProcessCluster cluster;
  private Connection author;

  private void start(int nodes) throws Exception {
    cluster = ProcessCluster.start(directory, nodes, FatalSqlAgent.environment(directory));
    cluster.awaitLeader(TIMEOUT);
    author = connect();
    run(author, "CREATE TABLE t (x INT)");
    run(author, "INSERT INTO t VALUES (1)");
  }

  @AfterEach
  void stop() throws SQLException {
    clients.shutdownNow();
    cluster.close();
    if (author != null) {
      author.abort(Runnable::run);
    }
  }

  @Test
  void queryThatKillsLeadersIsNamedAndRefused() throws Exception {
    start(3);

    // Two nodes die, unless the second takes much longer than the first to restart.
    assertThat(deathsUntilRefused("SELECT " + DIE + " FROM t")).isBetween(2, DEATHS_MAX);

    run(author, "INSERT INTO t VALUES (2)");
    assertThat(run(author, "SELECT sum(x) FROM t")).isEqualTo(3);
  }

  @Test
  void statementThatKillsItsAnalysisIsRefusedForAllClients() throws Exception {
    start(1);
    String sql = "SELECT ? AS fatal_to_compile";

    assertThat(deathsUntilRefused(sql)).isEqualTo(2);

    author.close();
    author = connect();
    author.setAutoCommit(false);
    assertThat(deathsUntilRefused(sql)).isZero();
    assertThat(run(author, "SELECT sum(x) FROM t")).isEqualTo(1);
  }

  @Test
  void queryThatKillsWhileItsRowsAreFetchedIsRefused() throws Exception {
    start(1);

    assertThat(deathsUntilRefused(NUMBERS + "SELECT iif(i = 1050, " + DIE + ", i) FROM n"))
        .isEqualTo(3);
  }

  @Test
  void transactionContinuesWithoutItsFatalStatement() throws Exception {
    start(1);
    author.setAutoCommit(false);
    run(author, "INSERT INTO t VALUES (2)");

    assertThat(deathsUntilRefused("UPDATE t SET x = " + DIE)).isEqualTo(2);

    author.commit();
    assertThat(run(author, "SELECT sum(x) FROM t")).isEqualTo(3);
  }

  @Test
  void writesThatKillTheirDryRunOrTrialAreRefusedAndNotApplied() throws Exception {
    start(1);

    assertThat(deathsUntilRefused("UPDATE t SET x = " + DIE)).isEqualTo(2);
    assertThat(deathsUntilRefused(NUMBERS + "INSERT INTO t SELECT " + DIE + " FROM n"))
        .isEqualTo(2);

    assertThat(run(author, "SELECT sum(x) FROM t")).isEqualTo(1);
  }

  @Test
  void hotQueryOutlivesLeadersThatAreKilledWhileItRuns() throws Exception {
    start(3);
    AtomicBoolean done = new AtomicBoolean();
    AtomicLong answers = new AtomicLong();
    Future<?> load =
        clients.submit(() -> {
          while (!done.get()) {
            assertThat(run(author, NUMBERS + "SELECT count(*) FROM n")).isEqualTo(20_000);
            answers.incrementAndGet();
          }
          return null;
        });

    for (int kills = 0; kills < 3; kills++) {
      long before = answers.get();
      await("answers", () -> load.isDone() || answers.get() > before + 2);
      String leader = cluster.awaitLeader(TIMEOUT);
      cluster.kill(leader);
      cluster.start(leader);
    }
    done.set(true);

    load.get();
    assertThat(statuses()).allSatisfy(status -> assertThat(status.get("crash.refused")).isEmpty());
  }

  /** Runs a statement, restarts each node that dies, and checks the error, status and logs. */
  private int deathsUntilRefused(String sql) throws Exception {
    Future<Long> result = clients.submit(() -> run(author, sql, SECRET));
    int deaths = 0;
    while (!result.isDone()) {
      await("an answer or a death", () -> result.isDone() || !dead().isEmpty());
      for (String node : dead()) {
        deaths++;
        cluster.kill(node);
        cluster.start(node);
      }
      assertThat(deaths).isLessThanOrEqualTo(DEATHS_MAX);
    }
    String name = sql.replaceAll("'.*'|\\d+", "?");
    assertThatThrownBy(result::get)
        .cause()
        .hasMessageContainingAll("crashes of nodes", name)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("54001"));
    List<Map<String, String>> statuses = statuses();
    assertThat(statuses).anySatisfy(each -> assertThat(each.get("crash.refused")).contains(name));
    assertThat(statuses.toString()).doesNotContain(SECRET);
    assertThat(logs()).contains("died while it ran: " + name).doesNotContain(SECRET);
    return deaths;
  }

  private List<String> dead() {
    return cluster.nodes().stream().filter(node -> !cluster.process(node).isAlive()).toList();
  }

  private List<Map<String, String>> statuses() {
    return cluster.nodes().stream()
        .map(node -> Waiting.until("status", TIMEOUT, () -> cluster.status(node)))
        .toList();
  }

  private String logs() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (String node : cluster.nodes()) {
      logs.append(Files.readString(directory.resolve(node + ".log")));
    }
    return logs.toString();
  }

  private static void await(String what, BooleanSupplier condition) {
    Waiting.until(what, TIMEOUT, () -> Optional.of(what).filter(any -> condition.getAsBoolean()));
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?failoverTimeout=180&loginTimeout=180&autosave=always");
  }

  /** Returns the first value of a query's last row, or 0. */
  private static long run(Connection connection, String sql, String... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setFetchSize(100);
      for (int i = 0; i < values.length; i++) {
        statement.setString(i + 1, values[i]);
      }
      long last = 0;
      if (statement.execute()) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          last = rows.getLong(1);
        }
      }
      return last;
    }
  }
}
