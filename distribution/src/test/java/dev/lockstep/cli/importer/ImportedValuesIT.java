package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.cli.importer.ImportCluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After an import, a node gives the answers that the source database gave. The dumps in the
 * resources are what pg_dump 15 wrote for {@code shop.sql}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ImportedValuesIT {
  ImportCluster cluster;
  Path directory;

  @BeforeAll
  void start(@TempDir Path shared) throws Exception {
    directory = shared;
    cluster = new ImportCluster(shared.resolve("cluster"), isStandardMode());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @AfterEach
  void dropAll() throws Exception {
    cluster.dropAll();
  }

  boolean isStandardMode() {
    return false;
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop-copy.sql", "shop-clean-inserts.sql"})
  void dumpOfPostgresqlKeepsItsMeaning(String name) throws Exception {
    Path dump = Path.of(getClass().getResource(name).toURI());
    assertThat(cluster.load(dump).err()).contains("nothing was imported", "row security of bill");

    String report = succeeded(cluster.load(dump, "--accept-data-loss"));

    assertRowsOfShop();
    assertRulesOfShop();
    assertThat(report)
        .contains("merged into one table: reading, visit")
        .contains(
            "1 view was created",
            isStandardMode() ? "1 routine was created" : "function one",
            "rule keep")
        .containsPattern("Lost:\n  the row security of bill.*\nChanged:")
        .doesNotContain("numbering");
    assertThat(report.contains("interval became TEXT")).isEqualTo(!isStandardMode());
    assertThat(report.contains("EXCLUDE")).isEqualTo(!isStandardMode());
    assertThat(report.contains("zip ~")).isEqualTo(!isStandardMode());
    assertThat(report.contains("audit.bill to audit_bill")).isEqualTo(!isStandardMode());
    assertThat(report.contains("of SQLite's kind")).isEqualTo(!isStandardMode());
    assertThat(report.contains("DEFAULT (CURRENT_DATE + 7) of bill.due"))
        .isEqualTo(!isStandardMode());
    assertAnswer("SELECT count(*) FROM open_bill", "3");
  }

  @Test
  void definitionsOfASqliteFileKeepTheirGrouping() throws Exception {
    Path file = directory.resolve("grouping.db");
    try (Connection source = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = source.createStatement()) {
      statement.execute("CREATE TABLE t (a, g AS (a IS NOT DISTINCT FROM a = 0) STORED)");
      statement.execute("INSERT INTO t VALUES (NULL)");
      statement.execute("CREATE VIEW v AS SELECT a IS NOT DISTINCT FROM a = 0 AS x FROM t");
    }
    succeeded(cluster.load(file));
    assertAnswer("SELECT count(*) FROM t, v WHERE NOT g AND NOT x", "1");
  }

  @Test
  void rowsOfABackupMayViolateACheckThatIsNotValid() throws Exception {
    assumeTrue(isStandardMode());
    Path file = directory.resolve("not-valid.db");
    try (Connection source = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = source.createStatement()) {
      statement.execute("PRAGMA ignore_check_constraints = ON");
      statement.execute("CREATE TABLE t (a INT, CHECK (/* NOT VALID */ a < 5))");
      statement.execute("INSERT INTO t VALUES (9)");
    }
    succeeded(cluster.load(file));
    assertAnswer("SELECT a FROM t, sqlite_schema WHERE sql LIKE '%NOT VALID%'", "9");
  }

  @Test
  void viewsFollowRenamedTablesAndCanBeImportedAgain() throws Exception {
    String dump =
        """
        -- PostgreSQL database dump
        DROP VIEW IF EXISTS public.top;
        DROP VIEW IF EXISTS audit.base;
        DROP TABLE IF EXISTS audit.t, public.t;
        CREATE SCHEMA audit;
        CREATE TYPE public.level AS ENUM ('low', 'high');
        CREATE VIEW public.top AS SELECT NULL::integer AS n;
        CREATE TABLE public.t (n integer);
        CREATE TABLE audit.t (n integer, l public.level);
        CREATE VIEW audit.base AS SELECT t.n FROM audit.t
          WHERE (t.l = ANY (ARRAY['high'::public.level]));
        INSERT INTO audit.t VALUES (1, 'low'), (%s, 'high');
        CREATE OR REPLACE VIEW public.top AS SELECT max(base.n) FROM audit.base;
        """;
    for (String value : List.of("2", "3")) {
      assertThat(succeeded(load("a.sql", dump.formatted(value)))).contains("2 views were created");
      assertAnswer("SELECT max FROM top", value);
    }
  }

  @Test
  void viewsThatWouldAnswerOtherwiseAreLeftOut() throws Exception {
    String dump =
        """
        -- PostgreSQL database dump
        CREATE TYPE level AS ENUM ('low', 'high');
        CREATE FUNCTION abs(text) RETURNS text AS $$ SELECT 'x' $$ LANGUAGE sql;
        CREATE TABLE t (l %s, i %s, s text);
        CREATE TABLE city (name text);
        CREATE TABLE capital (state text) INHERITS (city);
        CREATE VIEW kept AS SELECT l AS grade, i FROM t;
        CREATE VIEW a AS SELECT max(grade) FROM kept;
        CREATE VIEW b AS SELECT DISTINCT i FROM t;
        CREATE VIEW c AS SELECT * FROM city;
        CREATE VIEW d AS SELECT abs(s) FROM t;
        CREATE VIEW e AS SELECT * FROM a;
        CREATE VIEW f AS WITH t AS (SELECT 1 AS s) SELECT s FROM public.t;
        CREATE VIEW g AS SELECT xmin FROM t;
        """;
    // The standard mode has enums and intervals, but no large objects.
    String typed =
        isStandardMode() ? dump.formatted("oid", "oid") : dump.formatted("level", "interval");
    String report = succeeded(load("a.sql", typed));
    assertThat(report)
        .contains("view a: it computes with grade", "view b: it computes with i")
        .contains("view c: it would miss the rows of capital", "view d: it calls abs")
        .contains(
            isStandardMode() ? "view e: no such table: a" : "view e: it reads a",
            "view g: no such column");
    if (isStandardMode()) {
      cluster.execute("INSERT INTO t (s) VALUES ('stored')");
      assertAnswer("SELECT s FROM f", "stored");
    } else {
      assertThat(report).contains("view f: its WITH clause would hide t");
    }
    assertAnswer(
        "SELECT name FROM sqlite_schema WHERE sql LIKE 'CREATE VIEW%' ORDER BY 1",
        isStandardMode() ? "f|kept" : "kept");
  }

  @Test
  void standardModeTranslatesWhatPlainSqliteCannotExpress() throws Exception {
    String dump =
        """
        -- PostgreSQL database dump
        CREATE TABLE t (total numeric(6,2), mail text CHECK ((mail ~~ '%@%'::text)),
          due date DEFAULT ('2026-03-15'::date + 7));
        INSERT INTO t VALUES (10, 'ann@x', NULL);
        CREATE UNIQUE INDEX i ON t USING btree ("left"(mail, 3));
        CREATE VIEW v AS SELECT (t.total / (4)::numeric) AS share FROM t;
        """;
    String report = succeeded(load("a.sql", dump));
    if (!isStandardMode()) {
      assertThat(report)
          .contains(
              "mail ~~",
              "of t.due",
              "unique index i",
              "view v: t.total / (4)::numeric needs the standard mode");
      return;
    }
    assertThat(report).doesNotContain("Left out");
    assertAnswer("SELECT count(*) FROM v WHERE share = 2.5", "1");
    assertAnswer("INSERT INTO t (mail) VALUES ('bo@x') RETURNING due", "2026-03-22");
    assertRefused("INSERT INTO t (mail) VALUES ('cy')", "CHECK");
    assertRefused("INSERT INTO t (mail) VALUES ('anna@x')", "UNIQUE");
  }

  private String auditedBills() {
    return isStandardMode() ? "audit.bill" : "audit_bill";
  }

  private void assertRowsOfShop() throws SQLException {
    assertAnswer("SELECT kwh FROM reading ORDER BY id", "10|20");
    assertAnswer("SELECT sum(guests) FROM visit", "3");
    assertAnswer("SELECT quote(body) FROM letter ORDER BY id", "X'48656C6C6F'|X''");
    assertAnswer("SELECT max(pieces) FROM bill", "100");
    assertAnswer("SELECT id FROM bill WHERE share IN (2.5, 0.08) ORDER BY id", "100|101");
    assertAnswer("SELECT note FROM credit", "first");
    assertAnswer("SELECT bill FROM " + auditedBills(), "100");
    assertAnswer("SELECT id FROM customer WHERE country = 'de' AND nick = 'ANN' AND active", "1");
    assertAnswer("SELECT t FROM sample WHERE m = -1234.5", "a\tb\nc\\N \\. it's; Zoë");
    assertAnswer("SELECT hex(b) || bits || typeof(j) FROM sample WHERE f > 1e200", "00FF010text");
    assertFound("customer", "since", Instant.parse("2026-06-30T23:30:00.120Z"));
    assertFound("sample", "at", LocalDateTime.parse("2026-03-01T10:00:00.1234"));
    assertFound("sample", "clock", LocalTime.parse("10:00:00.5"));
    assertFound("sample", "u", UUID.fromString("7c9e6679-7425-40de-944b-e07fc1f90ae7"));
  }

  private void assertRulesOfShop() throws SQLException {
    assertAnswer("INSERT INTO bill (total) VALUES (1) RETURNING id || '/' || number", "103/3");
    assertAnswer("INSERT INTO credit (note) VALUES ('') RETURNING id", "104");
    assertAnswer("INSERT INTO customer (nick) VALUES ('Bo') RETURNING id", "2");
    assertRefused("INSERT INTO customer (email) VALUES ('ANN@example.org')", "UNIQUE");
    assertRefused("UPDATE customer SET mood = 'angry'", isStandardMode() ? "enum mood" : "CHECK");
    assertRefused("UPDATE customer SET state = 'old'", "CHECK");
    assertRefused("UPDATE bill SET pieces = -1", isStandardMode() ? "quantity_check" : "CHECK");
    assertRefused(
        "UPDATE bill SET pieces = NULL", isStandardMode() ? "domain quantity" : "NOT NULL");
    assertRefused("UPDATE " + auditedBills() + " SET bill = 1", "FOREIGN KEY");
  }

  @Test
  void exportOfMySqlKeepsItsMeaning() throws Exception {
    succeeded(
        load(
            "a.sql",
            """
            SET NAMES utf8mb4;
            /*!40103 SET TIME_ZONE='+02:00' */;
            CREATE TABLE `t` (`mail` varchar(9), `code` varchar(9) COLLATE utf8mb4_bin,
              `level` tinyint(1), `n` int unsigned, `seen` timestamp(6), `due` datetime,
              `half` decimal(5,2) AS (`level` / 2) VIRTUAL,
              UNIQUE KEY (`mail`), UNIQUE KEY (`code`));
            INSERT INTO `t` VALUES ('a', 'a', 3, 4000000000, '2026-03-01 10:00:00.000000',
              '2026-03-01 10:00:00', 1.50);
            """));

    assertAnswer("SELECT n + level FROM t WHERE half = 1.5", "4000000003");
    assertFound("t", "seen", Instant.parse("2026-03-01T08:00:00Z"));
    assertFound("t", "due", LocalDateTime.parse("2026-03-01T10:00:00"));
    assertAnswer("INSERT INTO t (code) VALUES ('A') RETURNING code", "A");
    assertRefused("INSERT INTO t (code) VALUES ('A')", "UNIQUE");
    assertRefused("INSERT INTO t (mail) VALUES ('A')", "UNIQUE");
    assertRefused("UPDATE t SET n = -1", "CHECK");
  }

  @Test
  void literalsMeanWhatPostgresqlMakesOfThem() throws Exception {
    String dump =
        """
        CREATE TABLE public.t (a timestamp, b timestamptz, c time, d text DEFAULT FALSE);
        INSERT INTO t (a, b, c) VALUES ('2026-03-01 10:00+02', '2026-03-01 10:00+02', '10:00+02');
        """;

    assertThat(succeeded(load("a.sql", dump))).contains("offsets are ignored", "t.a", "t.c");

    assertAnswer(
        "SELECT concat_ws(', ', a, b, c, d) FROM t",
        "2026-03-01 10:00:00, 2026-03-01 08:00:00%s, 10:00:00, false"
            .formatted(isStandardMode() ? "+00" : ""));
  }

  @Test
  void literalsMeanWhatMySqlMakesOfThem() throws Exception {
    String dump =
        """
        SET time_zone = '+01:00';
        CREATE TABLE t (a datetime, b varchar(1), c text, d blob);
        INSERT INTO t VALUES ('2026-03-01 10:00:00+02:00', TRUE, 'TRUE', false);
        """;

    succeeded(load("a.sql", dump, "--dialect", "mysql"));

    assertAnswer(
        "SELECT concat_ws(', ', a, b, c, hex(d)) FROM t", "2026-03-01 09:00:00, 1, TRUE, 30");
  }

  @Test
  void lossStopsTheImportUnlessItIsAccepted() throws Exception {
    cluster.execute("CREATE TABLE t (n NUMERIC)");
    String dump = "COPY public.t (n) FROM stdin;\r\n1\r\nNaN\r\n\\.\r\n";

    assertThat(failed(load("a.sql", dump)))
        .contains("t.n", "'NaN' in line 3", "--accept-data-loss");
    assertAnswer("SELECT count(*) FROM t", "0");
    assertThat(succeeded(load("a.sql", dump, "--accept-data-loss"))).contains("Lost:", "t.n");
    assertAnswer("SELECT n FROM t", "1|null");
  }

  @Test
  void textColumnMayReferToLargeObjects() throws Exception {
    String dump =
        "CREATE TABLE public.t (body text); INSERT INTO t VALUES ('7'); SELECT lo_open('7',"
            + " 131072);"
            + ("SELECT lowrite(0, '\\x" + "c3a4".repeat(8_000) + "');").repeat(70);

    assertThat(failed(load("a.sql", dump))).contains("1 large object", "--large-objects");
    succeeded(load("a.sql", dump, "--large-objects", "t.body"));
    assertAnswer("SELECT length(body) || substr(body, length(body)) FROM t", "560000ä");
  }

  @Test
  void dumpWithoutTablesAdvancesExistingSequences() throws Exception {
    cluster.execute(
        "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)",
        "CREATE SEQUENCE s INCREMENT BY 50");

    succeeded(
        load("a.sql", "SELECT pg_catalog.setval('public.t_id_seq', 8); SELECT setval('s', 51);"));

    assertAnswer("INSERT INTO t DEFAULT VALUES RETURNING id", "9");
    assertAnswer("SELECT nextval('s')", "101");
  }

  @Test
  void keyKeepsItsRandomDefault() throws Exception {
    succeeded(
        load("a.sql", "CREATE TABLE public.t (id uuid DEFAULT gen_random_uuid() PRIMARY KEY);"));

    assertThat(cluster.query("INSERT INTO t DEFAULT VALUES RETURNING id")).hasSize(36);
  }

  @Test
  void fileInTheStandardModeNeverSwitchesTheDatabase() throws Exception {
    Run run = load("a.sql", "CREATE TABLE t (a); CREATE VIEW lockstep_standard_mode AS SELECT 1;");

    if (isStandardMode()) {
      assertThat(succeeded(run)).contains("1 table");
    } else {
      assertThat(failed(run)).contains("is of PostgreSQL's kind");
    }
  }

  @Test
  void optionNamesTheDialect() throws Exception {
    String script =
        "CREATE DATABASE shop; CREATE TABLE t (a text); INSERT INTO t VALUES ('a\\tb');";

    assertThat(failed(load("a.sql", script))).contains("a.sql:1:1", "--dialect");
    succeeded(load("a.sql", script, "--dialect", "mysql"));
    assertAnswer("SELECT a FROM t", "a\tb");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-07-01 01:30:00.12+02",
        "2026-06-30T23:30:00.120000Z",
        "01/07/26 05:00:00.12 +05:30"
      })
  void timestampOfACsvFileIsFoundByItsValue(String text) throws Exception {
    cluster.execute("CREATE TABLE t (sold TIMESTAMP WITH TIME ZONE)");

    succeeded(load("t.csv", "sold\n" + text, "--date-format", "dd/MM/yy HH:mm:ss.SS XXX"));

    assertFound("t", "sold", Instant.parse("2026-06-30T23:30:00.120Z"));
  }

  @Test
  void infinityFitsOnlyAFloatingPointColumn() throws Exception {
    cluster.execute("CREATE TABLE t (price DECIMAL(10,2), ratio REAL)");

    assertThat(failed(load("t.csv", "price,ratio\ninf,1\n"))).contains("t.csv:2:1", "not a finite");
    succeeded(load("t.csv", "price,ratio\n1,inf\n"));
    assertAnswer("SELECT count(*) FROM t WHERE ratio > 1e200", "1");
  }

  Run load(String name, String text, String... options) throws IOException {
    return cluster.load(Files.writeString(directory.resolve(name), text), options);
  }

  static String succeeded(Run run) {
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  static String failed(Run run) {
    assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
    return run.err();
  }

  void assertAnswer(String sql, String expected) throws SQLException {
    assertThat(cluster.query(sql)).as(sql).isEqualTo(expected);
  }

  private void assertRefused(String sql, String cause) {
    assertThatThrownBy(() -> cluster.execute(sql), sql).hasMessageContaining(cause);
  }

  private void assertFound(String table, String column, Object value) throws SQLException {
    String sql = "SELECT 1 FROM " + table + " WHERE " + column + " = ?";
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        PreparedStatement query = connection.prepareStatement(sql)) {
      query.setObject(1, value);
      try (ResultSet rows = query.executeQuery()) {
        assertThat(rows.next()).as("%s with %s", sql, value).isTrue();
      }
    }
  }
}
