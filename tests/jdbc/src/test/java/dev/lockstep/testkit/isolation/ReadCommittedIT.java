package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_READ_UNCOMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.PausedClients;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.PooledConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How READ COMMITTED is chosen, where its certified part begins, and who waits for whom. */
final class ReadCommittedIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String READ_COMMITTED = Sql.CERTIFIED;
  private static final String SERIALIZABLE = "&isolation=serializable";
  private static final String READ = "SELECT n FROM item WHERE id = 1";
  private static final String RAISE = "UPDATE item SET n = n + 1 WHERE id = 1";
  private static final String LOG = "INSERT INTO log (n) VALUES (1)";

  /** Longer than any pause that a revocable lock outlasts. */
  private static final long PAUSE_MILLIS = 1_300;

  @TempDir static Path data;
  private static LocalCluster cluster;

  /** A serializable connection in autocommit mode, whose writes never wait. */
  private static Connection other;

  private final List<Connection> opened = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 3);
    other = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + SERIALIZABLE);
    run(
        other,
        """
        CREATE TABLE item (id INTEGER PRIMARY KEY, n INTEGER, kind INTEGER, name TEXT UNIQUE);
        CREATE INDEX item_kind ON item (kind);
        CREATE TABLE log (id BIGSERIAL PRIMARY KEY, n INTEGER);
        CREATE SEQUENCE numbers;
        CREATE FUNCTION noted() RETURNS integer LANGUAGE plpgsql
          AS $$ BEGIN INSERT INTO log (n) VALUES (7); RETURN 1; END $$;
        CREATE FUNCTION shared() RETURNS integer LANGUAGE plpgsql
          AS $$ BEGIN PERFORM 1 FROM item WHERE id = 2 FOR SHARE; RETURN 1; END $$;
        CREATE FUNCTION shared_sql() RETURNS integer LANGUAGE sql
          AS $$ SELECT n FROM item WHERE id = 2 FOR SHARE $$;
        CREATE FUNCTION stamp() RETURNS timestamptz LANGUAGE plpgsql
          AS $$ BEGIN FOR i IN 1..2 LOOP PERFORM 1; END LOOP; RETURN now(); END $$
        """);
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      other.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    run(
        other,
        """
        DELETE FROM item; DELETE FROM log;
        INSERT INTO item VALUES (1, 10, 1, 'a'), (2, 20, 2, 'b'), (3, 30, 3, 'c'), (4, 40, 4, 'd')
        """);
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
    threads.shutdownNow();
  }

  private Connection connect(String properties) throws SQLException {
    opened.add(DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + properties));
    return opened.get(opened.size() - 1);
  }

  private Connection begin(String properties) throws SQLException {
    Connection connection = connect(properties);
    connection.setAutoCommit(false);
    return connection;
  }

  /** Whether the open transaction commits a write although a row that it has read has changed. */
  private static boolean outlivesAChange(Connection connection) throws SQLException {
    return outlivesAChange(connection, other);
  }

  private static boolean outlivesAChange(Connection connection, Connection writer)
      throws SQLException {
    run(connection, READ);
    run(writer, RAISE);
    String end = connection.getAutoCommit() ? "COMMIT" : "commit";
    String written = outcome(connection, LOG);
    if (written.equals("40001")) {
      outcome(connection, connection.getAutoCommit() ? "ROLLBACK" : "rollback");
      return false;
    }
    assertThat(written).isEqualTo("1");
    String ended = outcome(connection, end);
    assertThat(ended).isIn("ok", "0", "40001");
    return !ended.equals("40001");
  }

  // ---- choosing the level

  @Test
  void sqlitesKindIgnoresEveryRequestForTheLevelWithoutTheProperty(@TempDir Path directory)
      throws Exception {
    try (LocalCluster sqlite = LocalCluster.startInSqliteMode(directory, 1);
        Connection connection = DriverManager.getConnection(sqlite.jdbcUrl() + Sql.OPTIONS);
        Connection asking =
            DriverManager.getConnection(
                sqlite.jdbcUrl() + Sql.OPTIONS + "&isolation=readCommitted");
        Connection writer = DriverManager.getConnection(sqlite.jdbcUrl() + Sql.OPTIONS)) {
      run(
          writer,
          "CREATE TABLE item (id, n); CREATE TABLE log (n); INSERT INTO item VALUES (1, 0)");
      connection.setAutoCommit(false);
      asking.setAutoCommit(false);
      connection.setTransactionIsolation(TRANSACTION_READ_COMMITTED);

      assertThat(connection.getTransactionIsolation()).isEqualTo(TRANSACTION_SERIALIZABLE);
      assertThat(outlivesAChange(connection, writer)).isFalse();
      assertThat(outlivesAChange(asking, writer)).isTrue();
    }
  }

  @Test
  void jdbcChangesTheLevelAndAPoolResetsIt() throws SQLException {
    LockstepDataSource source = new LockstepDataSource(cluster.jdbcUrl() + Sql.OPTIONS);
    PooledConnection pooled = source.getPooledConnection();
    try {
      try (Connection connection = pooled.getConnection()) {
        connection.setAutoCommit(false);
        assertThat(outlivesAChange(connection)).isTrue();
        connection.setTransactionIsolation(TRANSACTION_READ_UNCOMMITTED);
        assertThat(connection.getTransactionIsolation()).isEqualTo(TRANSACTION_READ_COMMITTED);
        connection.setTransactionIsolation(TRANSACTION_REPEATABLE_READ);
        assertThat(connection.getTransactionIsolation()).isEqualTo(TRANSACTION_SERIALIZABLE);
        assertThat(connection.getMetaData().getDefaultTransactionIsolation())
            .isEqualTo(TRANSACTION_READ_COMMITTED);
        assertThat(outlivesAChange(connection)).isFalse();
      }
      assertThat(pooled.getConnection().getTransactionIsolation())
          .isEqualTo(TRANSACTION_READ_COMMITTED);
    } finally {
      pooled.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SET TRANSACTION ISOLATION LEVEL READ COMMITTED, false",
    "SET LOCAL transaction_isolation = 'read committed', false",
    "BEGIN ISOLATION LEVEL READ COMMITTED, false",
    "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED;, true",
    "SET default_transaction_isolation TO 'read committed', true"
  })
  void sqlChangesTheLevel(String sql, boolean lasts) throws SQLException {
    Connection connection = begin(SERIALIZABLE);
    run(connection, sql);

    assertThat(run(connection, "SHOW transaction_isolation")).isEqualTo("read committed");
    assertThat(outlivesAChange(connection)).isTrue();
    assertThat(run(connection, "SHOW TRANSACTION ISOLATION LEVEL"))
        .isEqualTo(lasts ? "read committed" : "serializable");
    assertThat(outlivesAChange(connection)).isEqualTo(lasts);
  }

  @Test
  void startTransactionNamesTheLevelOfOneTransaction() throws SQLException {
    Connection connection = connect(READ_COMMITTED);
    run(connection, "START TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ WRITE");
    assertThat(outlivesAChange(connection)).isFalse();

    run(connection, "BEGIN");
    assertThat(outlivesAChange(connection)).isTrue();
  }

  @Test
  void levelThatCannotTakeEffectIsRefused() throws SQLException {
    String set = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE";
    Connection connection = begin(READ_COMMITTED);

    assertThat(outcome(connection, set + "; " + READ)).isEqualTo("0AL01");
    assertThat(
            outcome(connection, "SELECT set_config('transaction_isolation', 'serializable', true)"))
        .isEqualTo("0AL01");
    run(connection, READ);
    assertThat(outcome(connection, set)).isEqualTo("25001");
    assertThatThrownBy(() -> connection.setTransactionIsolation(TRANSACTION_SERIALIZABLE))
        .hasFieldOrPropertyWithValue("SQLState", "25001");
  }

  // ---- where the certified part begins

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT count(*) FROM item                          | true
          SELECT 1; SELECT 2                                 | true
          SELECT stamp()                                     | true
          SELECT nextval('numbers')                          | true
          SELECT count(*) FROM lockstep.nodes, item          | true
          SAVEPOINT s                                        | true
          SET LOCAL statement_timeout = 0                    | true
          SELECT n FROM item WHERE id = 2 FOR UPDATE         | false
          SELECT n FROM item WHERE id = 2 FOR SHARE          | false
          LOCK TABLE item                                    | false
          PRAGMA defer_foreign_keys = ON                     | false
          SELECT 1; SELECT n FROM item FOR KEY SHARE         | false
          DO $$ BEGIN LOCK TABLE item; END $$                | false
          SELECT noted()                                     | false
          SELECT shared()                                    | false
          SELECT shared_sql()                                | false
          UPDATE item SET n = 0 WHERE id = 99                | false
          """)
  void queriesAreCertifiedFromTheFirstWriteOrLock(String first, boolean staysEarly)
      throws SQLException {
    Connection connection = begin(READ_COMMITTED);
    run(connection, first);

    assertThat(outlivesAChange(connection)).isEqualTo(staysEarly);
  }

  @Test
  void queryThatWritesIsRolledBack() throws SQLException {
    Connection connection = begin(READ_COMMITTED);
    run(connection, "SELECT noted()");
    connection.rollback();

    assertThat(run(other, "SELECT count(*) FROM log")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&readOnly=true", "&readOnly=true&targetServerType=preferFollower"})
  void eachEarlyReadSeesTheLatestCommitAndTheSameTime(String properties) throws SQLException {
    Connection connection = begin(READ_COMMITTED + properties);
    String began = run(connection, "SELECT now()");
    run(other, RAISE);
    await().until(() -> !run(other, "SELECT now()").equals(began));

    assertThat(run(connection, READ)).isEqualTo("11");
    assertThat(run(connection, "SELECT now()")).isEqualTo(began);
    assertThat(run(connection, "SELECT stamp()")).isEqualTo(began);
    assertThat(run(other, "SELECT now(); SELECT 1")).isNotEqualTo(began);
    assertThat(run(other, "SELECT count(*) FROM lockstep.transactions")).isEqualTo("0");
    connection.setSavepoint();
    assertThat(run(connection, "SELECT now()")).isEqualTo(began);
    assertThat(outcome(connection, LOG + " RETURNING now()"))
        .isEqualTo(properties.isEmpty() ? began : "25006");
  }

  @Test
  void failedEarlyReadLeavesTheTransactionOpen() throws SQLException {
    Connection connection = begin(READ_COMMITTED);

    assertThat(outcome(connection, "SELECT * FROM missing")).isEqualTo("42P01");
    assertThat(outcome(connection, "SELECT 1 / (n - n) FROM item")).isEqualTo("22012");
    assertThat(outlivesAChange(connection)).isTrue();
  }

  @Test
  void savepointsNumbersAndOpenResultsCarryOver() throws SQLException {
    Connection connection = begin(READ_COMMITTED);
    String number = run(connection, "SELECT nextval('numbers')");
    Savepoint savepoint = connection.setSavepoint();
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1);
      ResultSet rows = statement.executeQuery("SELECT id FROM item ORDER BY id");
      run(connection, "DELETE FROM item");
      int count = 0;
      while (rows.next()) {
        count++;
      }
      assertThat(count).isEqualTo(4);
    }
    assertThat(run(connection, "SELECT count(*) FROM item")).isEqualTo("0");
    connection.rollback(savepoint);
    assertThat(run(connection, "SELECT currval('numbers')")).isEqualTo(number);
    connection.commit();

    assertThat(run(other, "SELECT count(*) FROM item")).isEqualTo("4");
  }

  @ParameterizedTest
  @CsvSource({"transactionIdleTimeout, 25P03", "transactionTimeout, 25P04"})
  void timeLimitsCountFromTheFirstEarlyRead(String limit, String state) throws Exception {
    Connection connection = begin(READ_COMMITTED + "&" + limit + "=20ms");
    run(connection, READ);
    Thread.sleep(40);

    assertThat(outcome(connection, LOG)).isEqualTo(state);
    assertThat(outcome(connection, LOG)).isEqualTo("25P02");
  }

  @Test
  void earlyReadsAndTheirFetchesAreNoIdleTime() throws Exception {
    String idle = "SELECT idle_millis FROM lockstep.transactions";
    Connection connection = begin(READ_COMMITTED);
    connection.setSavepoint();
    Statement statement = connection.createStatement();
    statement.setFetchSize(1);
    ResultSet rows = statement.executeQuery("SELECT id FROM item");
    Thread.sleep(200);

    long before = System.nanoTime();
    assertThat(rows.next()).isTrue();
    assertThat(rows.next()).isTrue();
    assertThat(Long.parseLong(run(other, idle)))
        .isLessThanOrEqualTo(Duration.ofNanos(System.nanoTime() - before).toMillis());

    String endless =
        "WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n FROM r) SELECT count(*) FROM r";
    String running = "SELECT count(*) FROM lockstep.connections WHERE text LIKE 'WITH%'";
    Future<Boolean> query = threads.submit(() -> statement.execute(endless));
    try {
      await().atMost(PATIENCE).until(() -> run(other, running).equals("1"));
      await().atMost(PATIENCE).until(() -> run(other, idle).equals("0"));
    } finally {
      statement.cancel();
    }
    assertThatThrownBy(query::get).cause().hasFieldOrPropertyWithValue("SQLState", "57014");
  }

  @Test
  void transactionThatMayWriteLeavesADeposedLeader() throws Exception {
    Connection connection = begin(READ_COMMITTED + "&readConsistency=local");
    assertThat(run(connection, READ)).isEqualTo("10");

    String leader = cluster.awaitLeader(PATIENCE);
    cluster.partition(leader);
    try {
      run(other, RAISE);
      await().atMost(PATIENCE).until(() -> run(connection, READ).equals("11"));
    } finally {
      cluster.heal(leader);
    }
  }

  @Test
  void transactionsUnderANamedLockAreCertifiedFromTheStart() throws SQLException {
    Connection connection = connect(READ_COMMITTED);
    run(connection, "SELECT lockstep_lock('job', 0)");
    run(connection, "SELECT lockstep_unlock('another')");
    run(connection, "SELECT lockstep_unlock('another'), 1");
    run(connection, "BEGIN");
    assertThat(outlivesAChange(connection)).isFalse();

    run(connection, "SELECT lockstep_unlock('job')");
    run(connection, "BEGIN");
    assertThat(outlivesAChange(connection)).isTrue();
  }

  // ---- waits

  private Future<String> later(Connection connection, String sql) {
    return threads.submit(() -> outcome(connection, sql));
  }

  private static void awaitWaiters(int count) {
    String leader = cluster.awaitLeader(PATIENCE);
    await()
        .atMost(PATIENCE)
        .until(
            () -> cluster.status(leader).values().get("transactions.waiting"),
            String.valueOf(count)::equals);
  }

  @Test
  void writersWaitForWrittenRowsThroughAPause() throws Exception {
    Connection holder = begin(READ_COMMITTED);
    run(holder, RAISE);
    run(holder, READ);
    run(holder, "SELECT n FROM item WHERE id = 2 FOR UPDATE");
    run(holder, "UPDATE item SET n = 31 WHERE id = 3 RETURNING n");
    run(holder, "INSERT INTO item VALUES (5, 50, 5, 'e')");
    run(holder, LOG);
    Connection second = begin(READ_COMMITTED);
    List<Future<String>> waiters =
        List.of(
            later(second, RAISE + " RETURNING n"),
            later(connect(READ_COMMITTED), "UPDATE item SET n = n + 1 WHERE id = 2 RETURNING n"),
            later(connect(READ_COMMITTED), "UPDATE item SET n = n + 1 WHERE kind = 3 RETURNING n"),
            later(begin(READ_COMMITTED), "INSERT INTO item VALUES (6, 60, 6, 'e')"));
    awaitWaiters(4);
    Thread.sleep(PAUSE_MILLIS);

    assertThat(run(connect(READ_COMMITTED), "UPDATE item SET n = 0 WHERE id = 4")).isEqualTo("1");
    assertThat(run(connect(READ_COMMITTED), LOG)).isEqualTo("1");
    Connection inserting = begin(READ_COMMITTED);
    run(inserting, LOG);
    run(inserting, "INSERT INTO item VALUES (7, 70, 5, 'g')");
    inserting.commit();
    assertThat(waiters).noneMatch(Future::isDone);
    holder.commit();
    List<String> outcomes = new ArrayList<>();
    for (Future<String> waiter : waiters) {
      outcomes.add(waiter.get());
    }
    assertThat(outcomes).containsExactly("12", "21", "32", "23505");
    second.commit();
  }

  @Test
  void deadlockOfWritesThatCommuteAbortsNobody() throws Exception {
    String raiseSecond = "UPDATE item SET n = n + 1 WHERE id = 2";
    Connection first = begin(READ_COMMITTED);
    Connection second = begin(READ_COMMITTED);
    run(first, RAISE);
    run(second, raiseSecond);

    Future<String> one = threads.submit(() -> run(first, raiseSecond) + outcome(first, "commit"));
    Future<String> two = threads.submit(() -> run(second, RAISE) + outcome(second, "commit"));

    assertThat(List.of(one.get(), two.get())).containsOnly("1ok");
    assertThat(run(other, "SELECT n FROM item WHERE id < 3 ORDER BY id")).isEqualTo("12 22");
  }

  @Test
  void systemTableShowsTheLevel() throws SQLException {
    run(begin(READ_COMMITTED), RAISE);
    run(begin(SERIALIZABLE), LOG);

    assertThat(run(other, "SELECT isolation FROM lockstep.transactions WHERE writes ORDER BY 1"))
        .isEqualTo("read committed serializable");
  }

  @Test
  void serializableWritersDoNotWaitThroughAPause() throws Exception {
    Connection holder = begin(READ_COMMITTED);
    run(holder, RAISE + " RETURNING n");
    Future<String> waiter = later(begin(READ_COMMITTED), RAISE);
    awaitWaiters(1);

    Connection serializable = begin(SERIALIZABLE);
    run(serializable, RAISE);
    serializable.commit();

    assertThat(outcome(holder, "commit")).isEqualTo("40001");
    assertThat(waiter.get()).isEqualTo("1");
  }

  @Test
  void waitingAutocommitWriteThatTimesOutIsNotApplied() throws Exception {
    Connection holder = begin(READ_COMMITTED);
    run(holder, RAISE);
    try (Statement statement = connect(READ_COMMITTED).createStatement()) {
      statement.setQueryTimeout(1);
      assertThatThrownBy(() -> statement.execute(RAISE))
          .hasFieldOrPropertyWithValue("SQLState", "57014");
    }
    awaitWaiters(0);
    holder.commit();

    assertThat(run(other, READ)).isEqualTo("11");
  }

  // ---- failover

  @Test
  void killedLeaderCostsNothingButWhatItsLocksHadProtected() throws Exception {
    String children = "SELECT count(*) FROM log WHERE n = 2";
    String child = "INSERT INTO log (n) VALUES (2)";
    Connection early = begin(READ_COMMITTED);
    String began = run(early, "SELECT now()");
    run(early, READ);
    Connection written = begin(READ_COMMITTED);
    Statement dates = written.createStatement();
    dates.setFetchSize(1);
    ResultSet dated = dates.executeQuery("SELECT now() FROM item");
    run(written, "UPDATE item SET n = n + 1 WHERE id = 4");
    Connection invoice = begin(READ_COMMITTED);
    run(invoice, RAISE);
    assertThat(run(invoice, READ)).isEqualTo("11");
    Connection parent = begin(READ_COMMITTED);
    run(parent, "UPDATE item SET n = n WHERE id = 2");
    assertThat(run(parent, children)).isEqualTo("0");
    Connection reader = begin(READ_COMMITTED + "&defaultRowFetchSize=1");
    ResultSet rows = reader.createStatement().executeQuery("SELECT n FROM item ORDER BY id");

    String leader = cluster.awaitLeader(PATIENCE);
    try {
      PausedClients.during(
          List.of(invoice, parent),
          () -> {
            cluster.kill(leader);
            Connection rival = begin(READ_COMMITTED);
            run(rival, RAISE);
            assertThat(run(rival, READ)).isEqualTo("11");
            run(rival, "UPDATE item SET n = n WHERE id = 2");
            assertThat(run(rival, children)).isEqualTo("0");
            run(rival, child);
            rival.commit();
          });

      assertThat(outcome(invoice, "commit")).isEqualTo("40001");
      assertThat(outcome(parent, child)).isEqualTo("40001");
      String stamp = run(written, "SELECT now()");
      for (int i = 0; i < 4; i++) {
        assertThat(dated.next()).isTrue();
        assertThat(dated.getString(1)).isEqualTo(stamp);
      }
      assertThat(outcome(written, "commit")).isEqualTo("ok");
      assertThat(run(early, LOG + " RETURNING now()")).isEqualTo(began);
      assertThat(outcome(early, "commit")).isEqualTo("ok");
      assertThat(rows.next()).isTrue();
      assertThatThrownBy(rows::next).hasFieldOrPropertyWithValue("SQLState", "40001");
      assertThat(outcome(reader, READ)).isEqualTo("25P02");
      assertThat(run(other, "SELECT n FROM item ORDER BY id")).isEqualTo("11 20 30 41");
    } finally {
      cluster.start(leader);
    }
  }
}
