package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.PooledConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What transactions, pools and failovers do to settings and advisory locks. */
@Tag("slow")
final class SessionIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String SERIALIZABLE = "&isolation=serializable";
  private static final String WHO = "SELECT current_setting('app.user', true)";
  private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtext('seat'))";
  private static final String MIDNIGHT =
      "SELECT extract(hour FROM TIMESTAMPTZ '2027-01-01 00:00Z')::int";
  private static final String CHECK = "SELECT count(*) FROM booking";
  private static final String BOOK = "INSERT INTO booking (seat) VALUES (1)";

  @TempDir static Path data;
  private static LocalCluster cluster;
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
        CREATE TABLE booking (seat INTEGER, who TEXT DEFAULT current_setting('app.user', true));
        CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER);
        INSERT INTO counter VALUES (1, 0)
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
  void empty() throws SQLException {
    run(other, "DELETE FROM booking");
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

  private static boolean isFree(String key) throws SQLException {
    return run(other, "SELECT pg_try_advisory_xact_lock(" + key + ")::text").equals("true");
  }

  // ---- settings

  @ParameterizedTest
  @ValueSource(strings = {"RESET ALL", "DISCARD ALL", "RESET timezone; RESET app.user"})
  void resetReturnsToTheOptionsOfTheUrl(String reset) throws SQLException {
    Connection connection =
        connect(
            "&options=-c+TimeZone=Asia/Tokyo+-c+app.user=ann"
                + "+-c+default_transaction_read_only=on");
    run(connection, "SET TIME ZONE 2");
    run(connection, "SET app.user = 'bob'");
    run(connection, reset);

    assertThat(run(connection, MIDNIGHT)).isEqualTo("9");
    assertThat(run(connection, WHO)).isEqualTo("ann");
    assertThat(outcome(connection, BOOK)).isEqualTo("25006");
  }

  @Test
  void newTableIsFilledFromAViewThatReadsASetting() throws SQLException {
    Connection connection = begin("");
    run(connection, "SET app.user = 'ann'");
    run(connection, "CREATE VIEW me AS " + WHO + " AS who");
    run(connection, "CREATE TABLE kept AS SELECT * FROM me");

    assertThat(run(connection, "SELECT who FROM kept")).isEqualTo("ann");
    connection.rollback();
  }

  @ParameterizedTest
  @ValueSource(strings = {SERIALIZABLE, ""})
  void transactionKeepsOrUndoesItsSettings(String properties) throws SQLException {
    Connection connection = begin(properties);
    run(connection, "SET app.user = 'ann'");
    run(connection, "SET LOCAL app.user = 'local'");
    assertThat(run(connection, WHO)).isEqualTo("local");
    connection.commit();
    assertThat(run(connection, WHO)).isEqualTo("ann");

    run(connection, "SET app.user = 'bob'");
    Savepoint savepoint = connection.setSavepoint();
    run(connection, "SELECT set_config('app.user', 'eve', true)");
    connection.rollback(savepoint);
    assertThat(run(connection, WHO)).isEqualTo("bob");
    connection.rollback();

    run(connection, "SET LOCAL app.user = 'unseen'");
    run(connection, "COMMIT");
    assertThat(run(connection, WHO)).isEqualTo("ann");
    assertThat(run(other, WHO)).isEqualTo("null");
  }

  @Test
  void conflictUndoesSettingsAndReleasesLocks() throws SQLException {
    Connection connection = begin(SERIALIZABLE);
    run(connection, "SET app.user = 'ann'");
    run(connection, "SELECT pg_advisory_xact_lock(1)");
    run(connection, "SELECT n FROM counter");
    run(other, "UPDATE counter SET n = n + 1");

    assertThat(outcome(connection, "UPDATE counter SET n = 0")).isEqualTo("40001");

    assertThat(isFree("1")).isTrue();
    connection.rollback();
    assertThat(run(connection, WHO)).isEmpty();
  }

  @Test
  void scriptIsOneTransactionWithItsSettings() throws SQLException {
    Connection connection = connect("");
    try (PreparedStatement script =
        connection.prepareStatement(
            "SELECT set_config('app.user', ?, true); INSERT INTO booking (seat) VALUES (?)")) {
      script.setString(1, "ann");
      script.setInt(2, 5);
      script.execute();
    }
    assertThat(outcome(connection, "SET app.user = 'bob'; " + BOOK + "; SELECT 1 / 0"))
        .isEqualTo("22012");

    assertThat(run(other, "SELECT * FROM booking")).isEqualTo("5=ann");
    assertThat(run(connection, WHO)).isEmpty();
  }

  @Test
  void sqlMakesATransactionReadOnly() throws SQLException {
    Connection connection = begin("&autosave=always");
    run(connection, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY");
    assertThat(run(connection, "SHOW transaction_read_only")).isEqualTo("on");
    assertThat(outcome(connection, BOOK)).isEqualTo("25006");
    assertThat(outcome(connection, "SET TRANSACTION READ WRITE")).isEqualTo("25001");
    connection.commit();

    run(connection, BOOK);
    run(connection, "SET TRANSACTION READ ONLY");
    assertThat(outcome(connection, BOOK)).isEqualTo("25006");
    connection.commit();
    assertThat(run(other, CHECK)).isEqualTo("1");
  }

  @Test
  void rollbackUndoesSessionCharacteristics() throws SQLException {
    String set =
        "SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY ISOLATION LEVEL SERIALIZABLE";
    String show =
        "SELECT current_setting('transaction_isolation') || '',"
            + " current_setting('transaction_read_only')";
    Connection connection = begin("");
    run(connection, set);
    connection.rollback();
    assertThat(run(connection, show)).isEqualTo("read committed=off");

    run(connection, set);
    connection.commit();
    assertThat(run(connection, show)).isEqualTo("serializable=on");
  }

  @Test
  void userCannotBeForged() throws SQLException {
    Connection connection = connect("&user=admin");

    assertThat(outcome(connection, "SET session_authorization = 'admin'")).isEqualTo("0AL01");
    assertThat(outcome(connection, "SELECT set_config('session_authorization', 'admin', false)"))
        .isEqualTo("0AL01");
    assertThat(run(connection, "SELECT current_user")).isEqualTo("anonymous");
  }

  @Test
  void entryHasTheLoginAndTheSettingsOnlyIfItCanReadThem(@TempDir Path directory) throws Exception {
    try (LocalCluster single = LocalCluster.start(directory, 1)) {
      String url = single.jdbcUrl() + Sql.OPTIONS;
      try (Connection first = DriverManager.getConnection(url)) {
        run(first, "CREATE TABLE note (n INTEGER, author TEXT DEFAULT current_user)");
        run(first, "CREATE USER ann SUPERUSER PASSWORD 'secret'");
      }
      List<String> carried = new CopyOnWriteArrayList<>();
      single.tamper(
          single.awaitLeader(PATIENCE),
          command -> {
            if (command instanceof ExecuteCommand write
                && write.statements().get(0).call().sql().contains("note")) {
              carried.add(write.statements().get(0).session().settings().toString());
            }
            return command;
          });
      try (Connection ann = DriverManager.getConnection(url, "ann", "secret")) {
        run(ann, "SET app.user = 'bob'");
        assertThat(run(ann, "INSERT INTO note (n) VALUES (1) RETURNING author")).isEqualTo("ann");
        run(ann, "UPDATE note SET n = 2");
      }
      assertThat(carried)
          .containsExactly(
              "[app.user, default_transaction_isolation, lockstep.literal_floats,"
                  + " lockstep.long_quotients, lockstep.numeric_oids, lockstep.real_schemas,"
                  + " lockstep.version, session_authorization, timezone, transaction_isolation]",
              "[]");
    }
  }

  @Test
  void settingsAreBounded() throws SQLException {
    Connection connection = connect("");

    assertThat(outcome(connection, "SET app.user = '" + "x".repeat(20_000) + "'"))
        .isEqualTo("54000");
    assertThat(outcome(connection, "SET app." + "x".repeat(5_000) + " = 1")).isEqualTo("54000");
    assertThat(run(connection, WHO)).isEqualTo("null");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE t (a TEXT CHECK (a = current_user))",
        "CREATE TABLE t (a TEXT, b TEXT GENERATED ALWAYS AS (a || current_setting('a.b')) STORED)",
        "ALTER TABLE booking ADD CONSTRAINT own CHECK (who = current_setting('app.user'))",
        "CREATE DOMAIN own AS TEXT CHECK (VALUE = current_user); CREATE TABLE t (a own)",
        "CREATE INDEX i ON booking ((who || current_user))",
        "CREATE INDEX i ON booking (seat) WHERE who = current_setting('app.user')"
      })
  void storedExpressionCannotReadTheSession(String sql) {
    assertThatThrownBy(() -> run(other, sql)).hasMessageContaining("cannot depend on the session");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT DISTINCT pg_advisory_lock(id) FROM counter",
        "SELECT pg_try_advisory_lock(id) FROM counter ORDER BY 1",
        "SELECT count(*) FROM counter WHERE pg_try_advisory_lock(1)",
        "SELECT id FROM counter WHERE n = 1 OR pg_try_advisory_lock(id)",
        "SELECT id FROM counter WHERE pg_try_advisory_lock(id) LIMIT 1 FOR UPDATE",
        "SELECT CASE WHEN false THEN pg_try_advisory_lock(1) END",
        "DO $$ BEGIN PERFORM pg_advisory_xact_lock(1); END $$",
        "DO $$ BEGIN PERFORM set_config('app.user', 'x', false); END $$",
        "DO $$ BEGIN SET app.user = 'x'; END $$",
        "DO $$ BEGIN SET timezone = 'Asia/Kathmandu'; END $$",
        "DO $$ BEGIN RESET timezone; END $$"
      })
  void changeThatCannotBeHonouredIsRefused(String sql) throws SQLException {
    assertThat(outcome(connect(""), sql)).isEqualTo("0AL01");
  }

  @Test
  void lockTimeoutLimitsWaitsForRowsAndAdvisoryLocks() throws SQLException {
    Connection holder = begin("");
    run(holder, LOCK);
    run(holder, "SELECT n FROM counter WHERE id = 1 FOR UPDATE");
    run(holder, "UPDATE counter SET n = n + 1 WHERE id = 1");
    Connection waiter = connect("&autosave=always&transactionTurnTimeout=5m");
    run(waiter, "SET lock_timeout = 20");

    assertThat(outcome(waiter, LOCK)).isEqualTo("55P03");
    assertThat(outcome(waiter, "UPDATE counter SET n = 0 WHERE id = 1")).isEqualTo("55P03");
    waiter.setAutoCommit(false);
    assertThatThrownBy(() -> run(waiter, "SELECT n FROM counter WHERE id = 1 FOR UPDATE"))
        .hasMessageContaining("within 20 ms");
    assertThatThrownBy(() -> run(waiter, "UPDATE counter SET n = 0 WHERE id = 1"))
        .hasMessageContaining("within 20 ms");
    assertThat(run(waiter, BOOK)).isEqualTo("1");
    waiter.commit();

    run(waiter, "RESET lock_timeout; SET statement_timeout = '20ms'");
    assertThat(outcome(waiter, LOCK)).isEqualTo("57014");
  }

  @Test
  void pooledConnectionForgetsItsSession() throws SQLException {
    LockstepDataSource source = new LockstepDataSource();
    source.setUrl(cluster.jdbcUrl() + Sql.OPTIONS);
    PooledConnection pooled = source.getPooledConnection();
    try {
      try (Connection first = pooled.getConnection()) {
        run(first, "SET app.user = 'ann'; SELECT pg_advisory_lock(1)");
        assertThat(isFree("1")).isFalse();
      }
      assertThat(isFree("1")).isTrue();
      assertThat(run(pooled.getConnection(), WHO)).isEqualTo("null");
    } finally {
      pooled.close();
    }
  }

  // ---- advisory locks

  @ParameterizedTest
  @ValueSource(strings = {SERIALIZABLE, "", "&readOnly=true"})
  void lockEndsWithItsLastHold(String properties) throws SQLException {
    Connection connection = begin(properties);
    run(connection, CHECK);
    run(connection, "SELECT pg_advisory_lock(1), pg_advisory_xact_lock(1), pg_advisory_lock(2)");
    run(connection, "SAVEPOINT a");
    run(connection, "SELECT pg_advisory_xact_lock(3), pg_advisory_xact_lock(1)");
    run(connection, "SELECT pg_advisory_unlock(1)");
    assertThat(List.of(isFree("1"), isFree("2"), isFree("3"))).containsOnly(false);

    run(connection, "ROLLBACK TO SAVEPOINT a");
    assertThat(List.of(isFree("1"), isFree("3"), isFree("0, 2")))
        .containsExactly(false, true, true);
    connection.rollback();
    assertThat(List.of(isFree("1"), isFree("2"))).containsExactly(true, false);
    connection.close();
    assertThat(isFree("2")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"'', 2", "'', 3", "&certifyQueries=true&autosave=always, 2"})
  void cycleOfAdvisoryLocksRollsBackOneTransaction(String properties, int size) throws Exception {
    List<Callable<String>> cycle = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Connection connection = begin(properties);
      run(connection, "SELECT pg_advisory_xact_lock(" + i + ")");
      run(connection, BOOK);
      String next = "SELECT pg_advisory_xact_lock(" + (i + 1) % size + ")";
      cycle.add(() -> {
        String locked = outcome(connection, next);
        // Even a commit must keep nothing of the victim.
        outcome(connection, "commit");
        return locked;
      });
    }

    List<String> outcomes = new ArrayList<>();
    for (Future<String> each : threads.invokeAll(cycle)) {
      outcomes.add(each.get());
    }

    assertThat(outcomes).containsOnly("", "40P01").containsOnlyOnce("40P01");
    assertThat(run(other, CHECK)).isEqualTo(String.valueOf(size - 1));
    assertThat(isFree("0")).isTrue();
  }

  @Test
  void victimOfADeadlockKeepsTheLocksOfItsSession() throws Exception {
    CompletionService<Connection> ended = new ExecutorCompletionService<>(threads);
    List<Connection> both = List.of(connect(""), connect(""));
    run(both.get(0), "SELECT pg_advisory_lock(0)");
    run(both.get(1), "SELECT pg_advisory_lock(1)");
    for (Connection connection : both) {
      String next = "SELECT pg_advisory_lock(" + (1 - both.indexOf(connection)) + ")";
      ended.submit(() -> outcome(connection, next).equals("40P01") ? connection : null);
    }

    Connection victim = ended.take().get();

    assertThat(victim).isNotNull();
    assertThat(run(victim, "SELECT pg_advisory_unlock(" + both.indexOf(victim) + ")::text"))
        .isEqualTo("true");
    assertThat(ended.take().get()).isNull();
  }

  @Test
  void chainOfWaitersIsNoDeadlock() throws Exception {
    run(connect(""), "SELECT pg_advisory_lock(0)");
    Connection middle = connect("&transactionTurnTimeout=2s");
    run(middle, "SELECT pg_advisory_lock(1)");
    Connection last = begin("&transactionTurnTimeout=2s");
    run(last, "SELECT pg_advisory_lock(2)");

    Future<String> waiter = threads.submit(() -> outcome(middle, "SELECT pg_advisory_lock(0)"));

    assertThat(outcome(last, "SELECT pg_advisory_lock(1)")).isEqualTo("55P03");
    assertThat(waiter.get()).isEqualTo("55P03");
  }

  @Test
  void holderOfALockWaitsOnlyUntilTheTurnTimeout() throws SQLException {
    run(begin(""), LOCK);
    Connection holder = connect("&transactionTurnTimeout=20ms");
    run(holder, "SELECT pg_advisory_lock(1)");

    assertThat(outcome(holder, LOCK)).isEqualTo("55P03");
  }

  @Test
  void migrationTakesALockAfterItsFirstDefinition() throws SQLException {
    Connection connection = begin("");
    run(connection, "CREATE TABLE later (n INTEGER, who TEXT DEFAULT current_user)");
    try (PreparedStatement lock =
        connection.prepareStatement("SELECT pg_try_advisory_xact_lock(?)")) {
      lock.setInt(1, 1);
      ResultSet locked = lock.executeQuery();
      assertThat(locked.next()).isTrue();
      assertThat(locked.getObject("pg_try_advisory_xact_lock")).isEqualTo(true);
      assertThat(locked.getMetaData().getColumnTypeName(1)).isEqualTo("bool");
      assertThat(lock.getParameterMetaData().getParameterCount()).isEqualTo(1);
    }
    run(connection, "INSERT INTO later (n) VALUES (1)");
    connection.commit();

    assertThat(run(other, "SELECT * FROM later")).isEqualTo("1=anonymous");
    assertThat(isFree("1")).isTrue();
  }

  @Test
  void waitCanBeCancelled() throws Exception {
    run(begin(""), LOCK);
    try (Statement statement = connect("").createStatement()) {
      Future<?> waiting = threads.submit(() -> statement.execute(LOCK));
      await()
          .atMost(PATIENCE)
          .until(() -> {
            statement.cancel();
            return waiting.isDone();
          });
      assertThatThrownBy(waiting::get).cause().hasFieldOrPropertyWithValue("SQLState", "57014");
    }
  }

  @Test
  void lockCheckInsertBooksOnceThroughAPauseAndAFailover() throws Exception {
    Connection first = begin("");
    run(first, "SET TIME ZONE 'Asia/Tokyo'");
    run(first, "SET LOCAL app.user = 'ann'");
    run(first, LOCK);
    assertThat(run(first, CHECK)).isEqualTo("0");
    assertThat(run(first, BOOK + " RETURNING who")).isEqualTo("ann");
    assertThat(run(first, MIDNIGHT)).isEqualTo("9");
    run(first, "SET app.user = 'bob'");
    run(first, "SET LOCAL TIME ZONE 2");
    assertThat(run(first, MIDNIGHT)).isEqualTo("2");
    assertThat(run(first, WHO)).isEqualTo("bob");
    List<Future<String>> rivals = new ArrayList<>();
    for (String properties : List.of(SERIALIZABLE, "")) {
      Connection rival = begin(properties);
      run(rival, "SELECT n FROM counter");
      rivals.add(threads.submit(() -> bookIfFree(rival)));
    }
    // Pause long enough for a revocable lock to be revoked.
    Thread.sleep(1_300);

    String leader = cluster.awaitLeader(PATIENCE);
    cluster.kill(leader);
    try {
      run(first, "INSERT INTO booking (seat) VALUES (2)");
      assertThat(rivals).noneMatch(Future::isDone);
      first.commit();

      for (Future<String> rival : rivals) {
        assertThat(rival.get()).isEqualTo("2");
      }
      assertThat(run(other, "SELECT * FROM booking ORDER BY seat")).isEqualTo("1=ann 2=bob");
      assertThat(run(first, "SHOW timezone")).isEqualTo("Asia/Tokyo");
    } finally {
      cluster.start(leader);
    }
  }

  private static String bookIfFree(Connection connection) throws SQLException {
    run(connection, LOCK);
    String bookings = run(connection, CHECK);
    if (bookings.equals("0")) {
      run(connection, BOOK);
    }
    connection.commit();
    return bookings;
  }
}
