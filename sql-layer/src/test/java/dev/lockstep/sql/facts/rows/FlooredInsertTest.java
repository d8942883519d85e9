package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.Database.Call;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares INSERTs that have a floor with what SQLite does without one. */
class FlooredInsertTest {
  private static final String SCHEMA =
      """
      CREATE TABLE t (id INTEGER PRIMARY KEY, name UNIQUE, v)
      INSERT INTO t VALUES (1, 'a', 0), (2, 'b', 0)
      CREATE TABLE s (name TEXT, r REAL, n INT)
      INSERT INTO s VALUES ('x', 1, 2), ('a', 2.5, 3), ('007', 3, 1)
      CREATE TABLE "a `b'" (size AS (length(name)), name, "the id" INTEGER PRIMARY KEY AUTOINCREMENT)
      INSERT INTO "a `b'" VALUES ('gone', 9)
      DELETE FROM "a `b'"
      CREATE TABLE wrapped (id INTEGER PRIMARY KEY, v, list AS (json_array(v)) STORED)
      CREATE TABLE parent (id INTEGER PRIMARY KEY, name UNIQUE)
      CREATE TABLE child (parent REFERENCES parent ON DELETE CASCADE)
      CREATE TRIGGER again AFTER DELETE ON child BEGIN INSERT INTO parent (name) VALUES (0); END
      """;

  private static final String ROWS = "SELECT quote(name), quote(v) FROM t ORDER BY id";
  private static final String KEYS = "SELECT group_concat(id || name, ' ' ORDER BY id) FROM t";

  private static Database database;

  @BeforeAll
  static void open(@TempDir Path directory) throws SQLException {
    database = new Database(directory.resolve("db"), SCHEMA.lines().toList());
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  static Stream<String> inserts() {
    return """
    INSERT INTO t DEFAULT VALUES RETURNING ?
    REPLACE INTO t (name) VALUES ('b') -- note
    REPLACE INTO main.T AS x (rowid, name) VALUES (NULL, ?2)
    REPLACE INTO t VALUES ((SELECT id FROM t WHERE name = ?), ?, ?)
    INSERT INTO t (name, v) VALUES (?, last_insert_rowid() * 0)
    REPLACE INTO t (name) VALUES ('a'), ('c'), ('c') -- note
    INSERT OR IGNORE INTO t (name, v) VALUES ('a', ?), (?, ?), ('b', 1), ('d', 1)
    INSERT INTO t (name) VALUES ('a'), (?) ON CONFLICT (name) DO UPDATE SET v = ? RETURNING v, ?
    INSERT INTO t (name) VALUES ('a'), (?2) ON CONFLICT DO UPDATE SET v = ?3 || ?1
    INSERT INTO t (name) VALUES ('a'), (:x) ON CONFLICT DO UPDATE SET v = :y || :x || ?
    INSERT INTO t (v, id, name) VALUES (1, NULL, 'c'), (2, 1, 'd') ON CONFLICT (id) DO UPDATE SET v = 7
    INSERT INTO t (v) VALUES (CAST(1 AS REAL)), (9007199254740993), (CAST(4.0 AS NUMERIC))
    INSERT INTO t (v) VALUES ((SELECT r FROM s)), (2), (CAST(1 AS TEXT) = 1)
    INSERT INTO t (v) WITH w(a) AS (VALUES (5)) VALUES (1), ((SELECT a FROM w))
    REPLACE INTO t (name, v) SELECT name, r FROM s ORDER BY -n -- note
    REPLACE INTO t SELECT NULL, name, name FROM s ORDER BY 2 DESC LIMIT ?2
    INSERT INTO t (v) SELECT CAST(r AS NUMERIC) FROM s
    INSERT INTO t (v) SELECT DISTINCT n > 1 FROM s
    INSERT INTO t (v) SELECT r FROM s UNION ALL SELECT 9007199254740993 ORDER BY r DESC
    INSERT INTO t (v) SELECT n FROM s UNION SELECT name FROM s EXCEPT VALUES (2)
    INSERT INTO t (name, v) SELECT name || id, count(*) OVER () FROM t
    INSERT INTO t (name) SELECT s.name FROM s JOIN t ON id = 1 ON CONFLICT DO NOTHING
    INSERT INTO t (name) SELECT ? WHERE NOT EXISTS (SELECT 1 FROM t WHERE name = ?)
    REPLACE INTO t SELECT id, name, n FROM s LEFT JOIN t USING (name)
    WITH t(id) AS (VALUES (0)) REPLACE INTO t (v) SELECT id FROM t
    INSERT INTO t (v) WITH RECURSIVE i(n) AS (SELECT 1 UNION SELECT n + 1 FROM i LIMIT 3) SELECT n FROM i
    INSERT INTO t (v) SELECT json_array(json_object('n', n)) FROM s RETURNING json_type(v)
    INSERT INTO t (v) SELECT value FROM json_each('[1, 1.0, "1"]')
    """
        .lines();
  }

  @ParameterizedTest
  @MethodSource("inserts")
  void floorChangesNothingButTheGeneratedKeys(String sql) throws Exception {
    Call own = withParameters(sql);

    assertThat(database.attempt(own)).isNotEqualTo(Database.FAILED);
    for (long floor : new long[] {1, 2, 3, 50}) {
      assertThat(database.attempt(floored(own, floor))).isEqualTo(database.attempt(own));
      assertThat(after(floored(own, floor), ROWS)).isEqualTo(after(own, ROWS));
    }
    assertThat(after(floored(own, 2), KEYS)).isEqualTo(after(own, KEYS));
  }

  @ParameterizedTest
  @MethodSource("inserts")
  void generatedKeysAreAmongTheReservedOnes(String sql) throws Exception {
    Call own = withParameters(sql);
    FlooredInsert insert = insert(sql);
    String count =
        insert.keylessRows() == null
            ? "" + insert.keysFor(own.rows())
            : value(new Call("SELECT count(*) FROM (" + insert.keylessRows() + ")", own.rows()));
    String within = "SELECT min(id) >= 50 AND max(id) < 50 + " + count + " FROM t WHERE id > 2";

    assertThat(after(floored(own, 50), within)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"50", "'50'", "'5e1'", "50.0"})
  void givenKeyDoesNotReplaceARowOfTheSameStatement(String key) throws Exception {
    Call own =
        Call.of("REPLACE INTO t (id, name) VALUES (NULL, 'c'), (" + key + ", 'd'), (NULL, 'e')");

    assertThat(after(floored(own, 50), KEYS)).isEqualTo("1a 2b 50d 51c 52e");
  }

  @Test
  void batchMayMixGivenAndGeneratedKeys() throws Exception {
    Call own =
        new Call(
            "REPLACE INTO t (name, id) VALUES (?, ?)",
            List.of(new Object[] {"c", 1L}, new Object[] {"d", null}, new Object[] {"e", null}));

    assertThat(insert(own.sql()).keysFor(own.rows())).isEqualTo(2);
    assertThat(after(floored(own, 50), KEYS)).isEqualTo("1c 2b 50d 51e");
  }

  @Test
  void manyRowsDoNotOverflowTheNativeStack() throws Exception {
    Call own = Call.of("INSERT INTO t (id, v) VALUES (NULL, 7)" + ", (NULL, 7)".repeat(30_000));

    assertThat(after(floored(own, 50), "SELECT min(id), max(id) FROM t WHERE v = 7"))
        .isEqualTo("50, 30050");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t (v) SELECT * FROM (VALUES (1)%s) WHERE column1 > 1",
        "INSERT INTO t (v) SELECT row_number() OVER () IN (VALUES (1)%s)",
        "INSERT INTO t (v) VALUES (1), (2) RETURNING v IN (VALUES (1)%s)"
      })
  void longValuesClauseInASubqueryLeavesTheKeysToSqlite(String sql) throws Exception {
    assertThat(insert(sql.formatted(", (2)".repeat(999)))).isNotNull();
    assertThat(insert(sql.formatted(", (2)".repeat(1_000)))).isNull();
  }

