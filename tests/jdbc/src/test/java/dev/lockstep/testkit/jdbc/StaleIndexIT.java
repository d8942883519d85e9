package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Legal SQL after which SQLite could report a healthy file as corrupt. */
@Tag("slow")
final class StaleIndexIT extends FreshNodeFixture {
  private static final String INDEXED = " WHERE json_array(a) = '[[1]]'";

  @BeforeEach
  void createTables() throws SQLException {
    sql.run("CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT, b INT)");
  }

  @Test
  void staleIndexFailsOnlyItsStatementsUntilItIsRebuilt() throws SQLException {
    sql.run(
        "CREATE INDEX i ON t (b)" + INDEXED,
        "INSERT INTO t VALUES (1, json('[1]'), 7)",
        "DELETE FROM t WHERE id = 1");
    String query = "SELECT a FROM t" + INDEXED + " AND b = 7";

    for (String failing : new String[] {query, "INSERT INTO t (a) " + query}) {
      sql.assertRefused(failing, "XX001", "REINDEX");
      sql.connection().setAutoCommit(false);
      sql.assertRefused(failing, "XX001", "REINDEX");
      sql.connection().rollback();
      sql.connection().setAutoCommit(true);
    }
    sql.run("REINDEX i");

    assertThat(sql.query(query)).isEmpty();
  }

  @Test
  void indexThatGoesStaleInATransactionFailsOnlyThat() throws SQLException {
    sql.run("CREATE INDEX i ON t (b)" + INDEXED);
    sql.connection().setAutoCommit(false);
    sql.run("INSERT INTO t VALUES (1, json('[1]'), 7)", "DELETE FROM t WHERE id = 1");

    sql.assertRefused("SELECT a FROM t" + INDEXED + " AND b = 7", "XX001", "REINDEX");

    sql.connection().rollback();
    assertThat(sql.query("SELECT count(*) FROM t")).isEqualTo("0");
  }

  @Test
  void indexOnAQuotedNameFollowsTheColumnThatGetsThisName() throws SQLException {
    sql.run("INSERT INTO t (id) VALUES (1)", "CREATE INDEX i ON t (\"Mail\")");

    sql.run("ALTER TABLE t ADD mail TEXT");

    assertThat(sql.query("SELECT id FROM t WHERE mail IS NULL")).isEqualTo("1");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void indexOnTheClockIsRefusedInDoubleQuotesToo() throws SQLException {
    String index = "CREATE INDEX i ON t (b) WHERE a > date(\"now\")";
    sql.assertRefused(index, "42P17", "date()");

    sql.run("ALTER TABLE t ADD now", index);
  }

  @Test
  void nameThatSqliteCouldNotReadAgainNeedsQuotes() throws SQLException {
    sql.assertRefused("CREATE TABLE IF NOT EXISTS if (a)", "42601", "quotes");
    sql.assertRefused("CREATE UNIQUE INDEX main.if ON t (a)", "42601", "quotes");
    sql.assertRefused("CREATE VIEW IF NOT EXISTS main.IF AS SELECT 1", "42601", "quotes");

    sql.run("CREATE TABLE IF NOT EXISTS \"if\" (if)");
  }

  @Test
  void entryThatMeetsAStaleIndexFailsAlone() throws SQLException {
    sql.run(
        "CREATE UNIQUE INDEX i ON t (b)" + INDEXED,
        "INSERT INTO t VALUES (1, json('[1]'), 7)",
        "DELETE FROM t WHERE id = 1");
    assertFailsAlone("INSERT INTO t (a) VALUES ((SELECT a FROM t" + INDEXED + " AND b = 7))");
  }

  @Test
  void fullTextOptionsThatBreakLaterWritesAreRefused() throws SQLException {
    String create =
        "CREATE VIRTUAL TABLE f USING fts5 (a UNINDEXED, b, content = '', contentless_unindexed ="
            + " 1";
    String rename = "ALTER TABLE main.F RENAME TO g";
    sql.assertRefused(create + ", locale = 1)", "0AL01", "locale");
    sql.assertRefused(create + "); " + rename, "0AL01", "rename");
    sql.run(create + ")");

    sql.assertRefused(rename, "0AL01", "rename");
  }

  @Test
  void writeThatRunsOutOfFullTextSegmentsFailsAlone() throws SQLException {
    sql.run(
        "CREATE VIRTUAL TABLE f USING fts5 (a)",
        "INSERT INTO f (f, rank) VALUES ('automerge', 0)",
        "INSERT INTO f (f, rank) VALUES ('crisismerge', 2000)");
    // Each descending rowid begins a segment.
    String insert =
        "INSERT INTO f (rowid, a) WITH RECURSIVE n(i) AS (SELECT %d UNION ALL SELECT i - 1 FROM n"
            + " LIMIT %d) SELECT i, 'x' FROM n";
    sql.run(insert.formatted(9_000, 3_997));
    assertFailsAlone("INSERT INTO f VALUES ('x')");
  }

  private void assertFailsAlone(String write) throws SQLException {
    sql.assertRefused(write, "58000", "not applied");
    sql.run("INSERT INTO t (id) VALUES (99)");
  }

  @Test
  void fullTextTableIsUpdatedAndPassesItsCheck() throws SQLException {
    sql.run("CREATE VIRTUAL TABLE f USING fts5 (a)", "INSERT INTO f VALUES ('old'), ('other')");

    sql.run("UPDATE f SET a = 'new' WHERE f MATCH 'old'");

    assertThat(sql.query("SELECT rowid FROM f ('new')")).isEqualTo("1");
    sql.assertRefused("UPDATE f SET a = rank WHERE f MATCH 'new'", "0AL01", "rank");
    sql.run("INSERT INTO f (f) VALUES ('optimize')");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }
}
