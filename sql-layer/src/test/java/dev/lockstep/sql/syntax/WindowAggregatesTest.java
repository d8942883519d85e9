package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares Java's window aggregates with SQLite's. An unguarded frame ends the JVM. */
final class WindowAggregatesTest {
  private static final List<String> BEFORE =
      List.of("0 PRECEDING", "1 PRECEDING", "? PRECEDING", "3 PRECEDING");
  private static final List<String> AFTER =
      List.of("0 FOLLOWING", "1 FOLLOWING", "? FOLLOWING", "9 FOLLOWING");

  @Test
  void everyFrameGivesTheValuesOfSqlite(@TempDir Path directory) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("db"))) {
      writer.offerAllFunctions();
      writer.execute("CREATE TABLE t (k, v)");
      writer.execute("INSERT INTO t VALUES (NULL, 1), (1, 2), (1, 4), (2, NULL), (4, 8), (5, 16)");
      for (String window :
          product(
              List.of(
                  List.of("", "FILTER (WHERE v > ?)"),
                  List.of("OVER (ORDER BY k"),
                  List.of("ROWS", "RANGE", "GROUPS"),
                  frames(),
                  List.of("", "EXCLUDE CURRENT ROW", "EXCLUDE TIES"),
                  List.of(") FROM t")))) {
        assertThat(run(writer, "SELECT lockstep_sum(v * ?) " + window))
            .as(window)
            .isEqualTo(run(writer, "SELECT sum(v * ?) " + window));
        assertThat(run(writer, "SELECT regr_avgy(v * ?, 1) " + window))
            .as(window)
            .isEqualTo(run(writer, "SELECT avg(v * ?) " + window));
      }
    }
  }

  @Test
  void invalidOffsetOfAReversedFrameIsReported(@TempDir Path directory) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("db"))) {
      String query = "SELECT var_pop(1) OVER (ROWS BETWEEN 1.5 PRECEDING AND 2 PRECEDING)";
      assertThatThrownBy(() -> run(writer, query)).hasMessageContaining("non-negative integer");
    }
  }

  private static List<String> frames() {
    List<List<String>> kinds =
        List.of(
            List.of("UNBOUNDED PRECEDING"),
            BEFORE,
            List.of("CURRENT ROW"),
            AFTER,
            List.of("UNBOUNDED FOLLOWING"));
    List<String> frames = new ArrayList<>(BEFORE);
    for (int start = 0; start < kinds.size() - 1; start++) {
      for (int end = Math.max(1, start); end < kinds.size(); end++) {
        frames.addAll(
            product(List.of(List.of("BETWEEN"), kinds.get(start), List.of("AND"), kinds.get(end))));
      }
    }
    return frames;
  }

  private static List<Double> run(SqliteWriter writer, String sql) throws SQLException {
    PreparedStatement query = writer.prepare(WindowAggregates.guard(sql));
    for (int i = 1; i <= query.getParameterMetaData().getParameterCount(); i++) {
      query.setInt(i, i);
    }
    List<Double> values = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        values.add(rows.getObject(1) == null ? null : rows.getDouble(1));
      }
    }
    return values;
  }

  private static List<String> product(List<List<String>> choices) {
    List<String> texts = List.of("");
    for (List<String> choice : choices) {
      texts =
          texts.stream().flatMap(text -> choice.stream().map(next -> text + " " + next)).toList();
    }
    return texts;
  }
}
