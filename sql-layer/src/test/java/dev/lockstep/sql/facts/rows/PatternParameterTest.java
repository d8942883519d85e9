package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.Database.Call;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PatternParameterTest {
  private static final List<Object> VALUES =
      List.of(
          "",
          "cat",
          "CAT",
          "c%t",
          "c!t",
          "c@x",
          "cZ",
          "éa",
          "Éa",
          "c😀",
          "12",
          12L,
          -1.5,
          "Cat".getBytes(StandardCharsets.UTF_8));

  private static final List<Object> PATTERNS =
      Arrays.asList(
          null, 12L, "", "%", "*", "cat", "Ca%", "Ca*", "c_t", "c?t", "c[a]t", "c!%%", "c!!%",
          "c1at", "c@%", "cZ%", "é%", "é*", "c😀%", "1%", "1*", "-*", "cat\0s");

  private static Database database;

  @BeforeAll
  static void open(@TempDir Path directory) throws SQLException {
    database =
        new Database(
            directory.resolve("db"),
            List.of(
                "CREATE TABLE t (exact TEXT UNIQUE, folded TEXT COLLATE NOCASE UNIQUE, mixed"
                    + " UNIQUE)"));
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @CsvSource({"folded LIKE ?, Ca%", "folded LIKE ? ESCAPE '!', ca!t%", "exact GLOB ?, ca*"})
  void prefixNarrowsTheRange(String condition, String pattern) throws SQLException {
    Call query = Call.of("SELECT * FROM t WHERE " + condition, pattern);

    assertThat(overlaps(query, "cat")).isTrue();
    assertThat(overlaps(query, "c")).isFalse();
    assertThat(overlaps(query, "cb")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "folded LIKE ?",
        "folded NOT LIKE ?",
        "folded LIKE ? ESCAPE '!'",
        "folded LIKE ? ESCAPE '1'",
        "like(?, folded, '!')",
        "exact LIKE ?",
        "exact GLOB ?",
        "folded GLOB ?",
        "mixed GLOB ?",
        "exact GLOB ?1 OR folded LIKE ?1"
      })
  void rangeContainsEveryMatch(String condition) throws SQLException {
    int matches = 0;
    for (Object pattern : PATTERNS) {
      Call query = Call.of("SELECT 1 FROM t WHERE " + condition, pattern);
      for (Object value : VALUES) {
        if (finds(query, value)) {
          matches++;
          assertThat(overlaps(query, value)).as("%s finds %s", query, value).isTrue();
        }
      }
    }
    assertThat(matches).isPositive();
  }

  @Test
  void onePatternWithoutAPrefixWidensItsBatch() throws SQLException {
    String sql = "DELETE FROM t WHERE exact GLOB ?";
    Object[] first = {"a*"};

    assertThat(overlaps(new Call(sql, List.of(first, new Object[] {"b*"})), "cat")).isFalse();
    assertThat(overlaps(new Call(sql, List.of(first, new Object[] {"*t"})), "cat")).isTrue();
  }

  private static boolean finds(Call query, Object value) throws SQLException {
    String withoutRow = database.run(query);
    database.mark();
    database.run(insertOf(value));
    String withRow = database.run(query);
    database.undo();
    return !withRow.equals(withoutRow);
  }

  private static boolean overlaps(Call call, Object value) throws SQLException {
    return Database.overlap(
        database.ranges(call).reads(call.rows()),
        database.effects(insertOf(value), true).changes());
  }

  private static Call insertOf(Object value) {
    return Call.of("INSERT INTO t VALUES (?1, ?1, ?1)", value);
  }
}
