package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names and values that SQLite makes up, and that no replica may store. */
@Tag("slow")
final class InventedValuesIT extends FreshNodeFixture {
  private static final String SIX_IDS = "SELECT * FROM t a, t b, t c, t d, t e, t f";

  @BeforeEach
  void createTables() throws SQLException {
    sql.run(
        "CREATE TABLE t (id)",
        "INSERT INTO t VALUES (1)",
        "CREATE VIRTUAL TABLE post USING fts5 (a)",
        "INSERT INTO post VALUES ('one two'), ('two'), ('three')");
  }

  @Test
  void metadataOfAWideViewHasNoRandomName() throws Exception {
    sql.run("CREATE TABLE one (id)");
    sql.run(
        "CREATE VIEW wide AS SELECT *, 1 AS \"at 9:30\" FROM one a, one b, one c, one d, one e, one"
            + " f");
    // A definition makes the commit run all statements again, as replicas do.
    sql.run("BEGIN", "CREATE TABLE kept (id)");

    List<String> names = new ArrayList<>();
    try (ResultSet column = sql.connection().getMetaData().getColumns(null, null, "wide", "%")) {
      while (column.next()) {
        names.add(column.getString("COLUMN_NAME"));
      }
    }
    sql.run("COMMIT");

    assertThat(names).containsExactly("id", "id:1", "id:2", "id:3", "id:4", "id:5", "at 9:30");
  }

  @Test
  void tableGetsNoRandomColumnName() throws SQLException {
    sql.run("CREATE VIEW six AS " + SIX_IDS);

    sql.assertRefused("CREATE TABLE copy AS " + SIX_IDS, "42701", "aliases");
    sql.assertRefused("CREATE TABLE copy AS SELECT * FROM six", "42701", "aliases");
    sql.run("CREATE TABLE five AS SELECT id, id, id, id, id, 1 AS \"port:8080\" FROM t");
    sql.run("CREATE TABLE copy AS SELECT * FROM five");
  }

  @Test
  void randomLabelIsNoConflict() throws SQLException {
    sql.connection().setAutoCommit(false);
    sql.query("SELECT * FROM (" + SIX_IDS + ")");
    sql.run("UPDATE t SET id = 2");

    sql.connection().commit();

    assertThat(sql.query("SELECT id FROM t")).isEqualTo("2");
  }

  @Test
  void randomLabelIsNoConflictAfterUnrelatedDefinitions() throws SQLException {
    sql.connection().setAutoCommit(false);
    sql.query("SELECT * FROM (" + SIX_IDS + ")");
    try (SqlSession other = anotherSession()) {
      other.run("CREATE TABLE unrelated (id)");
    }
    sql.run("UPDATE t SET id = 2");

    sql.connection().commit();

    assertThat(sql.query("SELECT id FROM t")).isEqualTo("2");
  }

  @Test
  void cursorNumberOfASearchIsNotStored() throws SQLException {
    String marked = "highlight(post, 0, '<', '>')";
    sql.assertRefused("UPDATE post SET a = post", "0AL01", "differs between nodes");
    sql.assertRefused(
        "INSERT INTO t SELECT post || " + marked + " FROM post ('one')", "0AL01", "differs");

    sql.run("UPDATE t SET id = (SELECT " + marked + " FROM post ('one'))");

    assertThat(sql.query("SELECT id FROM t")).isEqualTo("<one> two");
  }

  @Test
  void writeThatReadsItsOwnVocabularyOnlyFails() throws SQLException {
    sql.run("CREATE VIRTUAL TABLE terms USING fts5vocab (post, instance)");

    sql.assertRefused(
        "INSERT INTO post (rowid, a) SELECT -rowid, term FROM terms", "55006", "abort");

    assertThat(sql.query("SELECT count(*) FROM post")).isEqualTo("3");
  }

  @Test
  void localeGoesOnlyIntoAFullTextTable() throws SQLException {
    sql.run(
        "CREATE VIRTUAL TABLE f USING fts5 (a, locale = 1)",
        "CREATE TRIGGER sync AFTER INSERT ON t BEGIN INSERT INTO f VALUES (fts5_locale('en',"
            + " new.id)); END",
        "INSERT INTO t VALUES ('word')");

    sql.assertRefused("INSERT INTO t VALUES (fts5_locale('en', 'x'))", "0AL01", "fts5_locale");
    sql.assertRefused(
        "INSERT INTO t SELECT fts5_locale('en', value) FROM json_each('[1]')",
        "0AL01",
        "fts5_locale");

    assertThat(sql.query("SELECT a FROM f (fts5_locale('en', 'word'))")).isEqualTo("word");
  }

  @Test
  void columnMayBeNamedLikeAnInternalTable() throws SQLException {
    sql.run(
        "ALTER TABLE t ADD post_data",
        "ALTER TABLE t ADD sqlite_status",
        "CREATE INDEX i ON t (id, post_data)");

    sql.assertRefused("CREATE INDEX j ON post_data (id)", "42501", "internal tables");
  }
}
