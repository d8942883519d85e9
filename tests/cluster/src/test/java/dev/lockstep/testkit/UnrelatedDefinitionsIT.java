package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.ExecuteCommand;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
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

/** A migration beside transactions that have written, and that never retry. */
@Tag("slow")
final class UnrelatedDefinitionsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String DEPOSIT = "UPDATE account SET balance = balance + 5 WHERE id = 1";
  private static final String ADD_COLUMN = "ALTER TABLE apart ADD COLUMN note TEXT";

  private static LocalCluster cluster;

  private final ExecutorService clients = Executors.newCachedThreadPool();
  private Connection user;
  private Connection migration;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    // An election that nobody has asked for would cost the tests their row locks.
    cluster = LocalCluster.start(directory, 3, config -> config.withElectionTimeoutMillis(10_000));
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    migration = open(true);
    execute(
        migration,
        """
        DROP TABLE IF EXISTS account, entry, apart, fresh CASCADE;
        CREATE TABLE account (id INT PRIMARY KEY, balance DECIMAL(10,2));
        CREATE TABLE entry (id INTEGER PRIMARY KEY, amount INT);
        CREATE TABLE apart (id INT PRIMARY KEY);
        INSERT INTO account VALUES (1, 0)
        """);
    user = open(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.shutdownNow();
    user.close();
    migration.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ADD_COLUMN,
        "ALTER TABLE account ADD COLUMN note TEXT",
        "CREATE TABLE fresh (id SERIAL PRIMARY KEY)",
        "DROP TABLE apart",
        "COMMENT ON TABLE apart IS 'unused'",
        "CREATE VIEW seen AS SELECT * FROM apart",
        "CREATE OR REPLACE FUNCTION one() RETURNS int LANGUAGE sql AS 'SELECT 1'"
      })
  void writesOutlastADefinition(String definition) throws SQLException {
    execute(user, "SELECT balance FROM account WHERE id = 1 FOR UPDATE");
    execute(user, DEPOSIT);
    execute(user, "INSERT INTO entry (amount) VALUES (5) RETURNING id");
    execute(
        user,
        "UPDATE entry SET amount = 6 WHERE id IN (SELECT id FROM entry FOR UPDATE SKIP LOCKED)");

    execute(migration, definition);
    execute(user, DEPOSIT);
    user.commit();

    assertThat(value("SELECT balance + amount FROM account, entry")).isEqualTo(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ANALYZE", "CREATE INDEX ON apart (bin)"})
  void aProgramOutlastsAnotherPlan(String change) throws SQLException {
    execute(
        migration,
        """
        ALTER TABLE apart ADD COLUMN kind TEXT DEFAULT 'a';
        ALTER TABLE apart ADD COLUMN bin INT;
        CREATE INDEX ON apart (kind, bin);
        INSERT INTO apart (id, bin) SELECT i, i FROM generate_series(1, 60) AS i;
        CREATE OR REPLACE PROCEDURE empty_bins(last int) LANGUAGE plpgsql AS $$ BEGIN
          FOR n IN 1..last LOOP
            BEGIN DELETE FROM apart WHERE bin = n; EXCEPTION WHEN others THEN RAISE; END;
          END LOOP;
        END $$
        """);
    execute(user, "CALL empty_bins(2)");
    execute(
        user,
        "WITH gone AS (DELETE FROM apart WHERE bin = 7 RETURNING id)"
            + " INSERT INTO entry (id, amount) SELECT id, id FROM gone");

    execute(migration, change);
    execute(user, DEPOSIT);
    user.commit();

    assertThat(value("SELECT count(*) FROM apart")).isEqualTo(57);
    assertThat(value("SELECT amount FROM entry")).isEqualTo(7);
  }

  @Test
  void aMigrationOutlastsTheFirstStatistics(@TempDir Path directory) throws Exception {
    try (LocalCluster fresh = LocalCluster.start(directory, 1);
        Connection own = DriverManager.getConnection(fresh.jdbcUrl());
        Connection other = DriverManager.getConnection(fresh.jdbcUrl())) {
      execute(own, "CREATE TABLE flag (state BOOLEAN); CREATE INDEX by_state ON flag (state)");
      own.setAutoCommit(false);
      execute(own, "INSERT INTO flag VALUES (true)");
      execute(own, "ALTER INDEX by_state RENAME TO by_number");
      execute(own, "ALTER TABLE flag ALTER state TYPE BIGINT USING 7");

      execute(other, "ANALYZE");
      execute(own, "UPDATE flag SET state = state + 1");
      own.commit();

      assertThat(value(other, "SELECT state FROM flag")).isEqualTo(8);
    }
  }

  @Test
  void ownDefinitionsOutlastAnother() throws SQLException {
    execute(user, "CREATE TABLE fresh (id SERIAL PRIMARY KEY, price DECIMAL(10,2))");
    execute(user, "INSERT INTO fresh (price) VALUES (7)");
    execute(user, "ALTER TABLE fresh ADD COLUMN note TEXT");

    execute(migration, ADD_COLUMN);
    user.commit();

    assertThat(value("SELECT price FROM fresh")).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE account SET balance = 1.234 * id           | ALTER TABLE account ALTER balance TYPE DECIMAL(10,4)
          INSERT INTO apart VALUES (1)                      | ALTER TABLE apart RENAME TO fresh
          INSERT INTO entry (amount) VALUES (5) RETURNING 1 | DROP TABLE entry; CREATE TABLE entry (id INT, amount INT)
          """)
  void definitionThatChangesAWriteFailsItsTransaction(String write, String definition)
      throws SQLException {
    execute(user, write);

    execute(migration, definition);

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(user::commit)
        .withMessageContaining("Cause: another client's DDL")
        .satisfies(failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));
  }

  @Test
  void constraintThatAWriteViolatesIsNamedAsThePossibleCause() throws SQLException {
    execute(user, DEPOSIT);

    execute(migration, "ALTER TABLE account ADD CHECK (balance < 5)");

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(user::commit)
        .withMessageContaining("another client's DDL");
  }

  @Test
  void commitThatADefinitionOvertakesInTheLogSucceeds() throws Exception {
    String leader = cluster.awaitLeader(TIMEOUT);
    execute(user, DEPOSIT);
    user.commit();
    execute(user, DEPOSIT);
    CompletableFuture<Void> logged = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    cluster.tamper(
        leader,
        command -> {
          if (command instanceof ExecuteCommand) {
            logged.complete(null);
            released.join();
          }
          return command;
        });
    try {
      Future<?> defined = inBackground(() -> execute(migration, ADD_COLUMN));
      await().atMost(TIMEOUT).until(logged::isDone);
      Future<?> committed = inBackground(user::commit);
      await()
          .atMost(TIMEOUT)
          .until(
              () -> Integer.parseInt(cluster.status(leader).values().get("writes.inFlight")) > 1);
      released.complete(null);
      defined.get();
      committed.get();
    } finally {
      released.complete(null);
      cluster.tamper(leader, UnaryOperator.identity());
    }

    assertThat(value("SELECT balance FROM account")).isEqualTo(10);
  }

  @Test
  void writeOutlastsDefinitionsAroundAFailover() throws Exception {
    execute(user, DEPOSIT);
    execute(migration, ADD_COLUMN);

    String leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill(leader);
    execute(user, DEPOSIT);
    execute(migration, "CREATE TABLE fresh (id INT)");
    user.commit();
    cluster.start(leader);

    assertThat(value("SELECT balance FROM account")).isEqualTo(10);
  }

  @Test
  void writersOfOneCounterNeverFailDuringAMigration() throws Exception {
    Future<?> migrated =
        inBackground(() -> {
          for (int i = 0; i < 20; i++) {
            execute(migration, "ALTER TABLE apart ADD COLUMN note" + i + " TEXT");
          }
        });
    List<Future<Integer>> writers = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      writers.add(clients.submit(() -> depositUntil(migrated)));
    }

    int deposits = 0;
    for (Future<Integer> writer : writers) {
      deposits += writer.get();
    }
    migrated.get();

    assertThat(value("SELECT balance FROM account")).isEqualTo(5 * deposits);
    assertThat(value("SELECT count(DISTINCT amount) FROM entry")).isEqualTo(deposits);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ANALYZE", "CREATE TABLE fresh (id INT); DROP TABLE fresh"})
  void autocommitWriteWaitsForALockedRowWhileTheSchemaChanges(String change) throws Exception {
    execute(user, "SELECT balance FROM account WHERE id = 1 FOR UPDATE");
    Future<?> changed =
        inBackground(() -> {
          for (int id = 1; id <= 100; id++) {
            execute(migration, "INSERT INTO apart VALUES (" + id + ")");
            execute(migration, change);
            // The holder of the lock must not become idle for too long.
            execute(user, "SELECT id FROM account WHERE id = 1");
          }
        });

    try (Connection writer = open(true)) {
      execute(writer, "SET lock_timeout = 1");
      do {
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> execute(writer, DEPOSIT))
            .extracting(SQLException::getSQLState)
            .isEqualTo("55P03");
      } while (!changed.isDone());
    } finally {
      changed.get();
    }

    execute(user, DEPOSIT);
    user.commit();
    assertThat(value("SELECT balance FROM account")).isEqualTo(5);
  }

  @Test
  void jobStaysShortBesideAMigrationAndSmallWriters() throws Exception {
    String leader = cluster.awaitLeader(TIMEOUT);
    Map<String, String> longBefore = longTransactionsOn(leader);
    CompletableFuture<Void> worked = new CompletableFuture<>();
    Future<?> migrated =
        inBackground(() -> {
          do {
            execute(migration, "CREATE TABLE fresh (id INT REFERENCES apart)");
            execute(migration, "DROP TABLE fresh");
          } while (!worked.isDone());
        });
    Future<Integer> writer = clients.submit(() -> depositUntil(worked));
    try (Statement job = user.createStatement()) {
      // On a slow machine, the job may keep the others waiting for longer than the default allows.
      job.setQueryTimeout((int) TIMEOUT.toSeconds());
      for (int id = 1; id <= 150; id++) {
        job.execute("INSERT INTO apart VALUES (" + id + ")");
        assertThat(value(user, "SELECT id FROM apart WHERE id = " + id)).isEqualTo(id);
      }
    } finally {
      worked.complete(null);
    }
    migrated.get();
    int deposits = writer.get();

    assertThat(longTransactionsOn(leader)).isEqualTo(longBefore);
    user.commit();
    assertThat(value("SELECT count(*) FROM apart")).isEqualTo(150);
    assertThat(value("SELECT balance FROM account")).isEqualTo(5 * deposits);
  }

  /** Counts long transactions by their reasons, except the trial runs of DDL and slow commits. */
  private static Map<String, String> longTransactionsOn(String node) throws Exception {
    Map<String, String> counts = new TreeMap<>(cluster.status(node).values());
    counts.keySet().removeIf(name -> !name.matches("transactions\\.long\\.(?!trial|costly).*"));
    assertThat(counts).isNotEmpty();
    return counts;
  }

  private static int depositUntil(Future<?> end) throws SQLException {
    int deposits = 0;
    try (Connection writer = open(false)) {
      do {
        execute(writer, DEPOSIT);
        long balance = value(writer, "SELECT balance FROM account WHERE id = 1");
        execute(writer, "INSERT INTO entry (amount) VALUES (" + balance + ") RETURNING id");
        writer.commit();
        deposits++;
      } while (!end.isDone());
    }
    return deposits;
  }

  private interface Work {
    void run() throws SQLException;
  }

  private Future<?> inBackground(Work work) {
    return clients.submit(() -> {
      work.run();
      return null;
    });
  }

  private static Connection open(boolean autoCommit) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long value(String query) throws SQLException {
    return value(migration, query);
  }

  private static long value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }
}
