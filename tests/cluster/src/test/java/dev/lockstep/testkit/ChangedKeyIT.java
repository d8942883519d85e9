package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DDL that commits between the drawing of a key and the commit of its INSERT. */
final class ChangedKeyIT {
  private static LocalCluster cluster;

  private Connection transaction;
  private Connection other;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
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
        "ALTER TABLE t ADD note TEXT",
        "DROP TABLE t; CREATE TABLE T (\"ID\" INTEGER, v INTEGER NOT NULL, PRIMARY KEY (id))"
      })
  void definitionsThatKeepTheKeyAbortNothing(String definition) throws SQLException {
    execute(transaction, "INSERT INTO t (v) VALUES (70) RETURNING 1");
    execute(other, definition);
    transaction.commit();

    assertThat(value("SELECT id || ' ' || v FROM t")).isEqualTo("1 70");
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
