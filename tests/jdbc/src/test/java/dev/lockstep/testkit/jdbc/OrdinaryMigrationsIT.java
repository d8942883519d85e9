package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that migrations for other databases contain, on tables with rows and children. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdinaryMigrationsIT {
  private LocalCluster cluster;
  SqlSession sql;

  boolean isStandardMode() {
    return false;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1, node -> node.withStandardMode(isStandardMode()));
    cluster.awaitLeader(Duration.ofMinutes(5));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** Many tests look at what a failed statement has left in its transaction. */
  private String url() {
    return cluster.jdbcUrl() + "?isolation=serializable&autosave=always&options=-c%20TimeZone=UTC";
  }

  @BeforeEach
  void connect() throws SQLException {
    sql = SqlSession.open(url());
    sql.dropAll();
    sql.run(
        """
        CREATE TABLE artist (id INTEGER PRIMARY KEY AUTOINCREMENT,
          name VARCHAR(20) CONSTRAINT one_name UNIQUE, fee TEXT, code TEXT UNIQUE,
          teacher INT REFERENCES artist ON DELETE SET NULL, CHECK (artist.id > 0));
        CREATE TABLE album (id INT PRIMARY KEY, artist INT, title TEXT,
          CONSTRAINT by_artist FOREIGN KEY (artist) REFERENCES artist ON DELETE CASCADE);
        CREATE INDEX by_fee ON artist (fee);
        INSERT INTO artist VALUES (1, 'Nina', '9.555', '01', 2), (2, 'Miles', '100', '1', NULL),
          (9, 'gone', NULL, NULL, NULL);
        DELETE FROM artist WHERE id = 9;
        INSERT INTO album (rowid, id, artist) VALUES (5, 10, 1), (7, 20, 2);
        CREATE TRIGGER added AFTER INSERT ON artist BEGIN UPDATE album SET title = 'seen'; END;
        """);
  }

  @AfterEach
  void disconnect() throws SQLException {
    sql.close();
  }

  @Test
  void changedTypeConvertsValuesAndKeepsTheRest() throws Exception {
    sql.run("ANALYZE");
    sql.run("ALTER TABLE artist ALTER COLUMN fee TYPE DECIMAL(6, 2)");
    assertThat(
            sql.query("SELECT id, fee = 9.56, teacher FROM artist INDEXED BY by_fee ORDER BY fee"))
        .isEqualTo(isStandardMode() ? "1 t 2, 2 f null" : "1 1 2, 2 0 null");
    assertThat(sql.query("SELECT id, title FROM album")).isEqualTo("10 null, 20 null");
    assertThat(sql.query("INSERT INTO artist (name) VALUES ('Ella') RETURNING id")).isEqualTo("10");
    sql.run("DELETE FROM artist WHERE id = 2");
    assertThat(sql.query("SELECT id, title FROM album")).isEqualTo("10 seen");
    sql.assertRefused("INSERT INTO artist (name) VALUES ('Ella')", "23505", "artist.name");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void widenedKeyGoesOnCounting() throws Exception {
    sql.run("DROP TRIGGER added");
    sql.run("ALTER TABLE ONLY artist ALTER id SET DATA TYPE BIGINT, ALTER name TYPE VARCHAR(30)");
    sql.run("ALTER TABLE album ALTER artist TYPE BIGINT");
    assertThat(
            sql.query(
                "INSERT INTO artist (name) VALUES ('a name of more than twenty') RETURNING id"))
        .isEqualTo("10");
    assertThat(sql.query("SELECT type FROM pragma_table_info('album')"))
        .isEqualTo("INT, BIGINT, TEXT");
  }

  @Test
  void castsAndTranslatedFunctionsMeetInOneStatement() throws Exception {
    assertThat(
            sql.query(
                "SELECT '[1]'::jsonb, '2026-03-01 10:00+02'::timestamptz, width_bucket(19.99, 0,"
                    + " 100, 9)"))
        .isEqualTo("[1] 2026-03-01 08:00:00" + (isStandardMode() ? "+00 2" : " 2"));
  }

  @Test
  void unknownTypeDoesNotTurnTextsIntoOtherNumbers() throws Exception {
    sql.run("CREATE TABLE agent (code TEXT)");
    sql.run("INSERT INTO agent VALUES ('007'), ('8'), ('9a'), (''), (NULL)");
    sql.assertRefused("ALTER TABLE agent ALTER code TYPE rank_enum", "42804", "agent.code");
    sql.run("ALTER TABLE agent ALTER code TYPE BLOB");
    sql.run("DELETE FROM agent WHERE code = '007'");
    sql.run("ALTER TABLE agent ALTER code TYPE rank_enum");
    assertThat(sql.query("SELECT code FROM agent")).isEqualTo("8, 9a, , null");
  }

  @Test
  void nothingIsInAnEmptyLockingSubquery() throws Exception {
    String none = "id IN (SELECT id FROM artist WHERE id > 99 FOR UPDATE)";
    sql.run("BEGIN");
    assertThat(sql.query("UPDATE album SET title = 'a' WHERE NOT " + none + " RETURNING id"))
        .isEqualTo("10, 20");
    assertThat(sql.query("DELETE FROM album WHERE (id > 0 AND " + none + ") IS FALSE RETURNING id"))
        .isEqualTo("10, 20");
    sql.run("ROLLBACK");
  }

  @Test
  void usingComputesTheNewValues() throws Exception {
    sql.run("ALTER TABLE artist ALTER fee TYPE INT USING fee::numeric * 1000");
    assertThat(sql.query("SELECT fee FROM artist ORDER BY id")).isEqualTo("9555, 100000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INSERT INTO other VALUES (1)", "CREATE INDEX by_x ON other (x)"})
  void changesOfTypesSurviveAnUnrelatedWrite(String write) throws Exception {
    sql.run("DROP TRIGGER added", "CREATE TABLE other (x INT)", "BEGIN");
    sql.assertRefused("ALTER TABLE artist ALTER name TYPE INT", "22P02", "artist.name");
    sql.assertRefused("ALTER TABLE artist ALTER code TYPE INT", "23505", "code");
    sql.assertRefused("ALTER TABLE artist ALTER id TYPE INT USING id + 1", "23503", "album");
    sql.assertRefused("ALTER TABLE album ALTER artist TYPE INT USING 7", "23503", "album");
    sql.assertRefused("ALTER TABLE artist ALTER fee TYPE INT USING max(id)", "42803", "max");
    try (SqlSession other = SqlSession.open(url())) {
      other.run(write);
    }
    sql.assertRefused("ALTER TABLE artist ALTER fee TYPE TEXT USING \"fea\"", "42703", "fea");
    sql.run("ALTER TABLE album ALTER artist TYPE INT USING 1", "COMMIT");
    assertThat(sql.query("SELECT artist FROM album")).isEqualTo("1, 1");
  }

  @Test
  void failedChangeOfTypeLeavesNoTrace() throws Exception {
    sql.run("DROP TRIGGER added");
    String schema = sql.query("SELECT sql FROM sqlite_schema");
    sql.run("BEGIN");
    sql.assertRefused("ALTER TABLE artist ALTER name TYPE INT", "22P02", "artist.name");
    sql.assertRefused("ALTER TABLE artist ALTER code TYPE INT", "23505", "code");
    sql.assertRefused("ALTER TABLE artist ALTER id TYPE INT USING id + 1", "23503", "album");
    sql.assertRefused("ALTER TABLE album ALTER artist TYPE INT USING 7", "23503", "album");
    sql.assertRefused("ALTER TABLE artist ALTER fee TYPE INT USING max(id)", "42803", "max");
    sql.assertRefused("ALTER TABLE artist ALTER fee TYPE TEXT USING \"fea\"", "42703", "fea");
    sql.assertRefused("ALTER TABLE artist ALTER fee TYPE TEXT UNIQUE", "42601", "more than a type");
    sql.assertRefused("ALTER TABLE artist ADD born DATE, ALTER nope TYPE INT", "42703", "nope");
    assertThat(sql.query("SELECT id, code FROM artist ORDER BY id")).isEqualTo("1 01, 2 1");
    sql.run("COMMIT");
    assertThat(sql.query("SELECT sql FROM sqlite_schema")).isEqualTo(schema);
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void rebuildDropsNoRowByAConflictClause() throws Exception {
    sql.run(
        "CREATE TABLE \"a 'b\" (k TEXT PRIMARY KEY ON CONFLICT REPLACE, v TEXT, g AS (k || 'x'))"
            + " WITHOUT ROWID");
    sql.run("INSERT INTO \"a 'b\" VALUES ('1', '05'), ('01', '06')");
    sql.assertRefused("ALTER TABLE \"a 'b\" ALTER k TYPE INT", "23505", "UNIQUE");
    sql.run("ALTER TABLE \"a 'b\" ALTER v TYPE INT");
    assertThat(sql.query("SELECT v, g FROM \"a 'b\" ORDER BY v")).isEqualTo("5 1x, 6 01x");
  }

  @Test
  void keysAreDroppedByTheirDeclaredOrImpliedNames() throws Exception {
    sql.run("ALTER TABLE artist DROP CONSTRAINT one_name");
    sql.run("UPDATE artist SET name = 'same'");
    sql.assertRefused("UPDATE artist SET code = 'same'", "23505", "artist.code");
    sql.run(
        "ALTER TABLE artist DROP CONSTRAINT artist_code_key, DROP CONSTRAINT IF EXISTS"
            + " artist_teacher_fkey");
    sql.run("UPDATE artist SET code = 'same', teacher = 77");
    sql.assertRefused("ALTER TABLE artist DROP PRIMARY KEY", "2BP01", "album");
    sql.run("ALTER TABLE album DROP CONSTRAINT by_artist");
    sql.run("DELETE FROM artist");
    assertThat(sql.query("SELECT id FROM album")).isEqualTo("10, 20");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void primaryKeyIsReplaced() throws Exception {
    sql.run("ALTER TABLE album DROP CONSTRAINT album_pkey, ADD PRIMARY KEY (id, artist)");
    sql.run("INSERT INTO album VALUES (10, 2, NULL)");
    sql.assertRefused("INSERT INTO album VALUES (10, 2, NULL)", "23505", "album.artist");
    sql.run("CREATE TABLE n (id INTEGER); INSERT INTO n VALUES (NULL)");
    sql.assertRefused("ALTER TABLE n ADD PRIMARY KEY (id)", "23502", "n.id");
    sql.run("ALTER TABLE n ALTER id TYPE BIGINT USING 9223372036854775807, ADD PRIMARY KEY (id)");
    sql.assertRefused("ALTER TABLE n ALTER id TYPE INTEGER", "2200H", "rowid");
  }

  @Test
  void computedDefaultsFillTheExistingRows() throws Exception {
    sql.run("CREATE SEQUENCE numbers");
    sql.run("BEGIN");
    sql.run(
        "ALTER TABLE album ADD COLUMN created TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP, ADD ref"
            + " UUID DEFAULT gen_random_uuid(), ADD seen TIMESTAMP DEFAULT now(), ADD n INT DEFAULT"
            + " nextval('numbers')");
    String refs = sql.query("SELECT ref FROM album");
    sql.run("COMMIT");
    assertThat(sql.query("SELECT ref FROM album")).isEqualTo(refs);
    assertThat(Stream.of(refs.split(", ")).map(UUID::fromString))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(ref -> ref.version() == 4 && ref.variant() == 2);
    assertThat(sql.query("SELECT rowid, created <= seen, n FROM album"))
        .isEqualTo(isStandardMode() ? "5 t 1, 7 t 2" : "5 1 1, 7 1 2");
  }

  @Test
  void batchSeesItsEarlierDefinitions() throws Exception {
    for (boolean autoCommit : List.of(true, false)) {
      sql.connection().setAutoCommit(autoCommit);
      try (Statement batch = sql.connection().createStatement()) {
        batch.addBatch("ALTER TABLE album ADD a_" + autoCommit + " INT");
        batch.addBatch("ALTER TABLE album ADD b_" + autoCommit + " DATE DEFAULT CURRENT_DATE");
        assertThat(batch.executeBatch()).hasSize(2);
      }
    }
    assertThat(sql.query("SELECT count(b_true), count(b_false), count(a_false) FROM album"))
        .isEqualTo("2 2 0");
  }

  @Test
  void viewIsReplacedOnlyByOneThatWorks() throws Exception {
    sql.run("CREATE OR REPLACE VIEW v AS SELECT id FROM album");
    sql.run(
        "CREATE TRIGGER t INSTEAD OF DELETE ON v BEGIN DELETE FROM album WHERE id = old.id; END");
    sql.run(
        "CREATE OR REPLACE VIEW v AS SELECT id, artist FROM album ORDER BY id FETCH FIRST ROW"
            + " ONLY");
    sql.assertRefused("CREATE OR REPLACE VIEW v AS SELECT nope FROM album", "42703", "nope");
    sql.assertRefused("CREATE OR REPLACE VIEW album AS SELECT 1", "42809", "album");
    sql.run("DELETE FROM v");
    assertThat(sql.query("SELECT * FROM v")).isEqualTo("20 2");
  }

  @Test
  void commentsStandInTheDefinition() throws Exception {
    sql.run("COMMENT ON TABLE album IS 'first'; COMMENT ON TABLE album IS 'a */ b'");
    sql.run("COMMENT ON COLUMN main.album.title IS 'it''s'; COMMENT ON INDEX by_fee IS 'x'");
    sql.run("COMMENT ON COLUMN album.id IS 'first'; COMMENT ON COLUMN album.id IS NULL");
    sql.assertRefused("COMMENT ON COLUMN album.nope IS ''", "42703", "nope");
    assertThat(sql.query("SELECT sql FROM sqlite_schema WHERE name = 'album'"))
        .contains("( /* COMMENT a * / b */", "title /* COMMENT it's */ TEXT")
        .doesNotContain("first");
    assertThat(sql.query("SELECT count(fee) FROM artist INDEXED BY by_fee")).isEqualTo("2");
  }

  @Test
  void truncateIsRefusedOnlyIfOtherRowsWouldChange() throws Exception {
    sql.assertRefused("TRUNCATE TABLE artist", "23503", "truncate album first");
    sql.run("PRAGMA foreign_keys = OFF", "BEGIN");
    sql.run("TRUNCATE TABLE artist");
    assertThat(sql.query("SELECT count(*), (SELECT count(*) FROM artist) FROM album"))
        .isEqualTo("2 0");
    sql.run("ROLLBACK");
    sql.run("PRAGMA foreign_keys = ON");
    sql.run("UPDATE album SET artist = NULL");
    sql.run("TRUNCATE TABLE artist");
    assertThat(sql.query("SELECT count(*), (SELECT count(*) FROM artist) FROM album"))
        .isEqualTo("2 0");
  }

  @Test
  void missingParentStopsWritesOnlyWithForeignKeys() throws Exception {
    sql.run(
        "CREATE TABLE link (a INT REFERENCES artist ON DELETE CASCADE, b INT REFERENCES album ON"
            + " DELETE CASCADE)");
    sql.run("PRAGMA foreign_keys = OFF", "DROP TABLE artist", "DROP TABLE album");
    sql.run("INSERT INTO link VALUES (1, 2)");
    sql.run("PRAGMA foreign_keys = ON");
    sql.assertRefused("INSERT INTO link VALUES (1, 2)", "42P01", "no such table");
    assertThat(sql.query("SELECT * FROM link")).isEqualTo("1 2");
  }

  @Test
  void foreignKeysAreSwitchedOffAfterAWrite() throws Exception {
    sql.run("BEGIN", "DROP TABLE IF EXISTS newer", "CREATE TABLE newer (id INTEGER PRIMARY KEY)");
    sql.run("INSERT INTO newer SELECT id FROM artist");
    sql.run("PRAGMA foreign_keys = OFF", "DROP TABLE artist", "ALTER TABLE newer RENAME TO artist");
    sql.run("PRAGMA foreign_keys = ON", "COMMIT");
    assertThat(sql.query("SELECT count(*) FROM album JOIN artist ON artist.id = artist"))
        .isEqualTo("2");
    sql.assertRefused("UPDATE album SET artist = 7", "23503", "FOREIGN KEY");
  }

  @Test
  void foreignKeysStayOnAfterACascade() throws Exception {
    sql.run("ALTER DATABASE SET cascading_drop = on");
    for (String cascade :
        List.of("DELETE FROM artist", "DROP TABLE artist", "DROP /* old */ TABLE artist")) {
      sql.run("BEGIN", cascade);
      sql.assertRefused("PRAGMA foreign_keys = OFF", "25001", "commit first");
      assertThat(sql.query("SELECT count(*) FROM album")).isEqualTo("0");
      sql.run("ROLLBACK");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET worker = ? WHERE id IN (%s) RETURNING id",
        "UPDATE job SET worker = ? WHERE id = (%s) RETURNING id",
        "WITH next AS (%s) UPDATE job SET worker = ?1 FROM next WHERE job.id = next.id RETURNING"
            + " job.id"
      })
  void eachWorkerClaimsAnotherJob(String write) throws SQLException {
    sql.run(
        "CREATE TABLE job (id INT PRIMARY KEY, worker TEXT, due TIMESTAMP DEFAULT '2000-01-01"
            + " 00:00:00')",
        "INSERT INTO job (id) VALUES (1), (2), (3)");
    String claim =
        write.formatted(
            "SELECT id FROM job WHERE worker IS NULL%s ORDER BY id LIMIT ?2 FOR UPDATE SKIP LOCKED"
                .formatted(write.startsWith("WITH") ? "" : " AND due < now()"));
    assertThat(sql.query(claim, "a", 1)).isEqualTo("1");
    try (SqlSession other = SqlSession.open(url())) {
      sql.run("BEGIN");
      other.run("BEGIN");
      assertThat(sql.query(claim, "b", 1)).isEqualTo("2");
      assertThat(other.query(claim, "c", 1)).isEqualTo("3");
      assertThat(other.query(claim, "c", 1)).isEmpty();
      sql.run("COMMIT");
      other.run("COMMIT");
    }
    assertThat(sql.query("SELECT worker FROM job ORDER BY id")).isEqualTo("a, b, c");
  }

  @Test
  void widenedKeyOfATableWithoutRowidKeepsItsRows() throws Exception {
    sql.run("CREATE TABLE w (a INTEGER PRIMARY KEY, b TEXT UNIQUE) WITHOUT ROWID");
    sql.run("INSERT INTO w VALUES (1, 'x')");

    sql.run("ALTER TABLE w ALTER a TYPE BIGINT");

    assertThat(sql.query("SELECT a, b FROM w")).isEqualTo("1 x");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void changedDefaultChangesNoConstraint() throws Exception {
    sql.run("CREATE TABLE d (a INTEGER DEFAULT(1)PRIMARY KEY, b TEXT DEFAULT 'x'UNIQUE, c INT)");
    sql.run("INSERT INTO d VALUES (7, 'y', 0)");

    sql.run("ALTER TABLE d ALTER a DROP DEFAULT");
    assertThat(sql.query("SELECT a, b FROM d")).isEqualTo("7 y");
    sql.run("ALTER TABLE d ALTER b SET DEFAULT NULL");

    sql.assertRefused("INSERT INTO d VALUES (8, 'y', 0)", "23505", "d.b");
    sql.assertRefused("ALTER TABLE d ALTER c SET DEFAULT 1) UNIQUE CHECK (1", "42601", "");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void removedCommentLeavesItsColumnAlone() throws Exception {
    sql.run("CREATE TABLE d (a /* COMMENT note */INTEGER PRIMARY KEY); INSERT INTO d VALUES (7)");

    sql.run("COMMENT ON COLUMN d.a IS NULL");

    assertThat(sql.query("SELECT a FROM d")).isEqualTo("7");
  }

  @Test
  void removedCommentKeepsQuotedWordsApart() throws Exception {
    sql.run("CREATE TABLE d (`a` /* COMMENT x */`INTEGER` PRIMARY KEY); INSERT INTO d VALUES (7)");

    sql.run("COMMENT ON COLUMN d.a IS NULL");

    assertThat(sql.query("SELECT a FROM d")).isEqualTo("7");
  }

  @Test
  void commentsStayWithColumnsWithoutAType() throws Exception {
    sql.run("CREATE TABLE d (a /* COMMENT A */ DEFAULT 1, b /* COMMENT B */, c /* COMMENT C */)");

    sql.run("ALTER TABLE d ALTER a SET DEFAULT 2, ALTER b TYPE TEXT, ADD e INT DEFAULT (1 + 1)");

    assertThat(sql.query("SELECT sql FROM sqlite_schema WHERE name = 'd'"))
        .contains("a /* COMMENT A */", "b /* COMMENT B */", "c /* COMMENT C */");
  }

  @Test
  void definitionThatCannotBeLoadedIsRefused() throws Exception {
    sql.assertRefused(
        "ALTER TABLE album ADD z INT DEFAULT (1 + 1) CHECK (album_new$scratch.id > 0)",
        "42703",
        "album_new$scratch.id");
    assertThat(sql.query("PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void newDefaultReplacesAllOthers() throws Exception {
    sql.run("CREATE TABLE d (a INT DEFAULT 1 DEFAULT 2); ALTER TABLE d ALTER a SET DEFAULT 3");

    assertThat(sql.query("INSERT INTO d DEFAULT VALUES RETURNING a")).isEqualTo("3");
  }

  @Test
  void addedAutoincrementReusesNoKey() throws Exception {
    sql.run("CREATE TABLE d (id INTEGER); INSERT INTO d VALUES (9)");
    sql.run("ALTER TABLE d ADD PRIMARY KEY (id AUTOINCREMENT); DELETE FROM d");

    assertThat(sql.query("INSERT INTO d DEFAULT VALUES RETURNING id")).isEqualTo("10");
  }

  @Test
  void uniqueKeyNeedsItsColumn() {
    sql.assertRefused("ALTER TABLE album ADD UNIQUE (\"typo\")", "42703", "typo");
  }

  @Test
  void addedForeignKeyIsCheckedWhileKeysAreDeferred() throws Exception {
    sql.run("BEGIN");
    sql.run("PRAGMA defer_foreign_keys = ON");

    sql.assertRefused("ALTER TABLE album ADD FOREIGN KEY (id) REFERENCES artist", "23503", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DROP TABLE p CASCADE | ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE
          ALTER TABLE p DROP PRIMARY KEY | ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p
          ALTER TABLE ONLY p ALTER id TYPE INT USING 2 | ALTER TABLE c ADD q INT REFERENCES p
          ALTER TABLE p ADD COLUMN IF NOT EXISTS n INT | ALTER TABLE p DROP n
          COMMENT ON COLUMN p.n IS 'x' | ALTER TABLE p RENAME TO q
          CREATE SEQUENCE IF NOT EXISTS s | DROP SEQUENCE s
          CREATE OR REPLACE VIEW v AS SELECT 2 | CREATE TRIGGER g INSTEAD OF DELETE ON v BEGIN SELECT 1; END
          """)
  void definitionIsNotCommittedWithAnOutdatedTranslation(String own, String others)
      throws Exception {
    sql.run("CREATE TABLE p (id INTEGER PRIMARY KEY, n INT); CREATE TABLE c (p INT)");
    sql.run("CREATE VIEW v AS SELECT 1; CREATE SEQUENCE s");
    try (SqlSession migration = SqlSession.open(url())) {
      migration.run("BEGIN");
      migration.run(own);
      sql.run(others);

      migration.assertRefused("COMMIT", "40001", "");
    }
  }

  @Test
  void mergeSetsOnlyItsColumnsAndLosesNoRow() throws Exception {
    sql.run("CREATE TABLE m (id INTEGER PRIMARY KEY, v TEXT, w TEXT DEFAULT \"v\")");
    sql.run("CREATE TRIGGER g AFTER UPDATE OF w ON m BEGIN SELECT RAISE(ABORT, 'w is set'); END");
    UnaryOperator<String> merge =
        rows ->
            "MERGE INTO m USING (VALUES "
                + rows
                + ") AS s (id, x) ON m.id = s.id WHEN MATCHED THEN UPDATE SET v = s.x"
                + " WHEN NOT MATCHED THEN INSERT (id, v) VALUES (s.id, s.x)";

    sql.run(merge.apply("(1, 'a'), (NULL, 'b')"));
    sql.run(merge.apply("(1, 'c')"));

    assertThat(sql.query("SELECT group_concat(id || v || w) FROM m")).isEqualTo("1cv,2bv");

    sql.run(
        "DROP TABLE m; CREATE TABLE m (id TEXT COLLATE NOCASE PRIMARY KEY, v TEXT) WITHOUT ROWID");
    sql.assertRefused(merge.apply("('x', 'd'), ('X', 'e')"), "23505", "m.id");
  }

  @Test
  void mergeTellsANewRowFromAMatchedOne() throws Exception {
    sql.run("CREATE TABLE excluded (k TEXT, v INT, PRIMARY KEY (k COLLATE NOCASE)) WITHOUT ROWID");
    sql.run("INSERT INTO excluded VALUES ('a', 0)");
    UnaryOperator<String> merge =
        rows ->
            "MERGE INTO excluded t USING (VALUES "
                + rows
                + ") AS s (k) ON t.k = s.k WHEN MATCHED THEN UPDATE SET v = 1"
                + " WHEN NOT MATCHED THEN INSERT VALUES (s.k, 2)";

    sql.assertRefused(merge.apply("('a'), ('A')"), "23505", "excluded.k");
    sql.run(merge.apply("('a')"));

    assertThat(sql.query("SELECT k, v FROM excluded")).isEqualTo("a 1");
  }
}
