package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Statements whose meaning a translation could change: by scopes, precedence or NULL. */
final class TranslatedResultsTest {
  @TempDir Path directory;

  static List<String[]> cases() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/translated-results.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(" => ", 2))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void keepsItsMeaningOrIsRefused(String sql, String expected) throws Exception {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, s TEXT)");
      writer.execute(
          "INSERT INTO t VALUES (1, 1, 30, 'abc'), (2, 1, 20, 'Abd'), (3, 2, 20, 'x'), (4, NULL, 5,"
              + " NULL)");
      writer.execute("CREATE TABLE u (id INT PRIMARY KEY, a INT, v INT)");
      writer.execute("INSERT INTO u VALUES (1, 1, 7), (2, 1, 8), (3, 3, NULL)");

      writer.execute("CREATE VIEW all_of_t AS SELECT * FROM t");
      writer.beginStatement(0, 0, 0);
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        String translated = analyzer.analyze(sql).statements().get(0).sql();
        assertThat(rowsOf(translated, writer)).as(translated).isEqualTo(expected);
      } catch (StatementException refusal) {
        assertThat(refusal).hasMessageContaining("not supported: " + expected);
      }
    }
  }

  static String rowsOf(String sql, SqliteWriter writer) throws SQLException {
    StringJoiner all = new StringJoiner(", ").setEmptyValue("no rows");
    try (ResultSet rows = writer.prepare(sql).executeQuery()) {
      while (rows.next()) {
        StringJoiner row = new StringJoiner(" ");
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          row.add(rows.getString(i));
        }
        all.merge(row);
      }
    }
    return all.toString();
  }
}
