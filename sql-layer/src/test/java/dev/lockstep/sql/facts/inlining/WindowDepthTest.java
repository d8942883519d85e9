package dev.lockstep.sql.facts.inlining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WindowDepthTest {
  private static final int ROWS_THAT_OVERFLOW = 30_000;
  private static final String LONG_VIEW =
      "CREATE VIEW R(a) AS VALUES (1)" + ",(1)".repeat(ROWS_THAT_OVERFLOW);
  private static final String OUTER_VIEW = "CREATE VIEW o AS SELECT a FROM main.'r'";
  private static final String WINDOW = "SELECT (SELECT max(a) FROM O), rank() OVER () FROM t";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT (SELECT max(a) FROM r), row_number() OVER () FROM t",
        "SELECT rank() OVER (), b IS DISTINCT FROM 1, b IN r FROM t",
        "UPDATE t SET b = rank() OVER () + (b IN r) FROM (SELECT 1)",
        "DELETE FROM t ORDER BY rank() OVER (), b IN r LIMIT 1",
        "INSERT INTO t SELECT rank() OVER () FROM t ORDER BY (SELECT max(a) FROM r)"
      })
  void subqueryBesideAWindowFunctionLimitsTheRows(String sql) throws Exception {
    assertThat(analyze(WindowDepth.ROWS_MAX, sql)).isOne();
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(ROWS_THAT_OVERFLOW, sql))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT m, row_number() OVER () FROM (SELECT max(a) AS m FROM r), t",
        "SELECT rank() OVER () FROM t WHERE b IN (SELECT a FROM r)",
        "UPDATE t SET b = n FROM (SELECT rank() OVER () AS n FROM t) WHERE b IN r",
        "SELECT rank() OVER w FROM t WINDOW w AS (ORDER BY b IN r)",
        "SELECT rank() OVER () FROM t UNION ALL SELECT (SELECT max(a) FROM r)"
      })
  void subqueryElsewhereMayReadMoreRows(String sql) throws Exception {
    assertThat(analyze(ROWS_THAT_OVERFLOW, sql)).isOne();
  }

  @Test
  void rowsOfNestedValuesAddUp() {
    String sql = "SELECT rank() OVER (), b IN (VALUES ((SELECT max(a) FROM r)), (1)) FROM t";
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(WindowDepth.ROWS_MAX, sql))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "CREATE VIEW w AS "})
  void rowsOfViewsCountToo(String prefix) throws Exception {
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(prefix + WINDOW, LONG_VIEW, OUTER_VIEW))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CREATE VIEW w AS %s", "CREATE TRIGGER w INSERT ON t BEGIN %s; END"})
  void longViewIsRefusedIfAStoredWindowWouldReadIt(String reader) {
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(LONG_VIEW, OUTER_VIEW, reader.formatted(WINDOW)))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @Test
  void longViewDoesNotLimitWindowsOverOtherViews() throws Exception {
    assertThat(analyze(LONG_VIEW, "CREATE VIEW o(a) AS VALUES (1)", "CREATE VIEW w AS " + WINDOW))
        .isOne();
    assertThat(analyze(WINDOW, LONG_VIEW)).isOne();
  }

  /** Analyses the SQL with a table r of so many rows, and returns the number of statements. */
  private int analyze(int rows, String sql) throws Exception {
    return analyze("WITH r(a) AS (VALUES (1)" + ",(1)".repeat(rows - 1) + ") " + sql);
  }

  private int analyze(String sql, String... definitions) throws Exception {
    Path file = directory.resolve("db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE IF NOT EXISTS t (b)");
      for (String definition : definitions) {
        writer.execute(definition);
      }
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        return analyzer.analyze(sql).statements().size();
      }
    }
  }
}
