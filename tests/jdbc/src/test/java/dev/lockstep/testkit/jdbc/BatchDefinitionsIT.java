package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry of a batch is translated for the schema that the earlier entries have made. */
@Tag("slow")
final class BatchDefinitionsIT {
  @TempDir static Path directory;
  private static LocalCluster node;

  private Connection connection;
  private Statement statement;

  @BeforeAll
  static void startNode() throws Exception {
    node = LocalCluster.start(directory, 1);
    node.awaitLeader(Duration.ofMinutes(5));
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @BeforeEach
  void createTable() throws SQLException {
    connection = DriverManager.getConnection(node.jdbcUrl());
    statement = connection.createStatement();
    statement.execute("DROP TABLE IF EXISTS child; DROP TABLE IF EXISTS t");
    statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v INT DEFAULT 1)");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  private void batch(boolean autoCommit, String... entries) throws SQLException {
    connection.setAutoCommit(autoCommit);
    for (String entry : entries) {
      statement.addBatch(entry);
    }
    statement.executeBatch();
    connection.setAutoCommit(true);
  }

  private String value(String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void insertUsesTheNewDefault(boolean autoCommit) throws SQLException {
    batch(
        autoCommit,
        "ALTER TABLE t ALTER COLUMN v SET DEFAULT 7",
        "INSERT INTO t VALUES (1, DEFAULT), (2, 3)");

    assertThat(value("SELECT group_concat(v) FROM t")).isEqualTo("7,3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void conditionsSeeTheNewColumns(boolean autoCommit) throws SQLException {
    batch(
        autoCommit,
        "ALTER TABLE t ADD COLUMN w INT",
        "ALTER TABLE t DROP COLUMN IF EXISTS w",
        "ALTER TABLE t DROP COLUMN v",
        "ALTER TABLE t ADD COLUMN IF NOT EXISTS v INT");

    assertThat(value("SELECT group_concat(name) FROM pragma_table_info('t')")).isEqualTo("id,v");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unnamedIndexesGetDifferentNames(boolean autoCommit) throws SQLException {
    batch(autoCommit, "CREATE INDEX ON t(v)", "CREATE INDEX ON t(v)");

    assertThat(value("SELECT count(*) FROM pragma_index_list('t')")).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void truncateSparesANewChildTable(boolean autoCommit) throws SQLException {
    statement.execute("INSERT INTO t VALUES (1, 1)");
    String child =
        "CREATE TABLE child(x INT REFERENCES t ON DELETE CASCADE); INSERT INTO child VALUES (1)";

    assertThatThrownBy(() -> batch(autoCommit, child, "TRUNCATE TABLE t"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23503"));
    if (!autoCommit) {
      connection.rollback();
    }
    assertThat(value("SELECT count(*) FROM t")).isEqualTo("1");
  }

  @Test
  void moreStatementsThanALogEntryHoldsAreRefused() throws SQLException {
    String[] texts = new String[7];
    Arrays.fill(texts, "DELETE FROM t;".repeat(10_000));
    statement.execute("INSERT INTO t VALUES (1, 1)");

    assertThatThrownBy(() -> batch(true, texts)).hasMessageContaining("send it in parts");

    assertThat(statement.executeUpdate("DELETE FROM t")).isEqualTo(1);
  }

  @Test
  void analysisDoesNotRunTheQueryOfANewTable() throws SQLException {
    statement.execute("INSERT INTO t VALUES (1, 1), (2, 1)");

    batch(
        true,
        "CREATE TABLE child AS SELECT id, v + 1 FROM t LIMIT (SELECT max(v) FROM t); -- one row",
        "UPDATE child SET id = \"?column?\"");

    assertThat(value("SELECT group_concat(id) FROM child")).isEqualTo("2");
  }

  @Test
  void countersOutliveTheirLastTable() throws SQLException {
    String counted = "CREATE TABLE child(id INTEGER PRIMARY KEY AUTOINCREMENT)";
    statement.execute(counted + "; DROP TABLE child");

    batch(
        true,
        "DROP TABLE t",
        "DELETE FROM sqlite_sequence",
        counted,
        "INSERT INTO child VALUES (NULL)");

    assertThat(value("SELECT seq FROM sqlite_sequence")).isEqualTo("1");
  }
}
