package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecompilationTest {
  private static final String TABLE = "CREATE TABLE t (a DECIMAL(6,2), b INT);";
  private static final String WIDEN = "ALTER TABLE t ALTER a TYPE DECIMAL(8,4);";

  @TempDir Path directory;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @Test
  void viewsOnViewsAndTheirTriggersComputeWithTheNewScale() throws Exception {
    db.run(
        TABLE
            + """
            CREATE VIEW twice AS SELECT a * 2 AS x FROM t;
            CREATE VIEW thrice AS SELECT a + x AS y FROM t, twice;
            CREATE VIEW most AS SELECT x + y AS z FROM thrice, twice;
            CREATE TRIGGER put INSTEAD OF INSERT ON most BEGIN INSERT INTO t (a) VALUES (new.z); END
            """);
    List<String> dependents = db.texts().subList(1, 5);
    db.run(WIDEN);
    db.run("INSERT INTO most VALUES (1.0001)");
    assertThat(db.query("SELECT z FROM most")).containsExactly("5.0005");
    assertThat(db.texts()).containsAll(dependents);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"DROP a, ADD a DECIMAL(8,4)", "ADD c DECIMAL(8,4), DROP a, RENAME c TO a"})
  void triggerConvertsForTheColumnThatReplacesADroppedOne(String actions) throws Exception {
    String trigger =
        "CREATE TRIGGER put AFTER INSERT ON s BEGIN INSERT INTO t (a) VALUES (new.x); END";
    db.run(TABLE + "CREATE TABLE s (x DECIMAL(8,4));" + trigger);
    db.run("ALTER TABLE t " + actions);
    db.run("INSERT INTO s VALUES (1.2345)");
    assertThat(db.query("SELECT a FROM t")).containsExactly("1.2345");
    assertThat(db.text("put")).isEqualTo(trigger);
  }

  @Test
  void translatedViewWithAStarSurvivesANewColumn() throws Exception {
    String view = "CREATE VIEW v AS SELECT * FROM t QUALIFY row_number() OVER (ORDER BY b) = 1";
    db.run(TABLE + "INSERT INTO t VALUES (1, 2), (3, 4);" + view);
    db.run("ALTER TABLE t ADD c INT DEFAULT 5");
    assertThat(db.query("SELECT * FROM v")).containsExactly("1 2 5");
    assertThat(db.text("v")).isEqualTo(view);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void renameReachesCorrelatedSubqueriesAndKeepsTheirChecks(boolean hasTexts) throws Exception {
    String view =
        "CREATE VIEW v AS SELECT (SELECT (SELECT x FROM s WHERE x = b) FROM s WHERE x = t.b) AS y"
            + " FROM t";
    String script =
        TABLE
            + "CREATE TABLE s (x INT); CREATE TRIGGER put AFTER INSERT ON t BEGIN"
            + " UPDATE t SET a = (SELECT x FROM s WHERE x = t.b); END;"
            + view;
    if (hasTexts) {
      db.run(script);
    } else {
      db.runWithoutTexts(script);
    }
    db.run("ALTER TABLE t RENAME b TO c");
    db.run("ALTER TABLE t RENAME TO u");
    db.run("INSERT INTO s VALUES (1), (2); INSERT INTO u (c) VALUES (2)");
    assertThat(db.query("SELECT a, y FROM u, v")).containsExactly("2 2");
    if (hasTexts) {
      assertThat(db.text("v")).isEqualTo(view.replace('b', 'c').replace('t', 'u'));
    }
    db.run("INSERT INTO s VALUES (2)");
    assertThatThrownBy(() -> db.query("SELECT y FROM v")).hasMessageContaining("more than one row");
  }

  @Test
  void replacedViewKeepsTheGroupingOfATriggerInSqlitesDialect() throws Exception {
    try (Database older = new Database(directory.resolve("older"))) {
      older.run(
          "CREATE TABLE log (x); CREATE VIEW v AS SELECT 1 AS a; CREATE TRIGGER put INSTEAD OF"
              + " INSERT ON v BEGIN INSERT INTO log VALUES (NULL IS NOT DISTINCT FROM NULL ="
              + " FALSE); END");
      older.run(SqlMode.SWITCH);
      older.run("INSERT INTO v VALUES (1)");
      older.run("CREATE OR REPLACE VIEW v AS SELECT 2 AS a");
      older.run("INSERT INTO v VALUES (1)");
      assertThat(older.query("SELECT x FROM log")).containsExactly("0", "0");
    }
  }

  @Test
  void objectsKeepTheirColumns() throws Exception {
    db.run(
        TABLE
            + """
            CREATE TABLE s (b INT, c INT); CREATE TABLE log (p INT, q INT, r INT);
            CREATE VIEW counted AS SELECT count(*) FROM t WHERE a > 0;
            CREATE VIEW joined AS SELECT * FROM t JOIN s USING (b);
            CREATE TRIGGER put AFTER INSERT ON s BEGIN
              INSERT INTO log SELECT * FROM t JOIN s USING (b);
            END
            """);

    db.run(WIDEN);
    db.run("INSERT INTO t VALUES (1, 2); INSERT INTO s VALUES (2, 3)");

    assertThat(columnsOf("counted")).isEqualTo("count");
    assertThat(columnsOf("joined")).isEqualTo("b a c");
    assertThat(db.query("SELECT * FROM log")).isEqualTo(db.query("SELECT * FROM joined"));

    db.run("ALTER TABLE t RENAME b TO d, ALTER a TYPE INT");

    assertThat(columnsOf("joined")).isEqualTo("b a c");
  }

  private String columnsOf(String view) throws SQLException {
    return String.join(" ", db.queryFile("SELECT name FROM pragma_table_info('" + view + "')"));
  }

  @Test
  void commentsStay() throws Exception {
    db.run(TABLE + "CREATE VIEW twice AS SELECT a * 2 AS x FROM t");
    db.run("COMMENT ON VIEW twice IS 'both'; COMMENT ON COLUMN t.a IS 'price'");
    db.run(WIDEN);
    assertThat(db.texts())
        .containsExactly(
            "CREATE TABLE t (a /* COMMENT price */ DECIMAL(8,4), b INT)",
            "CREATE VIEW twice /* COMMENT both */ AS SELECT a * 2 AS x FROM t");
  }

  @Test
  void triggersKeepTheirOrder() throws Exception {
    String trigger =
        "CREATE TRIGGER g%1$s AFTER INSERT ON u BEGIN INSERT INTO log SELECT %1$s %2$s; END;";
    db.run(TABLE + "CREATE TABLE u (x); CREATE TABLE log (n INT); INSERT INTO t VALUES (1, 1)");
    db.run(trigger.formatted(1, "") + trigger.formatted(2, "FROM t WHERE a * 2 > 0"));
    db.runWithoutTexts(trigger.formatted(3, ""));
    db.run("INSERT INTO u VALUES (1)");
    List<String> order = db.query("SELECT n FROM log");
    db.run(WIDEN + "DELETE FROM log; INSERT INTO u VALUES (1)");
    assertThat(db.query("SELECT n FROM log")).hasSize(3).isEqualTo(order);
  }

  @Test
  void indexStillServesItsQuery() throws Exception {
    db.run(TABLE + "CREATE INDEX doubled ON t ((a * 2));" + WIDEN);
    assertThat(db.query("EXPLAIN QUERY PLAN SELECT b FROM t WHERE a * 2 = 3").get(0))
        .contains("SEARCH", "doubled");
  }

  @Test
  void checksDefaultsAndGeneratedColumnsUseTheNewScale() throws Exception {
    String table =
        "CREATE TABLE t (a DECIMAL(6,2) DEFAULT 1.0004 CHECK (a * 2 <= 4), g DECIMAL(9,4) AS (a *"
            + " 3) STORED)";
    db.run(table + "; INSERT INTO t DEFAULT VALUES");
    db.run(WIDEN + "INSERT INTO t DEFAULT VALUES");
    assertThat(db.query("SELECT g FROM t")).containsExactly("3", "3.0012");
    assertThatThrownBy(() -> db.run("INSERT INTO t (a) VALUES (2.0001)"))
        .hasMessageContaining("CHECK");
    assertThat(db.text("t")).isEqualTo(table.replace("6,2", "8,4"));
  }

  @Test
  void rowsMustSatisfyTheRecompiledCheck() throws Exception {
    db.run("CREATE TABLE t (a DECIMAL(6,2) CHECK (a * 2 < 4)); INSERT INTO t VALUES (1.99)");
    List<String> before = db.texts();
    assertThatThrownBy(() -> db.run("ALTER TABLE t ALTER a TYPE DECIMAL(6,1)"))
        .hasMessageContaining("CHECK");
    assertThat(db.texts()).isEqualTo(before);
  }

  @Test
  void dependentThatTheNewTypeBreaksIsNamed() throws Exception {
    db.run(TABLE + "CREATE VIEW twice AS SELECT a * 2 AS x FROM t");
    assertThatThrownBy(() -> db.run("ALTER TABLE t ALTER a TYPE BOOLEAN USING a > 0"))
        .hasMessageContaining("view twice would be invalid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE VIEW older AS SELECT a FROM t",
        "CREATE VIEW older AS SELECT x FROM twice",
        "CREATE VIEW older AS SELECT 1 FROM t NATURAL JOIN t AS u",
        "CREATE INDEX older ON t ((a * 2))",
        "CREATE TRIGGER older INSTEAD OF DELETE ON twice BEGIN SELECT 1; END",
        "ALTER TABLE t ADD CONSTRAINT older CHECK (a * 2 > 0)",
        "ALTER TABLE t ADD older DECIMAL(9,2) AS (a * 2)"
      })
  void objectWithoutATextPreventsTheChange(String definition) throws Exception {
    db.run(TABLE + "CREATE VIEW twice AS SELECT a * 2 AS x FROM t");
    db.runWithoutTexts(definition);
    db.run("ALTER TABLE t ALTER a TYPE DECIMAL(6,2), ADD c INT");
    assertThatThrownBy(() -> db.run(WIDEN)).hasMessageContainingAll("older depends", "2BP01");
  }

  @Test
  void copyOfAStoredFormIsNotRecompiled() throws Exception {
    db.runWithoutTexts(TABLE + "CREATE VIEW twice AS SELECT a * 2 AS x FROM t");
    db.run("DROP VIEW twice;" + db.text("twice"));
    assertThatThrownBy(() -> db.run(WIDEN)).hasMessageContainingAll("twice depends", "2BP01");
  }

  @Test
  void concurrentlyReplacedIndexIsNotOverwritten() throws Exception {
    db.run(TABLE + "CREATE INDEX i ON t ((a * 2))");
    Analysis late = db.analyze(WIDEN);
    db.run("DROP INDEX i; CREATE INDEX i ON t (b)");
    assertThatThrownBy(() -> db.apply(late)).hasMessageContaining("changed meanwhile");
  }
}