  @Test
  void largeBatchKeepsItsParameters() throws Exception {
    Call own =
        new Call("INSERT INTO t (v) VALUES (?)", Collections.nCopies(1_001, new Object[] {7L}));

    assertThat(floored(own, 50).rows()).isSameAs(own.rows());
    assertThat(after(floored(own, 50), "SELECT min(id), max(id) FROM t WHERE v = 7"))
        .isEqualTo("50, 1050");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(name) VALUES (1)", "VALUES (1, NULL), (2, NULL)", "(name) SELECT 1"})
  void autoincrementReusesNoKey(String source) throws Exception {
    Call own = Call.of("REPLACE INTO \"a `b'\" " + source);
    String least = "SELECT min(rowid) FROM \"a `b'\"";

    assertThat(after(floored(own, 9), least)).isEqualTo("10");
    assertThat(after(floored(own, 11), least)).isEqualTo("11");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t (name) VALUES ('a'), ('c') ON CONFLICT DO UPDATE SET id = 51",
        "INSERT INTO t (name, v) VALUES ('a', json(?)), ('c', json(?))"
            + " ON CONFLICT DO UPDATE SET v = json_insert(v, '$[#]', excluded.v)",
        "INSERT INTO wrapped (v) SELECT json_object('n', n) FROM s",
        "REPLACE INTO parent (name) VALUES (1), (2)",
        "INSERT INTO t (v) VALUES (1), (last_insert_rowid())",
        "INSERT INTO t (v) VALUES (1), (2) UNION SELECT 3",
        "INSERT INTO t (id, rowid) VALUES (NULL, 7)",
        "WITH lockstep_new_rows AS (SELECT 1) INSERT INTO t (v) SELECT * FROM lockstep_new_rows",
        "INSERT INTO s (n) VALUES (1)",
        "UPDATE t SET v = 1"
      })
  void keysAreLeftToSqlite(String sql) throws Exception {
    assertThat(insert(sql)).isNull();
  }

  private static Call withParameters(String sql) {
    return Call.of(sql, LongStream.rangeClosed(1, SqlTokens.parameterCount(sql)).boxed().toArray());
  }

  private static FlooredInsert insert(String sql) throws Exception {
    return database.analyzer.floored(database.analyzer.analyze(sql).statements().get(0), true);
  }

  private static Call floored(Call own, long floor) throws Exception {
    FlooredInsert.Call call = insert(own.sql()).call(own.rows(), floor);
    return new Call(call.sql(), call.parameterRows());
  }

  /** Returns what the query shows after the write, and undoes the write. */
  private static String after(Call write, String query) throws SQLException {
    database.mark();
    try {
      assertThat(database.run(write)).as(write.sql()).isNotEqualTo(Database.FAILED);
      return value(Call.of(query));
    } finally {
      database.undo();
    }
  }

  private static String value(Call query) throws SQLException {
    String rows = database.run(query);
    return rows.substring(1, rows.lastIndexOf(']'));
  }
}
