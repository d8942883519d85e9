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

/** DDL that commits after a write has drawn its key or was translated, and before its commit. */
@Tag("slow")
final class ChangedKeyIT {
  private static final String NODE = "n1";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static LocalCluster cluster;

  private Connection transaction;
  private Connection other;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    transaction = DriverManager.getConnection(cluster.jdbcUrl());
    transaction.setAutoCommit(false);
    other = DriverManager.getConnection(cluster.jdbcUrl());
    replaceTable("id INTEGER PRIMARY KEY, v INTEGER");
  }

  @AfterEach
  void disconnect() throws SQLException {
    transaction.close();
    other.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          (v) VALUES (70)           | v INTEGER PRIMARY KEY
          (v) VALUES (70)           | id INTEGER DEFAULT 5, v INTEGER
          (id, v) VALUES (NULL, 70) | id INTEGER, v INTEGER
          (id, v) VALUES (NULL, 70) | id INT PRIMARY KEY, v INTEGER
          VALUES (NULL, 70)         | v INTEGER, id INTEGER PRIMARY KEY
          """)
  void drawnKeyIsNeverStoredInAnotherColumn(String row, String columns) throws SQLException {
    execute(transaction, "INSERT INTO t " + row + " RETURNING 1");
    replaceTable(columns);

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(transaction::commit)
        .satisfies(failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));
    assertThat(value("SELECT count(*) FROM t")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE unrelated (id INTEGER PRIMARY KEY)",
        "CREATE INDEX by_value ON t (v)",
        "ALTER TABLE t ADD conflicts TEXT",
        "DROP TABLE t; CREATE TABLE T (\"ID\" INTEGER, v INTEGER NOT NULL, PRIMARY KEY (id))"
      })
  void definitionsThatKeepTheKeyAbortNothing(String definition) throws SQLException {
    execute(transaction, "INSERT INTO t (v) VALUES (70) RETURNING 1");
    execute(other, definition);
    transaction.commit();

    assertThat(value("SELECT id || ' ' || v FROM t")).isEqualTo("1 70");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT INTO t (v) VALUES (70)               | id DEFAULT 5, v           | 5 70
          INSERT INTO t (v) VALUES (70)               | id, v INTEGER PRIMARY KEY | NULL 70
          INSERT INTO t VALUES (NULL, 70)             | v, id INTEGER PRIMARY KEY | 70 NULL
          INSERT INTO t VALUES (NULL, 70), (NULL, 80) | id, v                     | NULL 70,NULL 80
          """)
  void flooredInsertIsResentIfTheKeyHasChanged(String insert, String columns, String rows)
      throws Exception {
    execute(transaction, "INSERT INTO t (v) VALUES (60) RETURNING 1");
    insertBehindReplacement(insert, columns);

    assertThat(value("SELECT group_concat(quote(id) || ' ' || quote(v)) FROM t")).isEqualTo(rows);
  }

  @Test
  void flooredInsertKeepsItsFloorIfTheKeyIsTheSame() throws Exception {
    execute(transaction, "INSERT INTO t (v) VALUES (60) RETURNING 1");
    insertBehindReplacement("INSERT INTO t (v) VALUES (70)", "id INTEGER PRIMARY KEY, v, note");
    transaction.commit();

    assertThat(value("SELECT group_concat(v ORDER BY id) FROM t")).isEqualTo("60,70");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TRUNCATE TABLE t                          | CREATE TABLE c (x REFERENCES t ON DELETE CASCADE)
          INSERT INTO t VALUES (1, DEFAULT), (2, 3) | ALTER TABLE t ALTER COLUMN v SET DEFAULT 7
          """)
  void translatedWriteIsAbortedOnlyIfItsTableChanges(String write, String definition)
      throws SQLException {
    execute(transaction, write);
    execute(other, "DROP TABLE IF EXISTS apart; CREATE TABLE apart (x)");
    transaction.commit();

    execute(other, "DELETE FROM t");
    execute(transaction, write);
    execute(other, definition);
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(transaction::commit)
        .satisfies(failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));
    execute(other, "DROP TABLE IF EXISTS c");
  }

  @Test
  void translatedInsertIsResentIfTheDefaultHasChanged() throws Exception {
    insertBehindReplacement("INSERT INTO t VALUES (1, DEFAULT), (2, 3)", "id, v DEFAULT 7");

    assertThat(value("SELECT group_concat(v) FROM t")).isEqualTo("7,3");
  }

  /** Proposes an autocommit INSERT while the table's replacement is in the log, but not applied. */
  private void insertBehindReplacement(String insert, String columns) throws Exception {
    CompletableFuture<Void> logged = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (Connection writer = DriverManager.getConnection(cluster.jdbcUrl())) {
      // Open the writer's session while the log is still applied.
      execute(writer, "DELETE FROM t WHERE id = -1");
      cluster.tamper(
          NODE,
          command -> {
            if (command instanceof ExecuteCommand) {
              logged.complete(null);
              released.join();
            }
            return command;
          });
      ExecutorService clients = Executors.newCachedThreadPool();
      try {
        Future<?> replaced =
            clients.submit(() -> {
              replaceTable(columns);
              return null;
            });
        await().atMost(TIMEOUT).until(logged::isDone);
        Future<?> inserted =
            clients.submit(() -> {
              execute(writer, insert);
              return null;
            });
        await().atMost(TIMEOUT).until(() -> writesInFlight() >= 2);
        released.complete(null);
        replaced.get();
        inserted.get();
      } finally {
        released.complete(null);
        cluster.tamper(NODE, UnaryOperator.identity());
        clients.shutdown();
      }
    }
  }

  private static int writesInFlight() {
    return Integer.parseInt(cluster.status(NODE).values().get("writes.inFlight"));
  }

  @Test
  void drawnKeyReplacesNoRowUnderANewConflictClause() throws SQLException {
    execute(transaction, "INSERT INTO t (v) VALUES (70) RETURNING 1");
    replaceTable("id INTEGER PRIMARY KEY ON CONFLICT REPLACE, v INTEGER");
    execute(other, "INSERT INTO t VALUES (1, 99)");

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(transaction::commit)
        .satisfies(failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));
    assertThat(value("SELECT group_concat(v) FROM t")).isEqualTo("99");
  }

  private void replaceTable(String columns) throws SQLException {
    execute(other, "DROP TABLE IF EXISTS t; CREATE TABLE t (" + columns + ")");
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private String value(String query) throws SQLException {
    try (Statement statement = other.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getString(1);
    }
  }
}
