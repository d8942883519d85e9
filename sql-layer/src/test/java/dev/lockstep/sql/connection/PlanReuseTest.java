package dev.lockstep.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;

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
