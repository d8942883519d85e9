package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.LiveQuery;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.WorkLimits;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Queries with a WAIT clause, and {@link LiveQuery}, at one node with few workers and readers. */
@Tag("slow")
final class WaitIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String ANY_JOB = "SELECT id FROM job WAIT 1 HOUR";

  @TempDir static Path directory;
  private static LocalCluster cluster;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private SqlSession writer;
  private SqlSession reader;

  @BeforeAll
  static void start() throws Exception {
    NodeLimits few =
        new NodeLimits(100, 16, 60_000, 100, 64L << 20, 2, 100, 2, 32, 60_000, WorkLimits.DEFAULT);
    cluster = LocalCluster.start(directory, 1, config -> config.withLimits(few));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static SqlSession connect(LocalCluster to, String properties) throws SQLException {
    to.awaitLeader(PATIENCE);
    return SqlSession.open(
        to.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m" + properties);
  }

  @BeforeEach
  void createTables() throws SQLException {
    writer = connect(cluster, "");
    reader = connect(cluster, "");
    writer.run("CREATE TABLE job (id INTEGER PRIMARY KEY, state TEXT); CREATE TABLE other (n)");
  }

  @AfterEach
  void nothingStaysBehind() throws SQLException {
    reader.close();
    threads.shutdown();
    awaitParked(cluster, 0);
    writer.run("DROP TABLE IF EXISTS notes");
    writer.dropAll();
    writer.close();
  }

  private static long status(LocalCluster of, String name) {
    return Long.parseLong(of.status("n1").values().get(name));
  }

  private static void awaitParked(LocalCluster in, int queries) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> status(in, "waits.parked") == queries);
  }

  private <T> Future<T> parked(Callable<T> query) {
    Future<T> result = threads.submit(query);
    awaitParked(cluster, 1);
    return result;
  }

  private static <T> T result(Future<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static void assertFails(Future<?> future, String sqlState) {
    assertThatThrownBy(() -> result(future))
        .cause()
        .hasFieldOrPropertyWithValue("SQLState", sqlState);
  }

  @Test
  void answersWithRowsAtOnceAndWithoutRowsAfterTheTime() throws Exception {
    assertThat(reader.query("SELECT id FROM job WAIT 0.05 SECONDS")).isEmpty();
    assertThat(reader.query("SELECT id FROM job wait ? milliseconds; -- none", 0)).isEmpty();
    writer.run("INSERT INTO job VALUES (1, 'new')");
    assertThat(reader.query(ANY_JOB)).isEqualTo("1");
    assertThat(reader.query("SELECT id FROM job WAIT 0.05 SECONDS FOR CHANGE")).isEqualTo("1");
    assertThat(reader.query("SELECT :a, ?3, :a WAIT :b SECONDS", 7, 8, 9, 1)).isEqualTo("7 9 7");
    assertThat(reader.query("SELECT wait - 1 seconds FROM (SELECT 5 wait) wait")).isEqualTo("4");
    assertThat(reader.query("EXPLAIN LOCKSTEP SELECT * FROM job WAIT ? SECONDS", 1))
        .contains("job")
        .doesNotContain("07001");
  }

  @Test
  void metadataIncludesTheParametersOfTheClause() throws SQLException {
    String sql = "SELECT id FROM job WHERE state = ? WAIT ? SECONDS FOR CHANGE FROM ?";
    try (PreparedStatement statement = reader.connection().prepareStatement(sql)) {
      assertThat(statement.getMetaData().getColumnLabel(1)).isEqualTo("id");
      assertThat(statement.getParameterMetaData().getParameterType(2)).isEqualTo(Types.BIGINT);
      assertThat(statement.getParameterMetaData().getParameterTypeName(3)).isEqualTo("TEXT");
    }
  }

  @Test
  void misuseIsRefused() throws SQLException {
    reader.assertRefused("SELECT 1 WAIT 61 MINUTES", "22023", "1 hour");
    reader.assertRefused("SELECT 1 WAIT 1 SECOND FOR CHANGE FROM 'x'", "22023", "fingerprint");
    reader.assertRefused("SELECT 1 WAIT 1 SECOND LIMIT 1", "42601", "must end the statement");
    reader.assertRefused("SELECT 1 WAIT ?0 SECONDS", "42601", "variable number");
    reader.assertRefused("SELECT 1 WAIT ? SECONDS", "07001", "1 parameters");
    reader.assertRefused("SELECT nope FROM job WAIT 1 SECOND", "42703", "nope");
    reader.assertRefused("DELETE FROM job WAIT 1 SECOND", "0AL01", "only for queries");
    reader.assertRefused("CREATE VIEW v AS SELECT 1 WAIT 1 SECOND", "0AL01", "only for queries");
    reader.assertRefused("SELECT * FROM job FOR UPDATE WAIT 1 SECOND", "0AL01", "FOR UPDATE");
    reader.assertRefused("SELECT 1; SELECT 1 WAIT 1 SECOND", "0AL01", "only statement");
    reader.assertRefused(
        "SELECT zeroblob(300000) FROM (VALUES (1), (2), (3), (4), (5)) WAIT 1 SECOND FOR CHANGE",
        "54000",
        "1 MiB");
    for (Object amount : Arrays.asList(null, -1, "soon", "NaN")) {
      assertThatThrownBy(() -> reader.query("SELECT 1 WAIT ? SECONDS", amount))
          .hasFieldOrPropertyWithValue("SQLState", "22023");
    }
    for (boolean readOnly : List.of(false, true)) {
      reader.connection().setReadOnly(readOnly);
      reader.connection().setAutoCommit(false);
      reader.assertRefused(ANY_JOB, "25001", "autocommit");
      reader.connection().rollback();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT n FROM shown                          | INSERT INTO other VALUES (7)
          SELECT id FROM job FETCH FIRST 1 ROW ONLY    | INSERT INTO other VALUES (7)
          SELECT id FROM job                           | BEGIN & INSERT INTO job (id) VALUES (7) & COMMIT
          SELECT body FROM notes WHERE notes MATCH '7' | INSERT INTO notes VALUES ('7')
          SELECT n FROM shown                          | DROP VIEW shown; CREATE VIEW shown(n) AS SELECT 7
          """)
  void indirectWriteWakesTheQuery(String query, String writes) throws Exception {
    writer.run(
        "CREATE VIEW shown AS SELECT n FROM other",
        "CREATE VIRTUAL TABLE notes USING fts5(body)",
        "CREATE TRIGGER copy AFTER INSERT ON other BEGIN INSERT INTO job (id) VALUES (new.n); END");
    Future<String> found = parked(() -> reader.query(query + " WAIT 1 HOUR"));

    writer.run(writes.split(" & "));

    assertThat(result(found)).isEqualTo("7");
  }

  @Test
  void knownWriteWakesOnlyTheQueriesOfItsTables() throws Exception {
    writer.run(
        "CREATE TABLE audit (n)",
        "CREATE TRIGGER copy AFTER INSERT ON other BEGIN INSERT INTO audit VALUES (1); END");
    String insert = "INSERT INTO other VALUES (1)";
    Future<String> job = parked(() -> reader.query(ANY_JOB));

    // The node needs a moment to learn which tables the INSERT writes.
    await()
        .atMost(PATIENCE)
        .until(() -> {
          long before = status(cluster, "waits.reruns");
          for (int i = 0; i < 20; i++) {
            writer.run(insert);
          }
          return status(cluster, "waits.reruns") == before;
        });
    writer.run("DELETE FROM audit", "INSERT INTO job VALUES (1, 'new')");
    assertThat(result(job)).isEqualTo("1");

    Future<String> audit = parked(() -> reader.query("SELECT n FROM audit WAIT 1 HOUR"));
    writer.run(insert);
    assertThat(result(audit)).isEqualTo("1");
  }

  /** Makes the query slower until a write has provably arrived during its first run. */
  @Test
  void writeBetweenRunAndParkingWakesTheQuery() throws Exception {
    long steps = 500_000;
    while (!writeArrivesDuringFirstRun(steps)) {
      steps += 500_000;
    }
  }

  private boolean writeArrivesDuringFirstRun(long steps) throws Exception {
    String slowWithoutJob =
        """
        WITH RECURSIVE n(i) AS (SELECT count(*) FROM job WHERE id = ?1
                                UNION ALL SELECT i - 1 FROM n WHERE i > -?1)
        SELECT i FROM n WHERE i = 1 LIMIT 1 WAIT 1 HOUR
        """;
    long reruns = status(cluster, "waits.reruns");
    Future<String> found = threads.submit(() -> reader.query(slowWithoutJob, steps));
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> status(cluster, "readers.inUse") + status(cluster, "waits.parked") > 0);

    // The node triggers the watches of the first write before it acknowledges the second.
    writer.run("INSERT INTO job (id) VALUES (" + steps + ")", "INSERT INTO other VALUES (1)");
    boolean beforeParking = status(cluster, "waits.reruns") == reruns;

    assertThat(result(found)).isEqualTo("1");
    boolean afterSnapshot = status(cluster, "waits.reruns") > reruns;
    return afterSnapshot && beforeParking;
  }

  @Test
  void parkedQueriesHoldNoWorkerAndNoReader() throws Exception {
    List<Future<String>> results = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      results.add(
          threads.submit(() -> {
            try (SqlSession session = connect(cluster, "")) {
              return session.query(ANY_JOB);
            }
          }));
    }
    awaitParked(cluster, 20);
    await()
        .atMost(PATIENCE)
        .until(() -> status(cluster, "readers.inUse") + status(cluster, "workers.active") == 0);

    writer.run("INSERT INTO job VALUES (1, 'new')");

    for (Future<String> each : results) {
      assertThat(result(each)).isEqualTo("1");
    }
  }

  @Test
  void cancelAndTimeoutEndTheWaitAndLeaveTheConnectionUsable() throws Exception {
    try (Statement statement = reader.connection().createStatement()) {
      Future<?> query = parked(() -> statement.execute(ANY_JOB));
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> {
            statement.cancel();
            return query.isDone();
          });
      assertFails(query, "57014");

      statement.setQueryTimeout(1);
      assertThatThrownBy(() -> statement.execute(ANY_JOB)).isInstanceOf(SQLTimeoutException.class);
    }
    assertThat(reader.query("SELECT 1")).isEqualTo("1");
  }

  @Test
  void closedConnectionEndsTheWait() throws Exception {
    Future<?> query = parked(() -> reader.query(ANY_JOB));
    reader.connection().abort(Runnable::run);
    assertFails(query, "08006");
  }

  @Test
  void droppedTableEndsTheWait() throws Exception {
    Future<?> query = parked(() -> reader.query(ANY_JOB));
    writer.run("DROP TABLE job");
    assertFails(query, "42P01");
  }

  @Test
  void standardModeWaitsAndRevokedRightEndsTheWait(@TempDir Path own) throws Exception {
    try (LocalCluster secured = LocalCluster.start(own, 1);
        SqlSession admin = connect(secured, "&user=sa&password=x")) {
      admin.run(
          "CREATE TABLE sale (price DECIMAL(10, 2))",
          "CREATE USER sa SUPERUSER PASSWORD 'x'",
          "CREATE USER ann PASSWORD 'y'",
          "GRANT SELECT ON sale TO ann");
      try (SqlSession ann = connect(secured, "&user=ann&password=y")) {
        String sql = "SELECT price * 3, price::int FROM sale WHERE price > ? WAIT ? MINUTES";
        Future<String> cheap = threads.submit(() -> ann.query(sql, "0.05", 60));
        awaitParked(secured, 1);
        admin.run("INSERT INTO sale VALUES (0.1)");
        assertThat(result(cheap)).matches("0\\.30? 0");

        Future<String> dear = threads.submit(() -> ann.query(sql, 100, 60));
        awaitParked(secured, 1);
        admin.run("REVOKE SELECT ON sale FROM ann");
        assertFails(dear, "42501");
      }
    }
  }

  @Test
  void timeoutOfTheNodeDoesNotCountTheWait(@TempDir Path own) throws Exception {
    NodeLimits limits =
        NodeLimits.DEFAULT.withWork(new WorkLimits(500, 1 << 20, 8 << 20, 0, 0, false));
    try (LocalCluster strict = LocalCluster.start(own, 1, config -> config.withLimits(limits));
        SqlSession session = connect(strict, "")) {
      // On a busy machine a single run can exceed the timeout too.
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> session.query("SELECT 1 WHERE 0 WAIT 1 SECOND").isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "DBCP2_SHARED", "C3P0"})
  void liveQueryDeliversOnlyChangedResultsThroughAPool(TestedPool kind) throws Exception {
    String sql = "SELECT id FROM job WHERE state = ?; -- the open ones";
    try (TestedPool.Pool pool =
            kind.open(cluster.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m");
        Connection connection = pool.source().getConnection()) {
      LiveQuery open = LiveQuery.open(connection, sql, "new");
      assertThat(open.next(PATIENCE).next()).isFalse();
      assertThat(open.next(Duration.ofMillis(10))).isNull();

      Future<ResultSet> changed = parked(() -> open.next(PATIENCE));
      writer.run("INSERT INTO job VALUES (1, 'done')", "INSERT INTO job VALUES (2, 'new')");
      assertThat(result(changed).next()).isTrue();
      assertThat(result(changed).getInt("id")).isEqualTo(2);

      awaitParked(cluster, 0);
      Future<?> unchanged = parked(() -> open.next(Duration.ofDays(1)));
      open.close();
      assertFails(unchanged, "57014");
      assertThat(new SqlSession(connection).query("SELECT 1")).isEqualTo("1");
    }
  }

  @Test
  void liveQueryResumesFromTheFingerprintOfSeveralBatches() throws Exception {
    writer.run("INSERT INTO job (id) VALUES (1), (2), (3)");
    String sql = "SELECT id, state, zeroblob(300000) FROM job";
    try (LiveQuery first = LiveQuery.open(writer.connection(), sql);
        LiveQuery second = LiveQuery.open(reader.connection(), sql)) {
      assertThat(first.next(Duration.ZERO)).isNotNull();
      second.resumeFrom(first.fingerprint());
      assertThat(second.next(Duration.ZERO)).isNull();

      writer.run("UPDATE job SET state = 'done' WHERE id = 3");

      RawResult rows = second.nextRaw(PATIENCE);
      for (int row = 0; row < 3; row++) {
        assertThat(rows.next()).isTrue();
      }
      assertThat(rows.row()).startsWith(3L, "done");
      assertThatThrownBy(() -> second.resumeFrom("0"))
          .hasFieldOrPropertyWithValue("SQLState", "22023");
    }
  }
}
