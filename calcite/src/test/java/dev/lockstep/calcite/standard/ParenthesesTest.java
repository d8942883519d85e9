package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calcite and SQLite rank some operators differently; a translation must keep their grouping. */
final class ParenthesesTest {
  /** Operations in which # stands for an operand. */
  private static final List<String> OPERATIONS = operations();

  private static List<String> operations() {
    List<String> all =
        new ArrayList<>(
            List.of(
                "-#",
                "~#",
                "# COLLATE NOCASE",
                "NOT #",
                "# IS NULL",
                "# IS NOT TRUE",
                "# IN (0, 2)",
                "# NOT IN (SELECT 1)",
                "# BETWEEN 1 AND b",
                "b BETWEEN # AND 2",
                "b BETWEEN 1 AND #"));
    for (String operator :
        List.of(
            "||",
            "*",
            "/",
            "%",
            "&",
            "<<",
            "|",
            "+",
            "-",
            "<",
            ">=",
            "=",
            "<>",
            "LIKE",
            "NOT LIKE",
            "GLOB",
            "IS DISTINCT FROM",
            "IS NOT DISTINCT FROM",
            "AND",
            "OR")) {
      all.add("# " + operator + " b");
      all.add("c " + operator + " #");
    }
    return all;
  }

  /** Returns all pairs with parentheses, and those with a bit operator also without. */
  private static List<String> expressions() {
    List<String> all = new ArrayList<>();
    for (String outer : OPERATIONS) {
      for (String inner : OPERATIONS) {
        String operand = inner.replace("#", "a");
        all.add(outer.replace("#", "(" + operand + ")"));
        if (inner.contains("&") || inner.contains("<<")) {
          all.add(outer.replace("#", operand));
        }
      }
    }
    return all;
  }

  @Test
  void everyPairOfOperatorsKeepsItsResult(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("data.db");
    List<String> different = new ArrayList<>();
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute(
          "CREATE TABLE t AS WITH n(v) AS (VALUES (0), (1), (2), (-3), (NULL)) SELECT x.v a, y.v b,"
              + " z.v c FROM n x, n y, n z");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        for (String expression : expressions()) {
          String query = "SELECT group_concat(quote(" + expression + ")) FROM t";
          String translated =
              analyzer.analyze(query + " FETCH FIRST ROW ONLY").statements().get(0).sql();
          if (!valueOf(translated, writer).equals(valueOf(query, writer))
              || !treeOf(translated, Dialect.SQLITE).equals(treeOf(translated, Dialect.EXTENDED))) {
            different.add(expression);
          }
        }
      }
    }
    assertThat(different).isEmpty();
  }

  private static StatementTree treeOf(String sql, Dialect dialect) throws StatementException {
    return ParsedStatement.of(sql, dialect).tree();
  }

  private static String valueOf(String query, SqliteWriter writer) throws SQLException {
    try (ResultSet row = writer.prepare(query).executeQuery()) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }
}
