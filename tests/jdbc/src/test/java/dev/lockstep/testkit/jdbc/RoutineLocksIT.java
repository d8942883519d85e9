package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** FOR UPDATE in a routine locks rows as it does in a client's own statement. */
@Tag("slow")
final class RoutineLocksIT {
  private static final String SCHEMA =
      """
      CREATE TABLE job (id int PRIMARY KEY, state text NOT NULL DEFAULT 'new');
      CREATE INDEX ON job (state);
      CREATE TABLE wish (id serial PRIMARY KEY, job int);
      CREATE FUNCTION first_job() RETURNS int LANGUAGE sql AS
        $$ SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE $$;
      CREATE FUNCTION job_at_once(wanted int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN
        PERFORM 1 FROM job WHERE id = wanted FOR UPDATE NOWAIT;
        RETURN wanted;
      END $$;
      CREATE FUNCTION peek() RETURNS int LANGUAGE plpgsql AS $$ DECLARE j int; BEGIN
        SELECT id INTO j FROM job WHERE state = 'new' ORDER BY id FOR UPDATE SKIP LOCKED;
        RETURN j;
      END $$;
      CREATE FUNCTION claim() RETURNS int LANGUAGE plpgsql AS $$ DECLARE j job; BEGIN
        SELECT * INTO j FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
        UPDATE job SET state = 'taken' WHERE id = j.id;
        RETURN j.id;
      END $$;
      CREATE FUNCTION claim_in_one(mark text DEFAULT 'taken') RETURNS int LANGUAGE sql AS $$
        UPDATE job SET state = mark WHERE id =
          (SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING id $$;
      CREATE FUNCTION claim_many(n int) RETURNS SETOF int LANGUAGE plpgsql AS $$ BEGIN
        FOR i IN 1..n LOOP RETURN NEXT claim(); END LOOP;
      END $$;
      CREATE FUNCTION both_ways() RETURNS text LANGUAGE plpgsql AS $$ DECLARE a int; b int; BEGIN
        SELECT id INTO a FROM job ORDER BY id LIMIT 1;
        SELECT id INTO b FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
        RETURN a || ' ' || b;
      END $$;
      CREATE FUNCTION lock_wished() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        PERFORM 1 FROM job WHERE id = NEW.job FOR UPDATE;
        RETURN NULL;
      END $$;
      CREATE TRIGGER wished AFTER INSERT ON wish FOR EACH ROW EXECUTE FUNCTION lock_wished();
      """;

  private static LocalCluster cluster;

  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    // The nodes share a heap, and its collections pause them all while a call finds 100,000 rows.
    cluster = LocalCluster.start(directory, 3, config -> config.withElectionTimeoutMillis(3_000));
    cluster.awaitLeader(Duration.ofMinutes(5));
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(connection, SCHEMA);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  @BeforeEach
  void reset() throws SQLException {
    clients.autocommit("DELETE FROM job; INSERT INTO job (id) VALUES (1), (2), (3)");
  }

  @Test
  void secondCallWaitsForTheCommitAndGetsTheNextJob() throws Exception {
    Connection first = clients.begin();
    Connection second = clients.begin();
    assertThat(run(first, "SELECT first_job()")).containsExactly("1");
    FutureTask<List<String>> waiting = new FutureTask<>(() -> run(second, "SELECT first_job()"));
    new Thread(waiting).start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            !clients
                .autocommit("SELECT 1 FROM lockstep.transactions WHERE wait_type = 'row'")
                .isEmpty());

    run(first, "UPDATE job SET state = 'taken' WHERE id = 1");
    first.commit();

