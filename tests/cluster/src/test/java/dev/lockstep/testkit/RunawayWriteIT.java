package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes that would keep every node busy for hours if the log had them. Only their author notices.
 */
@Tag("slow")
final class RunawayWriteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final String ENDLESS =
      "(SELECT max(x) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i) SELECT"
          + " x FROM i))";

  /** Runs fewer than a million operations, but every tenth of them parses a JSON document. */
  private static final String FEW_SLOW_OPERATIONS =
      "UPDATE doc SET n = (SELECT count(*) FROM doc d WHERE json_extract(d.body, '$[0]') = doc.id)";

  @TempDir private static Path directory;
  private static LocalCluster cluster;
  private static SteadyWriters writers;
  private Connection connection;
  private Statement statement;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    cluster.awaitLeader(PATIENCE);
    writers = SteadyWriters.start(cluster.jdbcUrl(), 1);
    execute("CREATE TABLE doc(id INTEGER PRIMARY KEY, n INT, body TEXT)");
    execute(
        "INSERT INTO doc WITH i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i LIMIT 300) SELECT x,"
            + " 0, '[' || x || replace(hex(zeroblob(10000)), '0', ',1') || ']' FROM i");
  }

  @AfterAll
  static void stop() throws Exception {
    try (LocalCluster nodes = cluster;
        SteadyWriters others = writers) {
      others.endAndCheck();
    }
  }

  @BeforeEach
  void connect() throws SQLException {
    connection = DriverManager.getConnection(cluster.jdbcUrl());
    statement = connection.createStatement();
  }

  @AfterEach
  void othersGoOn() throws SQLException {
    connection.close();
    long before = writers.written();
    await().atMost(PATIENCE).until(() -> writers.written() > before + 10);
  }

  private static void execute(String sql) throws SQLException {
    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl());
        Statement once = other.createStatement()) {
      once.execute(sql);
    }
  }

  private static String ofLeader(String key) throws Exception {
    return cluster.status(cluster.awaitLeader(PATIENCE)).values().get(key);
  }

  private long queryLong(String sql) throws SQLException {
    try (ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }

  private static void assertFails(String sqlState, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
  }

  @Test
  void writeWithFewButSlowOperationsObeysItsTimeout() throws Exception {
    statement.setQueryTimeout(1);

    assertFails("57014", () -> statement.execute(FEW_SLOW_OPERATIONS));

    statement.setQueryTimeout(0);
    assertThat(queryLong("SELECT sum(n) FROM doc")).isZero();
  }

  @Test
  void writeWithFewButSlowOperationsCanBeCancelled() throws Exception {
    FutureTask<Boolean> write = new FutureTask<>(() -> statement.execute(FEW_SLOW_OPERATIONS));
    new Thread(write).start();
    await().atMost(PATIENCE).until(() -> !"0".equals(ofLeader("transactions")));

    statement.cancel();

    assertThatThrownBy(write::get)
        .cause()
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
    assertThat(queryLong("SELECT sum(n) FROM doc")).isZero();
  }

  @Test
  void longWriteThatFailsOnTheLeaderDoesNotReachTheLog() throws Exception {
    statement.execute("CREATE TABLE positive(n INT CHECK (n > 0))");
    statement.execute("INSERT INTO positive VALUES (1)");

    assertFails(
        "23514",
        () ->
            statement.execute(
                "INSERT INTO positive WITH i(x) AS (SELECT 200000 UNION ALL SELECT x - 1 FROM i)"
                    + " SELECT x FROM i"));

    assertThat(Long.parseLong(ofLeader("writes.failedInTrial"))).isEqualTo(1);
    assertThat(queryLong("SELECT count(*) FROM positive")).isEqualTo(1);
    assertThat(statement.executeUpdate("INSERT INTO positive VALUES (2)")).isEqualTo(1);
  }

  @Test
  void endlessTriggerStopsOnlyTheWritesThatFireIt() throws Exception {
    statement.execute("CREATE TABLE event(n INT)");
    statement.setQueryTimeout(2);
    FutureTask<Void> inserts =
        new FutureTask<>(() -> {
          while (true) {
            statement.execute("INSERT INTO event VALUES (1)");
          }
        });
    new Thread(inserts).start();

    execute("CREATE TRIGGER endless AFTER INSERT ON event BEGIN SELECT " + ENDLESS + "; END");

    assertThatThrownBy(inserts::get)
        .cause()
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
  }

  @Test
  void endlessTriggerOfASequenceStopsOnlyThoseWhoTakeItsNumbers() throws Exception {
    statement.execute("CREATE SEQUENCE serial");
    statement.execute("CREATE TABLE ticket(n INT)");
    statement.execute(
        "CREATE TRIGGER slow AFTER UPDATE ON serial BEGIN SELECT " + ENDLESS + "; END");
    statement.setQueryTimeout(1);
    String insert = "INSERT INTO ticket VALUES (nextval('serial'))";

    assertFails("57014", () -> statement.execute(insert));
    assertFails("57014", () -> statement.execute("SELECT nextval('serial')"));
    connection.setAutoCommit(false);
    assertFails("0AL01", () -> statement.execute(insert));
    connection.rollback();
    assertFails("0AL01", () -> statement.execute("SELECT nextval('serial')"));
  }

  @Test
  void sequenceWhoseTriggerScansATableGivesItsNumbersInAutocommitMode() throws Exception {
    statement.execute("CREATE SEQUENCE counted");
    statement.execute(
        "CREATE TRIGGER scan AFTER UPDATE ON counted BEGIN SELECT sum(n) FROM doc; END");

    connection.setAutoCommit(false);
    assertFails("0AL01", () -> statement.execute("SELECT nextval('counted')"));
    connection.rollback();
    connection.setAutoCommit(true);
    assertThat(queryLong("SELECT nextval('counted')")).isEqualTo(1);
  }

  @Test
  void rebuildOfAFullTextTableObeysItsTimeout() throws Exception {
    statement.execute("CREATE VIEW source AS SELECT 1 AS id, " + ENDLESS + " AS body");
    statement.execute(
        "CREATE VIRTUAL TABLE note USING fts5(body, content=source, content_rowid=id)");
    statement.setQueryTimeout(1);

    assertFails("57014", () -> statement.execute("INSERT INTO note(note) VALUES ('rebuild')"));
  }

  @Test
  void writeHasTheRandomNumbersOfItsTrial() throws Exception {
    statement.execute("CREATE TABLE drawn(n INT)");
    statement.setQueryTimeout(1);
    for (int i = 0; i < 12; i++) {
      try {
        // The recursion never ends if the random start value is 3.
        statement.execute(
            "INSERT INTO drawn WITH i(x) AS (SELECT random() & 3 UNION ALL SELECT x + 1 FROM i"
                + " WHERE x <> 2) SELECT max(x) FROM i");
      } catch (SQLException e) {
        assertThat(e.getSQLState()).isEqualTo("57014");
      }
    }
  }

  @Test
  void commitWhoseStepHasBecomeEndlessIsLost() throws Exception {
    statement.execute("CREATE TABLE edge(a INT, b INT); INSERT INTO edge VALUES (1, 2), (2, 3)");
    connection.setAutoCommit(false);
    statement.execute(
        "INSERT INTO edge SELECT 0, 0 WHERE 0 < (WITH RECURSIVE w(x) AS (SELECT 1 UNION ALL SELECT"
            + " b FROM edge, w WHERE a = x) SELECT count(*) FROM w)");
    execute("INSERT INTO edge VALUES (3, 1)");

    assertFails("40001", connection::commit);
  }

  @Test
  void namedLockIsNotTakenByAnEndlessStatement() throws Exception {
    assertFails("54001", () -> statement.execute("SELECT lockstep_lock('job', 0), " + ENDLESS));
    assertFails(
        "54001", () -> statement.execute("SELECT iif(lockstep_unlock('job'), 1, " + ENDLESS + ")"));

    assertThat(queryLong("SELECT lockstep_lock('job', 0) FROM doc WHERE n = 0 LIMIT 1"))
        .isEqualTo(1);
  }
}
