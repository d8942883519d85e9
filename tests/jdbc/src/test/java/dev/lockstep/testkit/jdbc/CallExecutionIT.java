package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node runs calls: through the log or on a snapshot, with fuel, and in transactions. */
@Tag("slow")
final class CallExecutionIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String SCHEMA =
      """
      CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL);
      CREATE TABLE item (id serial PRIMARY KEY, v bigint);
      CREATE SEQUENCE ticket;
      CREATE TABLE parent (id int PRIMARY KEY);
      CREATE TABLE child (parent int REFERENCES parent ON DELETE RESTRICT);
      CREATE PROCEDURE purge(OUT outcome text) LANGUAGE plpgsql AS $$ BEGIN
        DELETE FROM parent;
      EXCEPTION WHEN foreign_key_violation THEN outcome := 'in use';
      END $$;
      CREATE PROCEDURE pay(who int, amount int, OUT rest int) LANGUAGE plpgsql AS $$ BEGIN
        UPDATE account SET balance = balance - amount WHERE id = who RETURNING balance INTO rest;
        IF rest < 0 THEN RAISE 'overdrawn'; END IF;
      END $$;
      CREATE PROCEDURE look(who int, OUT rest int) LANGUAGE plpgsql AS $$ BEGIN
        SELECT balance INTO STRICT rest FROM account WHERE id = who;
        RAISE NOTICE 'account %', who;
        RAISE WARNING 'has %', rest;
      END $$;
      CREATE PROCEDURE fill(n int) LANGUAGE plpgsql AS $$ BEGIN
        FOR i IN 1..n LOOP INSERT INTO item (v) VALUES (i); END LOOP;
      END $$;
      CREATE PROCEDURE spin() LANGUAGE plpgsql AS $$ BEGIN
        LOOP
          BEGIN UPDATE account SET balance = 0 WHERE id = 1;
          EXCEPTION WHEN query_canceled OR OTHERS THEN NULL; END;
        END LOOP;
      END $$;
      CREATE PROCEDURE draw(OUT n bigint) LANGUAGE plpgsql AS $$ BEGIN
        n := nextval('ticket');
        RAISE 'undone';
      EXCEPTION WHEN raise_exception THEN NULL;
      END $$;
      """;

  private static LocalCluster cluster;

  private final Clients clients = new Clients(cluster);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Connection autocommit;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(TIMEOUT);
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      // New statistics change the schema's version, and a call that is planned by then gets a
      // trial.
      run(connection, "ALTER DATABASE SET auto_analyze = off");
      run(connection, SCHEMA);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void reset() throws SQLException {
    autocommit = clients.begin();
    autocommit.setAutoCommit(true);
    run(
        autocommit,
        "DELETE FROM item; DELETE FROM account; INSERT INTO account VALUES (1, 100), (2, 100)");
  }

  @AfterEach
  void disconnect() throws SQLException {
    threads.shutdownNow();
    clients.close();
  }

  @Test
  void restrictIsAForeignKeyViolationForClientsAndHandlers() throws SQLException {
    run(autocommit, "INSERT INTO parent VALUES (1); INSERT INTO child VALUES (1)");

    for (Connection connection : List.of(autocommit, clients.begin())) {
      assertThat(run(connection, "CALL purge(NULL)")).containsExactly("in use");
      assertFails(connection, "DELETE FROM parent", "23503");
    }
  }

  @Test
  void callByKeyNeedsNoTrial() throws SQLException {
    long trials = counter("writes.dryRuns") + counter("transactions.begun");

    assertThat(run(autocommit, "CALL pay(1, 30, NULL)")).containsExactly("70");
    assertFails(autocommit, "CALL pay(1, 71, NULL)", "P0001");

    assertThat(counter("writes.dryRuns") + counter("transactions.begun")).isEqualTo(trials);
    assertThat(balances()).containsExactly("70", "100");
  }

  @Test
  void callThatOnlyReadsRunsEverywhereAndSendsItsNotices() throws SQLException {
    for (Connection connection :
        List.of(autocommit, clients.begin(), clients.begin("readOnly=true"))) {
      try (Statement statement = connection.createStatement()) {
        assertThat(Clients.firstColumn(statement.executeQuery("CALL look(2, NULL)")))
            .containsExactly("100");
        assertThat((Iterable<Throwable>) statement.getWarnings())
            .extracting(Throwable::getMessage)
            .containsExactly("account 2", "has 100");
      }
      assertFails(connection, "CALL look(3, NULL)", "P0002");
    }
    assertFails(clients.begin("readOnly=true"), "CALL pay(1, 1, NULL)", "25006");
  }

  @Test
  void callsBeyondTheInitialFuelAreAppliedOnce() throws SQLException {
    Connection transaction = clients.begin();
    for (Connection connection : List.of(autocommit, autocommit, transaction)) {
      try (PreparedStatement fill = connection.prepareStatement("CALL fill(?)")) {
        for (int rows : List.of(2_000, 3)) {
          fill.setInt(1, rows);
          fill.addBatch();
        }
        assertThat(fill.executeBatch()).hasSize(2);
      }
    }
    // Another entry comes first, so that the commit runs the calls again.
    run(autocommit, "CALL pay(1, 1, NULL)");
    transaction.commit();

    assertThat(run(autocommit, "SELECT count(*) FROM item")).containsExactly("6009");
  }

  @Test
  void timeoutEndsEndlessLoops() throws SQLException {
    for (Connection connection : List.of(autocommit, clients.begin())) {
      for (String sql : List.of("CALL spin()", "DO $$ BEGIN LOOP END LOOP; END $$")) {
        try (Statement statement = connection.createStatement()) {
          statement.setQueryTimeout(1);
          assertThatThrownBy(() -> statement.execute(sql))
              .hasFieldOrPropertyWithValue("SQLState", "57014");
        }
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      }
    }
    assertThat(balances()).containsExactly("100", "100");
  }

  @Test
  void endlessLoopEndsWhenOthersWait() throws Exception {
    Future<?> spinning = threads.submit(() -> assertFails(autocommit, "CALL spin()", "57014"));
    while (!spinning.isDone()) {
      clients.autocommit("CALL pay(2, 0, NULL)");
    }
    spinning.get();

    assertThat(balances()).containsExactly("100", "100");
  }

  @Test
  void raisedStatesDoNotSteerTheDriver() throws SQLException {
    String raise = "DO $$ BEGIN CALL fill(1); RAISE SQLSTATE '%s'; END $$";
    for (String state : List.of("08007", "55L01", "54L01", "57014")) {
      assertFails(autocommit, raise.formatted(state), "P0001");
    }
    for (String state : List.of("40001", "53100", "57P01", "XX001")) {
      assertFails(autocommit, raise.formatted(state), state);
    }
    assertThat(run(autocommit, "SELECT count(*) FROM item")).containsExactly("0");
  }

  @Test
  void callsInTransactionsWaitOnlyForTheirRows() throws Exception {
    Connection first = clients.begin();
    Connection second = clients.begin();
    long waits = counter("transactions.waits.write");
    long becameLong = counter("transactions.long.hidden_effects");
    run(first, "CALL pay(1, 10, NULL)");
    run(second, "CALL pay(2, 20, NULL)");
    assertThat(counter("transactions.waits.write")).isEqualTo(waits);
    assertThat(counter("transactions.long.hidden_effects")).isEqualTo(becameLong);
    assertThat(run(clients.begin(), "SELECT id FROM account FOR UPDATE SKIP LOCKED")).isEmpty();

    assertThat(run(first, "CALL look(1, NULL)")).containsExactly("90");
    first.commit();
    assertThat(run(second, "CALL pay(1, 5, NULL)")).containsExactly("85");
    second.commit();

    assertThat(balances()).containsExactly("85", "80");
  }

  @Test
  void transactionFailsIfTheResultOfItsCallHasChanged() throws SQLException {
    Connection transaction = clients.begin();
    run(transaction, "CALL pay(1, 10, NULL)");
    run(autocommit, "CALL pay(1, 1, NULL)");

    assertThatThrownBy(transaction::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    assertThat(balances()).containsExactly("99", "100");
  }

  @Test
  void transactionDoesNotCommitWithTheResultOfReplacedRoutine() throws SQLException {
    String define =
        "CREATE OR REPLACE PROCEDURE fee(OUT n int) LANGUAGE plpgsql AS $$ BEGIN n := %d; END $$";
    run(autocommit, define.formatted(1));
    Connection transaction = clients.begin();
    assertThat(run(transaction, "CALL fee(NULL)")).containsExactly("1");
    run(autocommit, define.formatted(2));

    assertFails(transaction, "UPDATE account SET balance = balance - 1", "40001");
    assertThat(run(autocommit, "CALL fee(NULL)")).containsExactly("2");
  }

  @Test
  void numbersSurviveHandlersAndCauseNoConflicts() throws SQLException {
    Connection first = clients.begin();
    Connection second = clients.begin();
    List<String> numbers = new ArrayList<>();
    for (Connection connection : List.of(autocommit, first, second, autocommit, first)) {
      numbers.addAll(run(connection, "CALL draw(NULL)"));
    }
    second.commit();
    first.commit();

    assertThat(numbers).hasSize(5).doesNotHaveDuplicates();
  }

  @Test
  void callSkipsTheKeyOfOpenTransaction() throws SQLException {
    Connection transaction = clients.begin();
    List<String> key = run(transaction, "INSERT INTO item (v) VALUES (0) RETURNING id");
    run(autocommit, "CALL fill(2)");
    transaction.commit();

    assertThat(run(autocommit, "SELECT id FROM item WHERE v = 0")).isEqualTo(key);
    assertThat(run(autocommit, "SELECT v FROM item ORDER BY id")).containsExactly("0", "1", "2");
  }

  @Test
  void migrationWithCallsResumesAfterRestart() throws Exception {
    Connection transaction = clients.begin();
    run(transaction, "CREATE TABLE token (v uuid)");
    run(
        transaction,
        "DO $$ BEGIN FOR i IN 1..3 LOOP INSERT INTO token VALUES (gen_random_uuid()); END LOOP; END"
            + " $$");
    run(transaction, "CALL draw(NULL)");
    List<String> tokens = run(transaction, "SELECT v FROM token ORDER BY v");
    cluster.stop("n1");
    cluster.start("n1");
    cluster.awaitLeader(TIMEOUT);
    transaction.commit();

    assertThat(run(autocommit, "SELECT DISTINCT v FROM token ORDER BY v"))
        .hasSize(3)
        .isEqualTo(tokens);
  }

  private List<String> balances() throws SQLException {
    return run(autocommit, "SELECT balance FROM account ORDER BY id");
  }

  private static long counter(String name) {
    return Long.parseLong(cluster.status("n1").values().get(name));
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql)).hasFieldOrPropertyWithValue("SQLState", state);
  }
}
