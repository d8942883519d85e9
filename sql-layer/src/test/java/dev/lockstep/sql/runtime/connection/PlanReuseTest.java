package dev.lockstep.sql.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanReuseTest {
  private static final String BY_BOTH = "SELECT id FROM t WHERE a = ? AND b = ? ORDER BY c";

  private SqliteWriter writer;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    writer.reusePlans();
    define("CREATE TABLE t (id INTEGER PRIMARY KEY, a, b, c)");
    define("CREATE TABLE other (id INTEGER PRIMARY KEY)");
    writer.execute("INSERT INTO t VALUES (1, 5, 7, 0), (2, 5, 8, 0)");
  }

  @AfterEach
  void close() throws SQLException {
    writer.close();
  }

  @Test
  void parametersStayBoundSoThatSqliteNeedNotRecompile() throws SQLException {
    assertThat(rows(BY_BOTH, 5L, 7L)).containsExactly(1L);
    assertThat(rows(BY_BOTH, 5L, 8L)).containsExactly(2L);

    // sqlite-jdbc binds nothing for a null array.
    assertThat(rows(BY_BOTH, (Object[]) null)).containsExactly(2L);
  }

  @Test
  void limitFollowsItsParameter() throws SQLException {
    for (long limit : new long[] {1, 1, 2, 0, 2, 2, 1}) {
      assertThat(rows("SELECT id FROM t WHERE a = ? LIMIT ?", 5L, limit)).hasSize((int) limit);
    }
  }

  @Test
  void partialIndexServesOnlyItsOwnValues() throws SQLException {
    assertBothRowsAreFound();

    writer.execute("CREATE INDEX partly ON T (c) WHERE a = 5 AND b = 7");
    assertBothRowsAreFound();

    writer.forgetSchema();
    assertBothRowsAreFound();
  }

  private void assertBothRowsAreFound() throws SQLException {
    assertThat(rows(BY_BOTH, 5L, 7L)).containsExactly(1L);
    assertThat(rows(BY_BOTH, 5L, 8L)).containsExactly(2L);
  }

  @Test
  void samplesAffectOnlyStatementsOnTheirTable() throws SQLException {
    define("CREATE INDEX by_both ON t (a, b)");
    define("CREATE VIEW v AS SELECT a, b FROM t");
    define("ANALYZE");

    PlanReuse plans = new PlanReuse(writer.connection());

    assertThat(plans.isSafeFor(BY_BOTH)).isFalse();
    assertThat(plans.isSafeFor("SELECT b FROM v WHERE a = ?")).isFalse();
    assertThat(plans.isSafeFor("SELECT * FROM other WHERE id = ?")).isTrue();
  }

  @Test
  void tableIsRecognizedInAnySpellingAndBehindViews() throws SQLException {
    define("CREATE INDEX partly ON t (c) WHERE a = 5 AND b = 7");
    define("CREATE VIEW \"out\"\"er\" AS SELECT * FROM Middle");
    define("CREATE VIEW middle AS SELECT * FROM [T]");
    define("CREATE VIEW unrelated AS SELECT * FROM other");

    PlanReuse plans = new PlanReuse(writer.connection());

    for (String name : List.of("main.T", "'t'", "`t`", "[out\"er]")) {
      assertThat(plans.isSafeFor("SELECT * FROM " + name + " WHERE a = ?")).as(name).isFalse();
    }
    assertThat(plans.isSafeFor("SELECT * FROM unrelated WHERE id = ?")).isTrue();
  }

  @Test
  void cachedWriteSeesTheChangesOfThePreviousStatement() throws SQLException {
    define("CREATE INDEX partly ON t (c) WHERE a = 5");

    for (long base : new long[] {10, 20, 30}) {
      writer.execute("UPDATE t SET c = c + 1");
      assertThat(rows("INSERT INTO other VALUES (? + changes()) RETURNING id", base))
          .containsExactly(base + 2);
    }
  }

  /** SQLite compiles the subquery only if it sorts, which it does only for a small outer LIMIT. */
  @Test
  void limitOfASubqueryFollowsAParameterThatIsAlsoCompared() throws SQLException {
    define("CREATE INDEX by_a ON t (a)");
    writer.execute("UPDATE t SET c = 'text'");
    String sql =
        "SELECT id FROM t WHERE c = ?1 AND a > 0"
            + " ORDER BY id, b IN (SELECT b FROM t LIMIT ?1) LIMIT ?2";

    assertThat(rows(sql, 2L, 1L)).isEmpty();
    assertThatThrownBy(() -> rows(sql, "text", 1L)).hasMessageContaining("datatype mismatch");
  }

  @Test
  void limitOfASubqueryIsSafeOnlyWithDistinctParameters() throws SQLException {
    PlanReuse plans = new PlanReuse(writer.connection());
    String sql = "SELECT id FROM t WHERE c = %s AND b IN (SELECT b FROM t LIMIT %s)";

    assertThat(plans.isSafeFor(sql.formatted("?", "?"))).isTrue();
    assertThat(plans.isSafeFor(sql.formatted("?31", "?"))).isTrue();
    assertThat(plans.isSafeFor(sql.formatted("?32", "?"))).isFalse();
    assertThat(plans.isSafeFor(sql.formatted("?", "?1"))).isFalse();
    assertThat(plans.isSafeFor(sql.formatted(":n", ":n"))).isFalse();
    assertThat(plans.isSafeFor("SELECT id FROM t WHERE c = ?1 LIMIT ?1")).isTrue();
  }

  private void define(String sql) throws SQLException {
    writer.execute(sql);
    writer.forgetSchema();
  }

  private List<Object> rows(String sql, Object... parameters) throws SQLException {
    PreparedStatement query = writer.prepare(sql);
    List<Object> rows = new ArrayList<>();
    for (boolean onRow = Stepping.start(query, parameters); onRow; onRow = Stepping.next(query)) {
      rows.add(Stepping.value(query, 0));
    }
    Stepping.reset(query);
    return rows;
  }
}
