package dev.lockstep.sql.facts.inlining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these templates, # stands for a level of a chain, and @ for the previous level. */
final class InliningLimitTest {
  /** Beyond the limit, but few enough that SQLite survives if the limit does not work. */
  private static final int LEVELS = 13;

  private static final String TRIPLING = "# AS (SELECT iif(x > 0, x, -x) AS x FROM @)";
  private static final String VIEW = "CREATE VIEW #(x) AS SELECT iif(x > 0, x, -x) FROM @";
  private static final String COLUMN = "# AS (iif(@ > 0, @, -@))";

  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    writer = SqliteWriter.open(directory.resolve("db"));
    writer.execute("CREATE TABLE c0 (x UNIQUE)");
    analyzer = StatementAnalyzer.open(directory.resolve("db"));
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TRIPLING,
        "#(X) AS NOT MATERIALIZED (SELECT max(p.x, -p.x, 2 * P.x) FROM @ p)",
        "# AS (SELECT * FROM (SELECT iif(x > 0, x, -x) x FROM @))",
        "# AS (SELECT (SELECT iif(x > 0, x, -x)) x FROM @)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ ORDER BY 1)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ UNION ALL SELECT x + 1 FROM c0)",
        "# AS (SELECT p.x * p.x + p.x x FROM c0 b LEFT JOIN @ p WHERE p.x > 0)"
      })
  void repeatedColumnsGrowExponentially(String level) throws Exception {
    assertAccepted(chain(level, 6));
    assertRefused(chain(level, LEVELS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# AS MATERIALIZED (SELECT iif(x > 0, x, -x) x FROM @)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ LIMIT -1 OFFSET 0)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ LIMIT 5)",
        "# AS (SELECT DISTINCT iif(x > 0, x, -x) x FROM @)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ UNION SELECT x FROM c0)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ UNION ALL SELECT x FROM c0)",
        "# AS (SELECT iif(p.x > 0, p.x, -p.x) x FROM c0 b LEFT JOIN @ p)",
        "# AS (SELECT iif(x > 0, x, -x) x, rank() OVER () FROM @ WHERE x > 0)",
        "# AS (SELECT iif(x > 0, x, -x) x, rank() OVER w FROM @ WHERE x > 0 WINDOW w AS ())",
        "# AS (SELECT DISTINCT iif(p.x > 0, p.x, -p.x) x FROM @ p JOIN c0 b ON p.x = b.x)",
        "# AS (SELECT min(x) + max(x) + sum(x) x FROM @ WHERE x > 0)",
        "# AS (SELECT iif(x > 0, x, lag(x) OVER ()) x FROM @)",
        "# AS (SELECT iif(x > 0, x, -x) x FROM @ UNION ALL SELECT x FROM # WHERE 0)",
        "# AS (SELECT x + (SELECT sum(x * x) FROM c0 WHERE x > 0) x FROM @)",
        "# AS (SELECT *, iif(x > 0, x, -x) AS # FROM @)"
      })
  void chainsThatDoNotGrowAreAccepted(String level) throws Exception {
    assertAccepted(chain(level, 20));
  }

  @Test
  void eachUseOfACommonTableIsACopy() throws Exception {
    String doubling = "# AS MATERIALIZED (SELECT p.x FROM @ p, @ q)";
    assertAccepted(chain(doubling, 8));
    assertRefused(chain(doubling, 18).replace("c0", "(SELECT 1 x)"));
  }

  @Test
  void singleSubqueryCounts() {
    String many = "max(x" + ", x".repeat(99) + ")";
    String more = many + (" + " + many).repeat(11);
    assertRefused("SELECT " + more + " FROM (SELECT " + more + " x FROM c0)");
  }

  @Test
  void columnsOfUsingCount() {
    assertRefused("SELECT count(*) FROM c0 JOIN (" + chain(TRIPLING, LEVELS) + ") USING (x)");
  }

  @Test
  void longReportWithSortedStepsIsAccepted() throws Exception {
    assertAccepted(chain("# AS (SELECT *, iif(x > 0, x, -x) AS # FROM @ ORDER BY x)", 40));
    assertAccepted(chain("# AS (SELECT round(x * 1.1, 2) x FROM @ WHERE x > 0 ORDER BY 1)", 40));
  }

  @Test
  void conditionsAreInlinedWithoutFlattening() {
    assertRefused(chain(TRIPLING.replace("SELECT", "SELECT DISTINCT"), LEVELS) + " WHERE x = 1");
  }

  @Test
  void unusedColumnsDoNotCount() throws Exception {
    assertAccepted("SELECT count(*) FROM (" + chain(TRIPLING, LEVELS) + ")");
  }

  @Test
  void termsOfAConditionArePushedDownSeparately() {
    String distinct = chain(TRIPLING.replace("SELECT", "SELECT DISTINCT"), LEVELS);
    assertRefused("SELECT 1 FROM (" + distinct + ") p JOIN c0 ON p.x > c0.x AND p.x = 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s WHERE x = 1 UNION ALL SELECT x FROM c" + LEVELS,
        "SELECT 1 FROM (%s) p LEFT JOIN c0 ON p.x = 1"
      })
  void conditionsStayOutOfSharedTablesAndOuterJoins(String query) throws Exception {
    assertAccepted(query.formatted(chain(TRIPLING.replace("SELECT", "SELECT DISTINCT"), LEVELS)));
  }

  @Test
  void volatileConditionStaysOutOfSubqueries() throws Exception {
    String distinct = chain(TRIPLING.replace("SELECT", "SELECT DISTINCT"), LEVELS);

    assertAccepted(distinct + " WHERE x > abs(random())");
    assertRefused(distinct + " WHERE x > 0 AND random() > 0");
  }

  @Test
  void wideQueryIsRefusedOnlyIfAllColumnsAreRead() throws Exception {
    String wide = "SELECT x" + ", x".repeat(200) + " FROM (" + chain(TRIPLING, 8) + ") LIMIT 1";
    assertAccepted("CREATE VIEW v AS " + wide);
    assertAccepted("SELECT x FROM (" + wide + ")");
    assertRefused(wide);
  }

  @Test
  void materializedTableCountsOnce() throws Exception {
    assertAccepted(
        "WITH m AS MATERIALIZED ("
            + chain(TRIPLING, 9)
            + ") SELECT 1"
            + ", (SELECT x FROM m)".repeat(40));
  }

  @Test
  void literalsCountByLength() {
    assertRefused(
        chain(TRIPLING, 9).replace("c0", "(SELECT x || '" + "a".repeat(10_000) + "' x FROM c0)"));
  }

  @Test
  void statementBeforeASyntaxErrorCounts() {
    assertRefused(chain(TRIPLING, LEVELS) + " WHER x = 1");
  }

  @Test
  void depthsAddUp() {
    assertRefused(chain("# AS (SELECT x" + "+1".repeat(300) + " AS x FROM @)", 70));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EXPLAIN %s",
        "%s UNION SELECT 1 INTERSECT SELECT 1",
        "INSERT INTO c0 %s",
        "INSERT INTO c0 VALUES (1) ON CONFLICT DO UPDATE SET x = (%s)",
        "UPDATE c0 SET x = p.x FROM (%s) p",
        "DELETE FROM c0 WHERE x IN (%s)",
        "DELETE FROM c0 RETURNING (%s)",
        "CREATE TABLE t AS %s",
        "CREATE VIEW v AS %s",
        "CREATE TRIGGER g INSERT ON c0 BEGIN SELECT (%s); END"
      })
  void everyKindOfStatementIsChecked(String statement) throws Exception {
    assertAccepted(statement.formatted(chain(TRIPLING, 3)));
    assertRefused(statement.formatted(chain(TRIPLING, LEVELS)));
  }

  @Test
  void storedViewsCountAndCanBeDropped() throws Exception {
    for (String view : levels(VIEW, LEVELS)) {
      writer.execute(view);
    }
    assertAccepted("SELECT * FROM c6");
    assertRefused("SELECT * FROM main.C" + LEVELS);
    assertAccepted("DROP VIEW c" + LEVELS);
  }

  @Test
  void viewsOfTheSameScriptCount() {
    assertRefused(String.join(";", levels(VIEW, LEVELS)));
  }

  @Test
  void virtualColumnsAreInlinedButStoredOnesAreNot() throws Exception {
    assertRefused(table(COLUMN, LEVELS));
    assertAccepted(table(COLUMN + " STORED", LEVELS));
  }

  @Test
  void addedColumnCountsWithTheExistingOnes() throws Exception {
    writer.execute(table(COLUMN, 9));
    assertAccepted("ALTER TABLE t ADD d AS (c9 + 1)");
    assertRefused("ALTER TABLE main.t ADD COLUMN d AS (c9" + " + c9".repeat(80) + ")");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT (SELECT",
        "SELECT (SELECT 1) ORDER BY 1 NULLS",
        "CREATE TABLE t (a AS (",
        "SELECT (SELECT ?99999999999)",
        "WITH a AS (SELECT * FROM b), b AS (SELECT * FROM a) SELECT * FROM a"
      })
  void sqliteReportsInvalidStatements(String sql) {
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyzer.analyze(sql))
        .withMessageNotContaining("inlined");
  }

  private static List<String> levels(String template, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> template.replace("#", "c" + i).replace("@", "c" + (i - 1)))
        .toList();
  }

  private static String chain(String level, int count) {
    return "WITH " + String.join(", ", levels(level, count)) + " SELECT x FROM c" + count;
  }

  private static String table(String column, int count) {
    return "CREATE TABLE t (c0, " + String.join(", ", levels(column, count)) + ")";
  }

  private void assertAccepted(String sql) throws Exception {
    assertThat(analyzer.analyze(sql).statements()).isNotEmpty();
  }

  private void assertRefused(String sql) {
    assertThatExceptionOfType(StatementException.class)
        .isThrownBy(() -> analyzer.analyze(sql))
        .withMessageContaining("inlined")
        .satisfies(refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }
}
