package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that the leader runs as steps, beside other clients and with a failing leader. */
@Tag("slow")
final class StepwiseCallsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SCHEMA =
      """
      DROP TABLE IF EXISTS counter, ticket, made;
      CREATE TABLE counter (id int PRIMARY KEY, n int);
      CREATE TABLE ticket (id serial PRIMARY KEY, n int);
      -- A leader that dies in one test may leave a gap in the sequence.
      DROP SEQUENCE IF EXISTS stamps;
      CREATE SEQUENCE stamps;
      INSERT INTO counter VALUES (1, 0);
      CREATE OR REPLACE FUNCTION take() RETURNS int LANGUAGE plpgsql AS $$ DECLARE v int; BEGIN
        EXECUTE 'SELECT n + 1 FROM counter WHERE id = 1' INTO v;
        EXECUTE 'UPDATE counter SET n = $1 WHERE id = 1' USING v;
        INSERT INTO ticket (n) VALUES (v); RAISE NOTICE 'took %', v; RETURN v; END $$;
      CREATE OR REPLACE FUNCTION issue() RETURNS int LANGUAGE plpgsql AS $$
        DECLARE v int; w int; BEGIN
        EXECUTE 'INSERT INTO ticket (n) VALUES (0) RETURNING id' INTO v;
        w := nextval('stamps'); RETURN v * 1000 + w; END $$;
      CREATE OR REPLACE PROCEDURE run(statement text) LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO ticket (n) VALUES (-1); EXECUTE statement; END $$
      """;
  private static final String TICKETS = "SELECT n FROM ticket ORDER BY n";

  private static LocalCluster cluster;
  private Connection client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void createSchema() throws SQLException {
    client = connect(cluster.jdbcUrl());
    run(client, SCHEMA);
  }

  @AfterEach
  void disconnect() throws SQLException {
    client.close();
  }

  @Test
  void concurrentCallsApplyOnceAndKeepTheirResultsWhileLeadersDie() throws Exception {
    Semaphore answers = new Semaphore(0);
    ExecutorService pool = Executors.newFixedThreadPool(3);
    List<Future<List<String>>> workers = new ArrayList<>();
    List<String> taken = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        workers.add(pool.submit(() -> takeTickets(30, answers)));
      }
      for (int i = 0; i < 3; i++) {
        answers.acquire(15);
        replaceLeader();
      }
      for (Future<List<String>> worker : workers) {
        taken.addAll(worker.get());
      }
    } finally {
      pool.shutdownNow();
    }

    List<String> all = IntStream.rangeClosed(1, 90).mapToObj(String::valueOf).toList();
    assertThat(taken).containsExactlyInAnyOrderElementsOf(all);
    assertThat(run(client, TICKETS)).isEqualTo(all);
  }

  private static List<String> takeTickets(int count, Semaphore answers) throws SQLException {
    List<String> taken = new ArrayList<>();
    try (Connection worker = connect(cluster.jdbcUrl())) {
      for (int i = 0; i < count; i++) {
        taken.addAll(run(worker, "SELECT take()"));
        answers.release();
      }
    } finally {
      answers.release(count - taken.size());
    }
    return taken;
  }

  @Test
  void openTransactionWithCallsSurvivesItsLeader() throws Exception {
    client.setAutoCommit(false);
    assertThat(run(client, "SELECT take()")).containsExactly("1");
    List<String> key = run(client, "SELECT issue()");
    assertFails("22012", "CALL run('SELECT 1 / 0')");
    run(client, "CALL run('CREATE TABLE made AS SELECT count(*) AS n FROM ticket')");

    replaceLeader();

    assertThat(run(client, "SELECT take()")).containsExactly("2");
    replaceLeader();
    client.commit();
    assertThat(run(client, TICKETS)).containsExactly("-1", "0", "1", "2");
    assertThat(run(client, "SELECT id * 1000 + 1 FROM ticket WHERE n = 0")).isEqualTo(key);
    assertThat(run(client, "SELECT n FROM made")).containsExactly("3");
  }

  @Test
  void cancelledCallLeavesNothingAndItsTransactionGoesOn() throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      client.setAutoCommit(autoCommit);
      try (Statement statement = client.createStatement()) {
        statement.setQueryTimeout(1);
        String endless = "CALL run('DO $x$ BEGIN FOR i IN 1..2147483647 LOOP END LOOP; END $x$')";
        assertThatThrownBy(() -> statement.execute(endless))
            .hasFieldOrPropertyWithValue("SQLState", "57014");
      }
      run(client, "SELECT take()");
    }
    client.commit();

    assertThat(run(client, TICKETS)).containsExactly("1", "2");
  }

  @Test
  void scriptAndBatchAreAtomicAndSeeWhatTheirCallsDefine() throws SQLException {
    String script = "CALL run('CREATE TABLE made (n int)'); INSERT INTO made VALUES (1 / %s)";
    assertFails("22012", script.formatted(0));
    run(client, script.formatted(1));
    try (PreparedStatement batch = client.prepareStatement("CALL run(?)")) {
      for (String sql : List.of("ALTER TABLE made ADD m int", "UPDATE made SET m = n + 1")) {
        batch.setString(1, sql);
        batch.addBatch();
      }
      assertThat(batch.executeBatch()).hasSize(2);
    }

    assertThat(run(client, "SELECT m FROM made")).containsExactly("2");
    assertThat(run(client, TICKETS)).hasSize(3);
  }

  @Test
  void noticesReachTheClient() throws SQLException {
    try (Statement statement = client.createStatement()) {
      statement.execute("SELECT take()");

      assertThat((Throwable) statement.getWarnings()).hasMessage("took 1");
    }
  }

  @Test
  void whatWouldOutlastOrEndTheCallIsRefused() throws SQLException {
    assertFails("0AL01", "CALL run('COMMIT')");
    assertFails("0AL01", "CALL run('RELEASE routine_call')");
    assertFails("0AL01", "CALL run('SET app.tenant = ''a''')");
    assertFails("0AL01", "UPDATE counter SET n = take()");
    assertFails("0AL01", "SELECT n, take() FROM counter");
    client.setReadOnly(true);
    assertFails("25006", "SELECT take()");

    assertThat(run(client, TICKETS)).isEmpty();
  }

  private void assertFails(String sqlState, String sql) {
    assertThatThrownBy(() -> run(client, sql)).hasFieldOrPropertyWithValue("SQLState", sqlState);
  }

  private static void replaceLeader() throws Exception {
    String leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill(leader);
    cluster.awaitLeader(TIMEOUT);
    cluster.start(leader);
  }

  private static Connection connect(String url) throws SQLException {
    return DriverManager.getConnection(
        url + "?isolation=serializable&autosave=always&failoverTimeout=120");
  }

  /** Returns the first column of the result. */
  private static List<String> run(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
    }
    return values;
  }
}
