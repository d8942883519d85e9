package dev.lockstep.sql.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TableStatisticsTest {
  private static final String FILL =
      "INSERT INTO t WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
          + " SELECT i, nullif(i % 17, 0), char(65 + i % 13 + 32 * (i % 2)) FROM n";

  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = Connections.memory();
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  private List<String> stored() throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT * FROM sqlite_stat1 ORDER BY tbl, idx")) {
      while (row.next()) {
        rows.add(row.getString(1) + "|" + row.getString(2) + "|" + row.getString(3));
      }
    }
    return rows;
  }

  private boolean isDue() throws SQLException {
    return TableStatistics.measure("t", connection).differMuchFromStored(connection);
  }

  private void store(TableStatistics statistics) throws SQLException {
    execute(String.join(";", statistics.definitions()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE t (id INTEGER PRIMARY KEY, a, b)",
        "CREATE TABLE T (id UNIQUE, a, b); CREATE INDEX \"it's\" ON t (a DESC, b COLLATE NOCASE)",
        "CREATE TABLE t (id INTEGER PRIMARY KEY, a, b); CREATE INDEX i ON t (b, id)",
        "CREATE TABLE t (id, a, b, PRIMARY KEY (b, id)) WITHOUT ROWID; CREATE INDEX i ON t (a)"
      })
  void numbersAreThoseOfAnalyze(String schema) throws SQLException {
    execute(schema);
    execute(FILL);
    store(TableStatistics.measure(TableStatistics.tableAfter("", connection), connection));
    List<String> measured = stored();

    execute("ANALYZE");

    assertThat(measured).isNotEmpty().isEqualTo(stored());
  }

  @Test
  void onlyLargeChangesOfSizeOrDistributionCount() throws SQLException {
    execute("CREATE TABLE t (id, a, b); CREATE INDEX i ON t (a)");
    assertThat(isDue()).isFalse();
    execute(FILL);
    assertThat(isDue()).isTrue();
    execute("ANALYZE");

    execute("DELETE FROM t WHERE id > 4000");
    assertThat(isDue()).isFalse();
    execute("UPDATE t SET a = id");
    assertThat(isDue()).isTrue();
    execute("ANALYZE; DELETE FROM t WHERE id > 1000");
    assertThat(isDue()).isTrue();
  }

  @Test
  void partialComputedAndDroppedIndexesGetNothing() throws SQLException {
    execute("CREATE TABLE t (id, a, b); CREATE INDEX kept ON t (id); CREATE INDEX gone ON t (a)");
    execute("CREATE INDEX part ON t (a) WHERE a > 3; CREATE INDEX computed ON t (lower(b))");
    execute(FILL);
    TableStatistics statistics = TableStatistics.measure("t", connection);
    execute("DROP INDEX gone");

    store(statistics);

    assertThat(stored()).containsExactly("t|kept|5000 1");
    assertThat(isDue()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE FROM t WHERE id > 1", "UPDATE t SET a = 'done'"})
  void tinyOrUniformTableKeepsItsIndex(String change) throws SQLException {
    execute("CREATE TABLE t (id, a, b); CREATE INDEX i ON t (a);" + FILL + ";" + change);

    store(TableStatistics.measure("t", connection));
    execute("ANALYZE sqlite_schema");

    try (Statement statement = connection.createStatement();
        ResultSet plan =
            statement.executeQuery("EXPLAIN QUERY PLAN SELECT * FROM t WHERE a IN (1, 2, 3)")) {
      assertThat(plan.getString("detail")).startsWith("SEARCH t USING INDEX i");
    }
    assertThat(isDue()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lower(b)", "a"})
  void currentResultOfAnalyzeStays(String key) throws SQLException {
    execute("CREATE TABLE t (id, a, b); CREATE INDEX i ON t (" + key + ");" + FILL);
    execute("UPDATE t SET a = 'done'; ANALYZE");

    assertThat(isDue()).isFalse();
  }
}
