package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Translated forms combine with SQLite's own syntax, wherever a query can stand and in either mode.
 */
final class BothModesTest {
  private static final String REFUSED = "refused: ";
  private static final String TABLES =
      """
      CREATE TABLE t (id INTEGER PRIMARY KEY, a INT, b INT, s TEXT, j JSON) ;;
      CREATE TABLE u (id INTEGER PRIMARY KEY, v INT DEFAULT 5) ;;
      INSERT INTO t VALUES
        (1, 1, 30, 'a', '{"k":"x"}'), (2, 1, 20, 'B', '{"k":"y"}'), (3, 2, 10, 'c', '{"k":"x"}') ;;
      INSERT INTO u VALUES (1, 7), (2, 8) ;;
      """;

  @TempDir Path directory;

  static Stream<Arguments> cases() throws IOException {
    return Files.readString(Path.of("src/test/resources/translated-in-both-modes.txt"))
        .replaceAll("\\R +", " ")
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(" => ", 2))
        .flatMap(parts ->
            Stream.of(false, true).map(standard -> Arguments.of(standard, parts[0], parts[1])));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void givesItsRowsOrIsRefusedByName(boolean standard, String script, String expected)
      throws Exception {
    if (expected.startsWith(REFUSED)) {
      // If the modes word an error differently, the standard mode's words come last.
      String[] messages = expected.substring(REFUSED.length()).split(" \\|\\| ", -1);
      assertThatThrownBy(() -> run(standard, script))
          .isInstanceOf(StatementException.class)
          .hasMessageContaining(messages[standard ? messages.length - 1 : 0]);
    } else {
      assertThat(run(standard, script)).isEqualTo(expected);
    }
  }

  @Test
  void standardModeIntersectsFirst() throws Exception {
    assertThat(run(true, "SELECT 1 UNION SELECT 2 INTERSECT SELECT 3")).isEqualTo("1");
  }

  @Test
  void standardModeTranslatesACheck() {
    assertThatThrownBy(() ->
            run(
                true,
                "CREATE TABLE n (a INT CHECK (a BETWEEN SYMMETRIC 3 AND 1)) ;; INSERT INTO n"
                    + " VALUES (4)"))
        .hasMessageContaining("CHECK constraint failed");
  }

  @Test
  void ungroupedColumnIsAGroupingError() {
    assertThatThrownBy(() -> run(true, "SELECT b FROM t GROUP BY ROLLUP (a)"))
        .hasMessageEndingWith("[42803]");
  }

  @Test
  void longAnalyticalQueryIsRefused() {
    assertThatThrownBy(() -> run(true, "SELECT 1 = ALL (1" + ", 1".repeat(33_000) + ")"))
        .hasMessageEndingWith("[54000]");
  }

  private String run(boolean standard, String script) throws StatementException, SQLException {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.offerAllFunctions();
      if (standard) {
        SqlMode.markStandard(writer.connection());
      }
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        String rows = null;
        for (String sql : (TABLES + script).split(";;", -1)) {
          for (AnalyzedStatement statement : analyzer.analyze(sql).statements()) {
            writer.beginStatement(0, 0, 0);
            if (statement.returnsRows()) {
              rows = TranslatedResultsTest.rowsOf(statement.sql(), writer);
            } else {
              writer.execute(statement.sql());
            }
          }
          analyzer.schemaChanged(writer.schemaVersion());
        }
        return rows;
      }
    }
  }
}
