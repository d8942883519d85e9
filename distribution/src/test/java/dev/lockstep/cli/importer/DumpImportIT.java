package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.importer.ImportCluster.Run;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.sqlite.TableImport;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports of SQLite files and their dumps into SQLite's kind: what the cluster holds after success
 * and after a refusal.
 */
@Tag("slow")
final class DumpImportIT {
  private static final String TABLES =
      "SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%' ORDER BY name";

  @TempDir static Path shared;
  private static ImportCluster cluster;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new ImportCluster(shared, /* isStandardMode= */ false);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void dropAll() throws Exception {
    cluster.dropAll();
  }

  /** Imports the statements as a database file if {@code kind} is "db", and otherwise as a dump. */
  private Run load(String kind, String... statements) throws Exception {
    return cluster.load(
        kind.equals("db")
            ? ImportCluster.database(directory.resolve("a.db"), List.of(statements))
            : Files.writeString(
                directory.resolve("a.sql"),
                "BEGIN TRANSACTION;\n" + String.join(";\n", statements) + ";\nCOMMIT;\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "sql"})
  void rowsMayReferToOthersThatComeLater(String kind) throws Exception {
    Run run =
        load(
            kind,
            "CREATE TABLE album(id INTEGER PRIMARY KEY, artist NOT NULL REFERENCES artist)",
            "INSERT INTO album VALUES (1, 1)",
            "CREATE TABLE artist(id INTEGER PRIMARY KEY, best REFERENCES album)",
            "INSERT INTO artist VALUES (1, 1)",
            "CREATE TABLE tree(id INTEGER PRIMARY KEY, parent REFERENCES tree(id))",
            "INSERT INTO tree VALUES (1, 2), (2, NULL)");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("3 tables with 4 rows were imported");
    assertThat(cluster.query("SELECT id FROM tree JOIN artist USING (id) JOIN album USING (id)"))
        .isEqualTo("1");
    assertThatThrownBy(() -> cluster.execute("INSERT INTO tree VALUES (3, 9)"))
        .hasMessageContaining("FOREIGN KEY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "sql"})
  void everythingIsThereAsItWas(String kind) throws Exception {
    Run run =
        load(
            kind,
            "CREATE TABLE bill(id INTEGER PRIMARY KEY AUTOINCREMENT, n TEXT, upper AS (upper(n)),"
                + " CHECK (bill.n <> ''))",
            "INSERT INTO bill(n) VALUES ('a'), ('b;'), ('c')",
            "DELETE FROM bill WHERE id > 2",
            "CREATE TABLE plain(a, b BLOB)",
            "INSERT INTO plain(rowid, a, b) VALUES (7, 'it''s\n{fn two}', x'00ff'), (9, 1.5, 2)",
            "CREATE TABLE pair(a, b, PRIMARY KEY (a, b)) WITHOUT ROWID",
            "INSERT INTO pair VALUES ('x' || char(0) || 'y', 9007199254740993)",
            "CREATE UNIQUE INDEX bill_n ON bill(n) WHERE bill.n > 'a'",
            "CREATE VIEW names AS SELECT n FROM bill",
            "CREATE TRIGGER t INSTEAD OF INSERT ON names BEGIN"
                + " INSERT INTO bill(n) VALUES (new.n || '!'); END",
            "CREATE VIRTUAL TABLE own USING fts5(body, note UNINDEXED)",
            "INSERT INTO own(rowid, body, note) VALUES (5, 'hello world', 'x')",
            "CREATE VIRTUAL TABLE found USING fts5(a, content='plain')",
            "INSERT INTO found(found) VALUES ('rebuild')",
            "CREATE VIRTUAL TABLE box USING rtree(id, a, b)",
            "INSERT INTO box VALUES (1, 2, 3)",
            "PRAGMA user_version = 7");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("6 tables with 7 rows were imported");
    cluster.execute("INSERT INTO names VALUES ('z')");
    assertThat(cluster.query("SELECT id || upper FROM bill")).isEqualTo("1A|2B;|4Z!");
    assertThat(cluster.query("SELECT rowid || quote(a) || quote(b) FROM plain"))
        .isEqualTo("7'it''s\n{fn two}'X'00FF'|91.52");
    assertThat(cluster.query("SELECT hex(a) || b FROM pair")).isEqualTo("7800799007199254740993");
    assertThat(cluster.query("SELECT rowid FROM own('hello') WHERE note = 'x'")).isEqualTo("5");
    assertThat(cluster.query("SELECT rowid FROM found('two')")).isEqualTo("7");
    assertThat(cluster.query("SELECT id FROM box WHERE a > 1")).isEqualTo("1");
    assertThat(cluster.query("SELECT user_version FROM pragma_user_version")).isEqualTo("7");
    assertThat(
            cluster.query("SELECT count(*) FROM sqlite_schema WHERE sql LIKE '%lockstep_import%'"))
        .isEqualTo("0");
  }

  /** sqlite3 writes such dumps after ANALYZE, and for a full-text table. */
  @Test
  void dumpMayWriteIntoSqlitesOwnTables() throws Exception {
    cluster.execute(
        "CREATE TABLE keep(id INTEGER PRIMARY KEY AUTOINCREMENT, n)",
        "INSERT INTO keep VALUES (10, 'x')",
        "DELETE FROM keep");
    Path file = directory.resolve("full.sql");
    Files.writeString(
        file,
        """
        PRAGMA foreign_keys=OFF;
        BEGIN TRANSACTION;
        CREATE TABLE ord(id INTEGER PRIMARY KEY AUTOINCREMENT, who TEXT); -- a; comment
        INSERT INTO ord VALUES(2,replace('li\\nne','\\n',char(10)));
        ANALYZE sqlite_schema;
        INSERT INTO sqlite_stat1 VALUES('ord','ord_who','1 1');
        PRAGMA writable_schema=ON;
        INSERT INTO sqlite_schema(type,name,tbl_name,rootpage,sql)VALUES('table','ft','ft',0,'CREATE VIRTUAL TABLE ft USING fts5(body)');
        CREATE TABLE IF NOT EXISTS 'ft_data'(id INTEGER PRIMARY KEY, block BLOB);
        INSERT INTO ft_data VALUES(1,X'0102');
        INSERT INTO ft_data VALUES(10,X'000000000101010001010101');
        INSERT INTO ft_data VALUES(137438953473,X'00000018063068656c6c6f0102020105776f726c64010203040a');
        CREATE TABLE IF NOT EXISTS 'ft_idx'(segid, term, pgno, PRIMARY KEY(segid, term)) WITHOUT ROWID;
        INSERT INTO ft_idx VALUES(1,X'',2);
        CREATE TABLE IF NOT EXISTS 'ft_content'(id INTEGER PRIMARY KEY, c0);
        INSERT INTO ft_content VALUES(1,'hello world');
        CREATE TABLE IF NOT EXISTS 'ft_docsize'(id INTEGER PRIMARY KEY, sz BLOB);
        INSERT INTO ft_docsize VALUES(1,X'02');
        CREATE TABLE IF NOT EXISTS 'ft_config'(k PRIMARY KEY, v) WITHOUT ROWID;
        INSERT INTO ft_config VALUES('version',4);
        DELETE FROM sqlite_sequence;
        INSERT INTO sqlite_sequence VALUES('ord',4);
        CREATE INDEX ord_who ON ord(who);
        PRAGMA writable_schema=OFF;
        COMMIT;
        """);

    Run run = cluster.load(file);

    assertThat(run.exitCode()).as(run.err()).isZero();
    cluster.execute("INSERT INTO keep(n) VALUES ('y')", "INSERT INTO ord(who) VALUES ('z')");
    assertThat(cluster.query("SELECT id FROM keep")).isEqualTo("11");
    assertThat(cluster.query("SELECT id FROM ord")).isEqualTo("2|5");
    assertThat(cluster.query("SELECT body FROM ft('hello')")).isEqualTo("hello world");
  }

  /** The import must leave nothing behind, whatever the error is and however late it occurs. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO one VALUES (1)#a.sql:5:1: UNIQUE constraint failed",
        "INSERT INTO one VALUES ('#the statement that begins here has no end",
        "INSERT INTO one VALUES ('It\\'s')#5:29 a backslash precedes a quote, as MySQL",
        "INSERT INTO none VALUES (1)#no such table: none",
        "INSERT INTO two VALUES (9)#table two: 1 row refers to a row of one",
        "CREATE TABLE x(a UNIQUE ON CONFLICT ROLLBACK)#table x: conflict resolution ROLLBACK",
        "CREATE TABLE there(a)#the database already has the table there",
        "ROLLBACK#the file rolls back its own statements",
        "COMMIT; BEGIN; INSERT INTO one VALUES (2)#the transaction that begins here has no end",
      })
  void importIntoNewTablesTakesEffectWholeOrNotAtAll(String given) throws Exception {
    cluster.execute("CREATE TABLE there(a)");
    String last = given.split("#")[0];
    Path file = directory.resolve("a.sql");
    Files.writeString(
        file,
        "BEGIN;\nCREATE TABLE one(a PRIMARY KEY);\nCREATE TABLE two(a REFERENCES one(a));\n"
            + "INSERT INTO one VALUES (1);\n"
            + last
            + (last.endsWith("'") || last.contains("; ") || last.equals("ROLLBACK")
                ? ";"
                : ";\nCOMMIT;\n"));

    Run run = cluster.load(file);

    assertThat(run.err()).contains(given.split("#")[1]);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(cluster.query(TABLES)).isEqualTo("there");
  }

  @Test
  void interruptedImportLeavesNothingAndTheNextOneCleansUpBehindOneThatWasKilled()
      throws Exception {
    String left = "lockstep_import_0123456789abcdef_many";
    cluster.execute("CREATE TABLE \"" + left + "\"(n)", "CREATE VIEW v AS SELECT * FROM many");
    Path file =
        ImportCluster.database(
            directory.resolve("many.db"),
            List.of(
                "CREATE TABLE many(n)",
                "WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < 12000)"
                    + " INSERT INTO many SELECT n FROM c"));
    TableImport tables =
        new TableImport(file, new ImportOptions(StandardCharsets.UTF_8, false, false), Map.of());
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      assertThatThrownBy(
              () -> tables.run(connection, (doing, how) -> Thread.currentThread().interrupt()))
          .hasMessageContaining("interrupted; nothing was imported");
      Thread.interrupted();
      assertThat(cluster.query(TABLES)).isEqualTo("v");

      // The view's table is missing until the import ends, which by default makes SQLite refuse a
      // rename.
      assertThat(tables.run(connection, (doing, how) -> {}))
          .contains("1 table with 12000 rows was imported");
    }
    assertThat(cluster.query("SELECT count(*) FROM v")).isEqualTo("12000");
    assertThat(cluster.load(file).err())
        .contains("the database already has the table many; nothing was imported");
    assertThat(cluster.load(file, "--table", "many").err()).contains("--table is for CSV files");
  }

  @Test
  void newTableMayReferToOneOfTheCluster() throws Exception {
    cluster.execute("CREATE TABLE ord(id INTEGER PRIMARY KEY)", "INSERT INTO ord VALUES (1)");
    String child = "CREATE TABLE line(id INTEGER PRIMARY KEY, ord REFERENCES ord)";

    assertThat(load("sql", child, "INSERT INTO line VALUES (1, 1), (2, 5)").err())
        .contains("table line: 1 row refers to a row of ord", "that is not there: rowid 2")
        .contains("--accept-dangling-rows");
    assertThat(cluster.query(TABLES)).isEqualTo("ord");
    Run run = cluster.load(directory.resolve("a.sql"), "--accept-dangling-rows");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT count(*) FROM line")).isEqualTo("2");
  }

  @Test
  void textsOfOldProgramsKeepTheirLetters() throws Exception {
    Path file =
        ImportCluster.database(
            directory.resolve("latin1.db"),
            List.of(
                "CREATE TABLE hint(t TEXT)",
                "INSERT INTO hint VALUES (CAST(x'736368f66e' AS TEXT)), ('gut ö \uFFFD')"));

    assertThat(cluster.load(file).err())
        .contains("table hint:1:1: column t has a text that is not in UTF-8")
        .contains("--encoding windows-1252", "nothing was imported");
    Run run = cluster.load(file, "--encoding", "windows-1252");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT t FROM hint")).isEqualTo("schön|gut ö \uFFFD");

    Path dump = directory.resolve("blobs.sql");
    Files.writeString(
        dump,
        "-- MySQL dump 10\nINSERT INTO hint VALUES (_binary '\u00FF');",
        StandardCharsets.ISO_8859_1);
    assertThat(cluster.load(dump).err()).contains("blobs.sql:2: ", "mysqldump --hex-blob");
  }

  @Test
  void importThatChangesTablesSaysWhereItCanGoOn() throws Exception {
    cluster.execute("CREATE TABLE d(a INTEGER PRIMARY KEY, b TEXT)");
    Path file = directory.resolve("dump.sql");
    Files.writeString(
        file,
        """
        BEGIN TRANSACTION;
        /* a; comment */
        INSERT INTO d VALUES(1,'x;y'); -- one
        INSERT INTO d VALUES(2,'it''s
        two lines');
        CREATE TRIGGER dt AFTER DELETE ON d BEGIN SELECT 1; SELECT 2; END;
        INSERT INTO d VALUES(3,'c');
          INSERT INTO d VALUES(2,'twice');
        INSERT INTO d VALUES(4,'d');
        COMMIT;
        """);

    Run run = cluster.load(file);

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .contains(
            "dump.sql:8:3: ",
            "UNIQUE constraint failed: d.a",
            "the first 3 statements were imported, the others were not",
            "'lockstep import --from-line 7' continues");
    Files.writeString(file, Files.readString(file).replace("(2,'twice')", "(5,'five')"));
    run = cluster.load(file, "--from-line=7");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT a FROM d")).isEqualTo("1|2|3|4|5");
  }

  @Test
  void fileThatMakesAParentTableAnewKeepsItsChildren() throws Exception {
    cluster.execute(
        "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
        "CREATE TABLE child(id INTEGER PRIMARY KEY, p REFERENCES parent ON DELETE CASCADE)",
        "INSERT INTO parent VALUES (1), (2), (3)",
        "INSERT INTO child VALUES (10, 1), (20, 2), (30, 3)");
    Path file = directory.resolve("parent.sql");
    Files.writeString(
        file,
        """
        PRAGMA foreign_keys = off;
        BEGIN TRANSACTION;
        DROP TABLE IF EXISTS parent;
        CREATE TABLE parent (id INTEGER PRIMARY KEY, name TEXT);
        INSERT INTO parent (id, name) VALUES (1, 'Joni');
        INSERT INTO parent (id, name) VALUES (2, 'Nina');
        COMMIT TRANSACTION;
        PRAGMA foreign_keys = on;
        """);

    Run run = cluster.load(file);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("Now table child: 1 row refers to a row of parent");
    assertThat(cluster.query("SELECT id FROM child ORDER BY id")).isEqualTo("10|20|30");
  }

  /**
   * The first form is typical of a file that is imported repeatedly, the second of one that
   * predates DROP TABLE IF EXISTS.
   */
  @ParameterizedTest
  @ValueSource(strings = {"DROP TABLE IF EXISTS t", "ALTER TABLE t RENAME TO old; DROP TABLE old"})
  void fileMayMakeATableWithItsIndexesAnew(String removal) throws Exception {
    cluster.execute(
        "CREATE TABLE t(a, b)",
        "CREATE INDEX t_a ON t(a)",
        "CREATE TRIGGER t_t AFTER INSERT ON t BEGIN SELECT 1; END");

    Run run =
        cluster.load(
            Files.writeString(
                directory.resolve("again.sql"),
                removal
                    + """
                    ;
                    CREATE TABLE t(a, b);
                    INSERT INTO t VALUES (1, 2);
                    CREATE INDEX t_a ON t(a);
                    CREATE TRIGGER t_t AFTER INSERT ON t BEGIN SELECT 1; END;
                    """));

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT a FROM t INDEXED BY t_a")).isEqualTo("1");
  }

  @Test
  void newTablesMayNeedThoseOfTheCluster() throws Exception {
    cluster.execute("CREATE TABLE log(n)", "INSERT INTO log VALUES (0)");
    String columns = "column_with_a_long_name".repeat(25);

    Run run =
        load(
            "sql",
            "CREATE TABLE one(n)",
            "CREATE TRIGGER one_log AFTER INSERT ON one BEGIN INSERT INTO log VALUES (new.n); END",
            "INSERT INTO one VALUES (1)");
    assertThat(run.exitCode()).as(run.err()).isZero();
    run =
        load(
            "sql",
            "CREATE TABLE two(" + columns + ")",
            "INSERT INTO two(" + columns + ") SELECT n FROM log");
    assertThat(run.exitCode()).as(run.err()).isZero();

    assertThat(cluster.query("SELECT * FROM two")).isEqualTo("0|1");
  }

  @Test
  void foreignKeysDeleteRowsOfAFileThatDoesNotSwitchThemOff() throws Exception {
    String[] statements = {
      "CREATE TABLE artist(id INTEGER PRIMARY KEY, n)",
      "CREATE TABLE album(id INTEGER PRIMARY KEY, a REFERENCES artist ON DELETE CASCADE)",
      "INSERT INTO artist VALUES (1, 'a'), (2, 'b')",
      "INSERT INTO album VALUES (10, 1), (20, 2)",
      "DELETE FROM artist WHERE id = 1",
      "REPLACE INTO artist VALUES (2, 'c')"
    };

    Run run = load("sql", statements);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT n FROM artist")).isEqualTo("c");
    assertThat(cluster.query("SELECT count(*) FROM album")).isEqualTo("0");
  }

  @Test
  void tablesOfAKilledImportMayReferToEachOther() throws Exception {
    String left = "\"lockstep_import_0123456789abcdef_";
    cluster.execute(
        "CREATE TABLE " + left + "a\"(id INTEGER PRIMARY KEY, b REFERENCES " + left + "b\")",
        "CREATE TABLE " + left + "b\"(id INTEGER PRIMARY KEY, a REFERENCES " + left + "a\")",
        "INSERT INTO " + left + "a\" VALUES (1, NULL)",
        "INSERT INTO " + left + "b\" VALUES (1, 1)",
        "UPDATE " + left + "a\" SET b = 1");

    Run run = load("db", "CREATE TABLE t(n)");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query(TABLES)).isEqualTo("t");
  }
}
