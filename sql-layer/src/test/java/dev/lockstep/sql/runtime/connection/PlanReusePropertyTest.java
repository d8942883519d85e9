package dev.lockstep.sql.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cached statement gives the same rows, in the same order, or the same error as a newly compiled
 * one, whichever parameters it had before. For a longer search, set {@code -Dplans.queries}.
 */
class PlanReusePropertyTest {
  private static final int QUERIES = Integer.getInteger("plans.queries", 100);
  private static final int EXECUTIONS = 30;

  private static final Object[] VALUES = {0L, 1L, 0L, 1L, 2L, 2L, 3L, -1L, 1.0, "w1%", "w2", null};

  private static final String[] TABLES = {
    "t, u WHERE t.b = u.b",
    "t, u WHERE t.id = u.id",
    "t LEFT JOIN u ON u.id = t.c WHERE true",
    "t, (SELECT * FROM u LIMIT ?) AS u WHERE t.a = u.a",
    "t, u, words WHERE words MATCH 'w1' AND words.rowid = t.id AND t.a = u.a"
  };

  private static final String[] CONDITIONS = {
    "t.c = ?",
    "u.c = ?",
    "t.c = ? AND u.c = ?",
    "t.a = ? AND t.b = ?",
    "u.b > ?",
    "t.s LIKE ?",
    "(t.a = ? OR t.s LIKE ? AND t.c IS ?)",
    "u.id IN (SELECT rowid FROM words LIMIT ? OFFSET ?)"
  };

  private static final String[] ENDINGS = {
    "",
    " LIMIT ?",
    " ORDER BY u.b LIMIT ? OFFSET ?",
    " ORDER BY t.id, t.b IN (SELECT b FROM u LIMIT ?) LIMIT ?"
  };

  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX by_b ON u (b)",
        "CREATE INDEX partly ON t (c) WHERE a = 1 AND b = 2",
        "ANALYZE"
      })
  void cachedStatementBehavesLikeANewOne(String definition, @TempDir Path directory)
      throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("data.db"))) {
      writer.reusePlans();
      createTables(writer);
      writer.execute(definition);
      writer.forgetSchema();
      for (int i = 0; i < QUERIES; i++) {
        compare(writer, randomQuery());
      }
    }
  }

  private static void createTables(SqliteWriter writer) throws SQLException {
    for (String table : List.of("t", "u")) {
      writer.execute(
          "CREATE TABLE " + table + " (id INTEGER PRIMARY KEY, a, b, c, s TEXT COLLATE NOCASE)");
      writer.execute(
          "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 30) INSERT INTO "
              + table
              + " SELECT i, i * i % 5, i % 4, i % 3, 'w' || (i * 7 % 13) FROM n");
    }
    writer.execute("CREATE INDEX by_a ON t (a DESC, b)");
    writer.execute("CREATE INDEX by_s ON t (s)");
    writer.execute("CREATE VIRTUAL TABLE words USING fts5(s)");
    writer.execute("INSERT INTO words SELECT s FROM t");
  }

  /** Returns a join whose parameters are distinct, or repeated, or numbered above 32. */
  private String randomQuery() {
    String sql =
        "SELECT t.id * 100 + u.id FROM %s AND %s AND %s%s"
            .formatted(pick(TABLES), pick(CONDITIONS), pick(CONDITIONS), pick(ENDINGS));
    return switch (random.nextInt(3)) {
      case 0 -> sql;
      case 1 -> Pattern.compile("\\?").matcher(sql).replaceAll(m -> "?" + random.nextInt(1, 4));
      default -> sql.replaceFirst("\\?", "?31");
    };
  }

  /** Changes one parameter at a time, so that SQLite often sees no reason to recompile. */
  private void compare(SqliteWriter writer, String sql) throws SQLException {
    Object[] values = new Object[writer.prepare(sql).getParameterMetaData().getParameterCount()];
    Arrays.fill(values, 2L);
    for (int i = 0; i < EXECUTIONS; i++) {
      values[random.nextInt(values.length > 30 ? 30 : 0, values.length)] = pick(VALUES);
      try (PreparedStatement fresh = writer.connection().prepareStatement(sql)) {
        assertThat(outcome(writer.prepare(sql), values))
            .as("%s with %s", sql, Arrays.toString(values))
            .isEqualTo(outcome(fresh, values));
      }
    }
  }

  private static List<Object> outcome(PreparedStatement query, Object[] values)
      throws SQLException {
    List<Object> outcome = new ArrayList<>();
    try {
      for (boolean onRow = Stepping.start(query, values); onRow; onRow = Stepping.next(query)) {
        outcome.add(Stepping.value(query, 0));
      }
    } catch (SQLException e) {
      outcome.add("error " + e.getErrorCode());
    }
    Stepping.reset(query);
    return outcome;
  }

  private <T> T pick(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }
}
