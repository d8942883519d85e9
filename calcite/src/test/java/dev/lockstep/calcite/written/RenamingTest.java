package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rename changes neither the rows nor the columns of a view, nor what a trigger does. */
final class RenamingTest {
  private static final String TABLES =
      """
      CREATE TABLE t (a INT PRIMARY KEY, b INT, spare INT);
      CREATE TABLE u (a INT, x INT);
      CREATE TABLE log (n INT);
      INSERT INTO t VALUES (1, 30, 0), (2, 20, 0), (3, 10, 0);
      INSERT INTO u VALUES (2, 1), (3, 7), (4, 2);
      """;

  /** The new names are first free ones, and then those of another column and of an alias. */
  private static final List<String> RENAMES =
      List.of("t RENAME a TO fee", "t RENAME fee TO x", "t RENAME TO s", "s RENAME x TO a");

  @TempDir Path directory;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
    db.run(TABLES);
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT x FROM u WHERE x > ALL (SELECT b / 10 FROM t WHERE t.a = u.a)",
        "SELECT b FROM t WHERE b > ALL (SELECT x * 10 FROM u WHERE x < t.a)",
        "SELECT a, b, x FROM t JOIN u USING (a)",
        "SELECT * FROM u LEFT JOIN t USING (a)",
        "SELECT a, t.a AS ta FROM t FULL JOIN u USING (a)",
        "SELECT b, count(x) AS n FROM t JOIN u USING (a) GROUP BY t.a",
        "SELECT * FROM t NATURAL JOIN u",
        "SELECT b FROM t NATURAL JOIN (SELECT x FROM u) AS s",
        "SELECT * FROM t, (SELECT 1 AS one)",
        "SELECT b, x FROM t, u WHERE t.a = u.a",
        "SELECT x FROM u WHERE EXISTS (SELECT 1 FROM t WHERE b = x * 10)",
        "SELECT a, b AS x FROM t ORDER BY a DESC LIMIT 1",
        "SELECT b / 20 AS x, count(*) AS n FROM t GROUP BY x",
        "SELECT a FROM t UNION SELECT x FROM u ORDER BY a DESC LIMIT 2",
        "SELECT t.b, s.x FROM t JOIN u AS s ON s.a = t.a",
        "WITH s AS (SELECT a FROM t) SELECT s.a, t.b FROM s JOIN t AS t ON t.a = s.a + 1",
        "SELECT q.a FROM (SELECT a::bigint FROM t) AS q",
        "SELECT n FROM (SELECT a::text FROM t ORDER BY a DESC LIMIT 1) AS q (n)",
        "SELECT a, q FROM t AS r (a, q, z)",
        "SELECT t.b, l.x FROM t, LATERAL (SELECT x FROM u WHERE u.a = t.a) AS l",
        "SELECT b, g FROM t, generate_series(1, a) AS g",
        "SELECT b FROM t WHERE t IS NOT NULL",
        "SELECT to_jsonb(t) ->> 'b' AS j FROM t, (SELECT 1 AS s) AS o",
        "SELECT to_jsonb(x) ->> 'y' AS j FROM t, (SELECT 5 AS y) AS x",
        "SELECT DISTINCT ON (a) a, b FROM t ORDER BY a",
        "SELECT a, sum(b) AS n FROM t GROUP BY ROLLUP (a)",
        "SELECT * FROM t PIVOT (sum(b) FOR a IN (1 AS one, 2 AS two))",
        "TABLE t"
      })
  void viewKeepsItsMeaningInBothForms(String query) throws Exception {
    db.run("CREATE VIEW v AS " + query + "; CREATE VIEW above AS SELECT * FROM v");
    List<String> before = contentOf("above");

    for (String rename : RENAMES) {
      db.run("ALTER TABLE " + rename);

      assertThat(contentOf("above")).as(db.text("v")).isEqualTo(before);
      assertThat(db.text("v")).doesNotContain("lockstep");
      db.run(db.text("v").replace("VIEW v", "VIEW again"));
      assertThat(contentOf("again")).as(db.text("v")).isEqualTo(before);
      db.run("DROP VIEW again");
    }
  }

  private List<String> contentOf(String view) throws Exception {
    List<String> content =
        new ArrayList<>(db.queryFile("SELECT name FROM pragma_table_info('" + view + "')"));
    content.addAll(db.query("SELECT * FROM " + view).stream().sorted().toList());
    return content;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void triggersDoTheSameInTheSameOrder(boolean haveTexts) throws Exception {
    String triggers =
        """
        CREATE TABLE go (k INT);
        CREATE TRIGGER one AFTER INSERT ON go BEGIN
          INSERT INTO log SELECT a FROM t JOIN u USING (a) WHERE x > ALL (SELECT t.a + k FROM go);
        END;
        CREATE TRIGGER two AFTER INSERT ON go BEGIN INSERT INTO log VALUES (100); END;
        CREATE TRIGGER three AFTER INSERT ON go BEGIN
          UPDATE t SET b = x FROM u WHERE u.a = 3 AND b = 30;
          INSERT INTO t (a, b) VALUES (1, 30) ON CONFLICT (a) DO UPDATE SET b = excluded.b;
        END;
        CREATE TRIGGER four AFTER UPDATE OF a, b ON t BEGIN
          INSERT INTO log VALUES (new.a * 1000 + new.b);
        END
        """;
    if (haveTexts) {
      db.run(triggers);
    } else {
      db.runWithoutTexts(triggers);
    }
    List<String> before = fire();
    assertThat(before).containsExactlyInAnyOrder("3", "100", "1007", "1030");

    for (String rename : RENAMES) {
      db.run("ALTER TABLE " + rename);

      assertThat(fire()).as(rename).isEqualTo(before);
    }
  }

  private List<String> fire() throws Exception {
    db.run("DELETE FROM log; INSERT INTO go VALUES (0)");
    return db.query("SELECT n FROM log ORDER BY rowid");
  }

  @Test
  void joinOnARenamedColumnDependsOnlyOnTheColumnsInUse() throws Exception {
    db.run("CREATE VIEW v AS SELECT b, x FROM t JOIN u USING (a)");

    db.run("ALTER TABLE t RENAME a TO id");
    db.run("ALTER TABLE t DROP spare, ADD more INT, ALTER b TYPE DECIMAL(5,1)");

    assertThat(db.text("v"))
        .isEqualTo(
            "CREATE VIEW v AS SELECT b, x FROM (SELECT id AS \"a\", \"b\" FROM t) AS t JOIN u USING"
                + " (a)");
    assertThat(db.query("SELECT x FROM v ORDER BY b")).containsExactly("7", "1");
  }

  @Test
  void triggerFollowsARenameWhileItNamesADroppedColumn() throws Exception {
    db.run(
        "CREATE TRIGGER put AFTER INSERT ON t BEGIN INSERT INTO u (a, x) VALUES (new.a, 0); END");

    db.run("ALTER TABLE u DROP x; ALTER TABLE t RENAME a TO id; ALTER TABLE u ADD x INT");
    db.run("INSERT INTO t (id) VALUES (9)");

    assertThat(db.query("SELECT x FROM u WHERE a = 9")).containsExactly("0");
  }

  @Test
  void wholeRowShowsTheNewName() throws Exception {
    db.run("CREATE VIEW v AS SELECT row_to_json(u) AS j FROM u WHERE a = 2");

    db.run("ALTER TABLE u RENAME a TO id");

    assertThat(db.query("SELECT j ->> 'id', j ->> 'a' FROM v")).containsExactly("2 null");
    assertThat(db.text("v")).endsWith("row_to_json(u) AS j FROM u WHERE id = 2");
  }

  @Test
  void stringsInAStringPreventNoDefinition() throws Exception {
    db.run("CREATE VIEW v AS SELECT a, N'n' AS n, 'E''e'' $$d$$ N''n'' x''00''' AS s FROM t");

    db.run("CREATE TABLE more (k INT); ALTER TABLE t RENAME a TO id");

    assertThat(db.query("SELECT a, n FROM v WHERE a = 1")).containsExactly("1 n");
  }

  @Test
  void renameThatWouldBreakAViewIsRefused() throws Exception {
    db.run("CREATE INDEX i ON t (b)");
    db.run("CREATE VIEW v AS SELECT x FROM t INDEXED BY i JOIN u USING (a) WHERE b > 0");

    assertThatThrownBy(() -> db.run("ALTER TABLE t RENAME a TO id"))
        .hasMessageContainingAll("view v depends", "2BP01");
  }

  @Test
  void columnOfTheSameNameInAnotherTableIsNoDependency() throws Exception {
    db.runWithoutTexts(
        "CREATE TRIGGER put AFTER INSERT ON t BEGIN UPDATE u SET a = a + new.b; END;"
            + " ALTER TABLE u ADD spare INT; CREATE VIEW v AS SELECT b, u.spare FROM t, u;"
            + " CREATE TRIGGER more AFTER DELETE ON t BEGIN UPDATE u SET spare = 1; END");

    db.run("ALTER TABLE t ALTER spare TYPE TEXT");

    assertThat(db.query("SELECT DISTINCT typeof(spare) FROM t")).containsExactly("text");
  }
}