    assertThat(waiting.get()).containsExactly("2");
    second.commit();
  }

  @Test
  void nowaitFailsTheCallAndKeepsTheTransaction() throws SQLException {
    Connection first = clients.begin();
    Connection second = clients.begin();
    run(first, "SELECT job_at_once(1)");

    assertFails(second, "SELECT job_at_once(1)", "55P03");
    assertFails(second, "SELECT id FROM job WHERE id = 1 FOR UPDATE NOWAIT", "55P03");
    assertThat(run(second, "SELECT job_at_once(2)")).containsExactly("2");

    first.rollback();
    assertThat(run(second, "SELECT job_at_once(1)")).containsExactly("1");
    second.commit();
  }

  @Test
  void handlerThatNowaitCannotReachIsRefused() throws SQLException {
    assertFails(
        clients.begin(),
        "DO $$ BEGIN PERFORM job_at_once(1); EXCEPTION WHEN lock_not_available THEN NULL; END $$",
        "0AL01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT peek()", "SELECT claim()", "SELECT claim_in_one()"})
  void workersGetDifferentJobsAndCommitInAnyOrder(String call) throws SQLException {
    List<Connection> workers = claimAll(call);

    clients.autocommit("INSERT INTO job (id) VALUES (0)");

    finishInReverse(workers);
  }

  @Test
  void nextLeaderLocksTheSameJobs() throws Exception {
    List<Connection> workers = claimAll("SELECT claim()");

    replaceLeader();

    finishInReverse(workers);
  }

  @Test
  void loopPassesTheLockedJobEachTime() throws SQLException {
    run(clients.begin(), "SELECT id FROM job WHERE id = 2 FOR UPDATE");
    Connection worker = clients.begin();

    assertThat(run(worker, "SELECT * FROM claim_many(2)")).containsExactly("1", "3");
    worker.commit();
  }

  @Test
  void sameQueryWithoutTheClauseSkipsNothing() throws SQLException {
    run(clients.begin(), "SELECT peek()");

    assertThat(run(clients.begin(), "SELECT both_ways()")).containsExactly("1 2");
  }

  @Test
  void triggerLocksToo() throws SQLException {
    Connection first = clients.begin();
    assertThat(run(first, "INSERT INTO wish (job) VALUES (1) RETURNING id")).hasSize(1);

    assertThat(run(clients.begin(), "SELECT peek()")).containsExactly("2");
    first.commit();
  }

  @Test
  void callOutsideATransactionIgnoresTheLocks() throws SQLException {
    run(clients.begin(), "SELECT peek()");

    assertThat(clients.autocommit("SELECT peek()")).containsExactly("1");
  }

  @Test
  void callWithTooManyRowsToLockIsCertifiedInstead() throws SQLException {
    clients.autocommit("CREATE TABLE many AS SELECT g AS id FROM generate_series(0, 100000) g");
    clients.autocommit(
        """
        CREATE FUNCTION count_many() RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE n bigint; BEGIN
          PERFORM 1 FROM many FOR UPDATE;
          SELECT count(*) INTO n FROM many;
          RETURN n;
        END $$
        """);
    Connection connection = clients.begin();

    assertThat(run(connection, "SELECT count_many()")).containsExactly("100001");
    connection.commit();
  }

  /** Returns a worker for each job, and one that has found no job. */
  private List<Connection> claimAll(String call) throws SQLException {
    List<Connection> workers =
        List.of(clients.begin(), clients.begin(), clients.begin(), clients.begin());
    for (int i = 0; i < workers.size(); i++) {
      assertThat(run(workers.get(i), call)).containsExactly(i < 3 ? String.valueOf(i + 1) : null);
    }
    return workers;
  }

  private void finishInReverse(List<Connection> workers) throws SQLException {
    for (int i = workers.size(); i > 0; i--) {
      run(workers.get(i - 1), "UPDATE job SET state = 'done' WHERE id = " + i);
      workers.get(i - 1).commit();
    }
    assertThat(clients.autocommit("SELECT id FROM job WHERE state = 'done' ORDER BY id"))
        .containsExactly("1", "2", "3");
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql)).hasFieldOrPropertyWithValue("SQLState", state);
  }

  private static void replaceLeader() throws Exception {
    Duration patience = Duration.ofMinutes(2);
    String leader = cluster.awaitLeader(patience);
    cluster.stop(leader);
    cluster.awaitLeader(patience);
    cluster.start(leader);
  }
}
