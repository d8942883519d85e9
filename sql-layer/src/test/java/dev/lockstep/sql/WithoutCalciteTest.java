package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.lower.analytical.QueryTranslation;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's tests run as a node does whose application has excluded Calcite. */
final class WithoutCalciteTest {
  @TempDir Path directory;

  @Test
  void onlyQueriesInStandardSqlAreMissing() throws Exception {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (n INTEGER)");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        assertThat(QueryTranslation.hasQueries()).isFalse();
        assertThat(analyzer.analyze("CREATE SEQUENCE s").statements()).isNotEmpty();
        assertThat(analyzer.describe("SELECT n, n + ? FROM t", 0).types().columns()).hasSize(2);
        assertThatThrownBy(() -> analyzer.analyze("SELECT n FROM t FETCH FIRST 1 ROW ONLY"))
            .isInstanceOf(StatementException.class)
            .hasMessageContaining("syntax error");
      }
    }
  }

  @Test
  void standardModeLacksOnlyAnalyticalForms() throws Exception {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      SqlMode.markStandard(writer.connection());
      writer.execute("CREATE TABLE t (n INTEGER)");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        assertThat(analyzer.analyze("(TABLE t) MINUS VALUES 1").statements()).hasSize(1);
        assertThatThrownBy(() -> analyzer.analyze("SELECT n FROM t GROUP BY ROLLUP (n)"))
            .hasMessageContaining("ROLLUP without the module lockstep-calcite");
      }
    }
  }
}
