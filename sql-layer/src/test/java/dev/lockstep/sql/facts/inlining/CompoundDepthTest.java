package dev.lockstep.sql.facts.inlining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these statements, # stands for many terms of a compound query. */
final class CompoundDepthTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*) FROM (SELECT max(a) FROM (SELECT 1 a #) #)",
        "WITH c(a) AS (SELECT 1 #), d AS MATERIALIZED (SELECT max(a) FROM C #) SELECT * FROM d",
        "SELECT 1 IN (SELECT 1 #) #",
        "INSERT INTO t SELECT max(a) FROM V #",
        "CREATE VIEW w AS SELECT max(a) FROM \"v\" #"
      })
  void nestedCompoundsAddUp(String sql) throws Exception {
    assertThat(analyze(sql, 325)).isOne();
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(sql, 499))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM (SELECT 1 #) UNION ALL SELECT * FROM (SELECT 1 #) UNION ALL SELECT * FROM v",
        "SELECT 1 # UNION ALL SELECT max(a) FROM v",
        "WITH c AS (SELECT 1 #), d AS (SELECT 1 #) SELECT * FROM c, d",
        "CREATE VIEW IF NOT EXISTS v AS SELECT 1 #",
        "CREATE TRIGGER g INSERT ON t BEGIN SELECT 1 #; SELECT 1 #; END"
      })
  void compoundsSideBySideDoNot(String sql) throws Exception {
    assertThat(analyze(sql, 498)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {" EXCEPT SELECT 1", " INTERSECT SELECT 1"})
  void otherOperatorsTakeMoreStack(String term) throws Exception {
    String sql = "SELECT 1 IN (SELECT 1 #) #";

    assertThat(analyze(sql.replace("#", term.repeat(267)), 1)).isOne();
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(sql.replace("#", term.repeat(325)), 2))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1 #, '",
        "SELECT 1 #, \"",
        "SELECT 1 #, [",
        "SELECT 1) # UNION",
        "CREATE VIEW",
        "CREATE VIEW '"
      })
  void incompleteStatementIsASyntaxError(String sql) {
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(sql, 1))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("42601"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM t WHERE (b, b) IN (VALUES (1, sum(1) OVER ()) %s)",
        "SELECT b FROM t WHERE (b, b) IN (VALUES (b, 1) %s, (1, abs(rank() OVER ())))",
        "SELECT b FROM t WHERE (b, b) IN ((1, sum(1) OVER ()) %s)"
      })
  void rowsOfAListWithAWindowFunctionAreTerms(String sql) throws Exception {
    assertThat(analyze(sql.formatted(", (b, 1)".repeat(480)), 1)).isOne();
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyze(sql.formatted(", (b, 1)".repeat(20_000)), 2))
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rank() OVER () FROM t WHERE (b, b) IN ((b, 1) %s)",
        "SELECT b FROM t WHERE (b, b) IN (VALUES (1, (SELECT rank() OVER ())) %s)"
      })
  void windowFunctionOfAnotherQueryDoesNotLimitAList(String sql) throws Exception {
    assertThat(analyze(sql.formatted(", (b, 1)".repeat(4_000)), 1)).isOne();
  }

  private int analyze(String sql, int count) throws Exception {
    String terms = " UNION ALL SELECT 1".repeat(count);
    Path file = directory.resolve("db" + count);
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (b)");
      writer.execute("CREATE VIEW v AS SELECT 1 a" + terms);
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        return analyzer.analyze(sql.replace("#", terms)).statements().size();
      }
    }
  }
}
