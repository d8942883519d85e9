package dev.lockstep.sql.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is read from a statement's program is what SQLite does when it runs. */
final class InsertedRowidsTest {
  private static final long PRIMED = -77;
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE)",
          "CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT, u)",
          "CREATE TABLE bare(k PRIMARY KEY) WITHOUT ROWID",
          "CREATE TABLE audited(u)",
          "CREATE TRIGGER audit BEFORE INSERT ON audited BEGIN INSERT INTO counted(u) VALUES (1);"
              + " SELECT RAISE(IGNORE) WHERE new.u = 0; END",
          "CREATE VIEW v AS SELECT u FROM counted",
          "CREATE TRIGGER instead INSTEAD OF INSERT ON v BEGIN INSERT INTO counted(u) VALUES (2);"
              + " END",
          "CREATE VIRTUAL TABLE words USING fts5(w)");

  private SqliteWriter writer;
  private InsertedRowids inserted;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("a.db"));
    for (String definition : SCHEMA) {
      writer.execute(definition);
    }
    inserted = new InsertedRowids(writer);
  }

  @AfterEach
  void close() throws SQLException {
    writer.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t(u) VALUES (NULL)",
        "INSERT OR IGNORE INTO t VALUES (1, 1), (2, 1)",
        "INSERT INTO t VALUES (1, 1) ON CONFLICT DO NOTHING",
        "REPLACE INTO t VALUES (5, 1)",
        "INSERT INTO counted(u) SELECT 1 UNION SELECT u FROM counted",
        "INSERT INTO counted(u) SELECT u FROM t",
        "INSERT INTO audited VALUES (0)",
        "INSERT INTO audited VALUES (1), (0)"
      })
  void rowidIsSetExactlyWhenARowIsChanged(String sql) throws SQLException {
    assertThat(inserted.followsChanges(sql)).as("when first seen").isFalse();
    assertThat(inserted.followsChanges(sql)).isTrue();
    for (int run = 0; run < 3; run++) {
      writer.primeLastInsertRowid(PRIMED);
      writer.execute(sql);
      assertThat(writer.lastInsertRowid() != PRIMED).isEqualTo(writer.changes() > 0);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t VALUES (1, 1) ON CONFLICT DO UPDATE SET u = 2",
        "INSERT INTO t VALUES (1, 1) ON CONFLICT DO UPDATE SET id = 2",
        "INSERT INTO bare VALUES (1)",
        "INSERT INTO v VALUES (1)",
        "INSERT INTO words VALUES ('a')",
        "WITH x AS (SELECT 1) UPDATE t SET u = 1",
        "WITH x AS (SELECT 1) DELETE FROM t",
        "INSERT INTO missing VALUES (1)"
      })
  void othersAreNotTakenForSuch(String sql) throws SQLException {
    inserted.followsChanges(sql);

    assertThat(inserted.followsChanges(sql)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "INSERT INTO t(u) VALUES (?) | true",
        "INSERT OR REPLACE INTO t VALUES (NULL, ?) | true",
        "INSERT INTO counted(u) VALUES (?) | true",
        "INSERT INTO audited VALUES (?) | true",
        "INSERT INTO t VALUES (?, ?) | false",
        "INSERT INTO t VALUES (NULL, 1), (7, 2) | false",
        "INSERT INTO t SELECT * FROM counted | false",
        "INSERT INTO counted SELECT * FROM t | false",
        "INSERT INTO audited(rowid, u) VALUES (?, ?) | false",
        "INSERT INTO t(u) VALUES (?) ON CONFLICT DO UPDATE SET id = 2 | false"
      })
  void appendsOnlyIfSqlitePicksAllRowids(String sql, boolean appends) throws SQLException {
    inserted.followsChanges(sql);
    assertThat(inserted.appends(sql)).as("when first seen").isFalse();
    inserted.followsChanges(sql);

    assertThat(inserted.appends(sql)).isEqualTo(appends);
  }

  @Test
  void anotherSchemaIsLookedAtAgain() throws SQLException {
    String sql = "INSERT INTO t(u) VALUES (1)";
    inserted.followsChanges(sql);
    inserted.followsChanges(sql);
    writer.execute("DROP TABLE t");
    writer.execute("CREATE TABLE t(u PRIMARY KEY) WITHOUT ROWID");
    inserted.schemaMayHaveChanged();

    assertThat(inserted.followsChanges(sql)).isFalse();
    assertThat(inserted.followsChanges(sql)).isFalse();
  }
}
