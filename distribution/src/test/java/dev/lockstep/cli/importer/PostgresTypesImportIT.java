package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.importer.ImportCluster.Run;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL's types and serial columns keep their meaning in dumps, backups and CSV files. */
@Tag("slow")
final class PostgresTypesImportIT {
  private static final String COLUMNS =
      "level, former, mail, doc, raw, photo, tags, scores, price, place";
  private static final String ROWS =
      "SELECT concat_ws(' ', " + COLUMNS + ", kind) FROM ticket ORDER BY id";

  /** What PostgreSQL answers. */
  private static final String TICKETS =
"""
high {low,"it's from hell"} Ann@example.org {"n": 1.50, "kind": "bug"} {"a" :1} \\x00ff5c \
{"a b","c\\"d",NULL} {1,2} 9.50 01234 bug|low 007 1.50 1e3 \\x {} 0.00\
""";

  private static ImportCluster cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = new ImportCluster(data);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void dropAll() throws Exception {
    cluster.execute("DROP FEED IF EXISTS news", "DROP FEED IF EXISTS everything");
    cluster.dropAll();
  }

  @Test
  void dumpKeepsItsTypesAndReplacesThemWithClean() throws Exception {
    for (String dump : List.of("tickets-copy.sql", "tickets-clean-inserts.sql")) {
      assertThat(succeeded(cluster.load(resource(dump))))
          .contains("2 views were created")
          .doesNotContain("became", "ticket", "sequence");
      assertThat(shell("table", "\\d ticket"))
          .contains("\"price\" amount", "priority[]")
          .doesNotContainIgnoringCase("lockstep_");
      assertTicketsWork(cluster);
    }
  }

  @Test
  void instantsKeepTheirType() throws Exception {
    succeeded(
        load(
            "a.sql",
            """
            -- PostgreSQL database dump
            CREATE DOMAIN public.due AS timestamp with time zone;
            CREATE TABLE public.visit (seen timestamp(3) with time zone DEFAULT now(), ends public.due,
                CHECK (seen > '2020-01-01 00:00:00+02'::timestamp with time zone));
            COPY public.visit (seen, ends) FROM stdin;
            2026-07-01 14:00:00+02\t2026-07-01 12:00:00+00
            \\.
            """));
    cluster.execute("INSERT INTO visit VALUES ('2026-07-01 13:00+01', '2026-07-01 13:00+01')");

    assertThat(
            cluster.query(
                "SELECT to_char(seen AT TIME ZONE 'America/New_York', 'HH24:MI')"
                    + " || to_char(ends AT TIME ZONE 'Asia/Tokyo', ' HH24:MI') FROM visit"))
        .isEqualTo("08:00 21:00|08:00 21:00");
  }

  @Test
  void serialKeysKeepTheirSizeAndNextNumber() throws Exception {
    succeeded(
        load(
            "a.sql",
            """
            -- PostgreSQL database dump
            CREATE TABLE public.big (id bigint NOT NULL, n integer);
            CREATE SEQUENCE public.big_id_seq;
            ALTER TABLE ONLY public.big ALTER COLUMN id SET DEFAULT nextval('public.big_id_seq');
            CREATE TABLE public.plain (id serial PRIMARY KEY);
            INSERT INTO public.big VALUES (7, 0);
            SELECT pg_catalog.setval('public.big_id_seq', 41, true);
            ALTER TABLE ONLY public.big ADD CONSTRAINT big_pkey PRIMARY KEY (id);
            """));

    assertThat(firstNewKey("big")).isEqualTo(42L);
    assertThat(firstNewKey("plain")).isEqualTo(1);
  }

  private static Object firstNewKey(String table) throws Exception {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet key =
            statement.executeQuery("INSERT INTO " + table + " DEFAULT VALUES RETURNING id")) {
      key.next();
      return key.getObject(1);
    }
  }

  @Test
  void viewsAndDefaultsUseTheTimeZoneOfTheSession() throws Exception {
    String report =
        succeeded(
            load(
                "a.sql",
                """
                -- PostgreSQL database dump
                CREATE TABLE public.sale (sold timestamp with time zone,
                    noted timestamp without time zone DEFAULT now(), day date DEFAULT CURRENT_DATE,
                    old date DEFAULT ('now'::text)::date);
                CREATE VIEW public.daily AS SELECT (sale.sold)::date AS day FROM public.sale
                  WHERE (sale.sold = '2026-02-01 00:30:00+01'::timestamp with time zone);
                """));

    assertThat(report).doesNotContain("Left out", "Changed");
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("SET TIME ZONE 'Pacific/Kiritimati'");
      connection.setAutoCommit(false);
      statement.execute("INSERT INTO sale (sold) VALUES ('2026-01-31 23:30+00')");
      assertThat(FirstColumn.of(connection, "SELECT day FROM daily")).containsExactly("2026-02-01");
      assertThat(
              FirstColumn.of(
                  connection,
                  "SELECT noted = localtimestamp AND day = current_date AND old = day FROM sale"))
          .containsExactly("t");
      connection.rollback();
    }
  }

  @Test
  void valuesThatATypeLacksMakeTheirColumnAText() throws Exception {
    String report =
        succeeded(
            load(
                "a.sql",
"""
-- PostgreSQL database dump
CREATE DOMAIN small AS integer CHECK (VALUE < 10);
CREATE DOMAIN digit AS small CHECK (VALUE >= 0);
CREATE TABLE t (grid integer[], name citext, seen timestamp with time zone[], d digit);
INSERT INTO t VALUES ('{{1},{2}}', 'Émile', '{"2026-01-01 12:00:00+02"}', 1);
CREATE VIEW v AS SELECT grid[1] AS g FROM t;
"""));

    assertThat(report)
        .contains("integer[] became TEXT", "base types: digit", "view v: it computes with grid")
        .doesNotContain("citext became");
    assertThat(cluster.query("SELECT concat_ws(' ', grid, name, seen) FROM t WHERE name = 'éMILE'"))
        .isEqualTo("{{1},{2}} Émile {\"2026-01-01 10:00:00+00\"}");
    assertRefused(cluster, "UPDATE t SET d = 10", "23514");
    assertRefused(cluster, "UPDATE t SET d = -1", "23514");
  }

  @Test
  void addressesKeepTheirTypesAndOperators() throws Exception {
    String report =
        succeeded(
            load(
                "a.sql",
"""
-- PostgreSQL database dump
CREATE TABLE public.h (ip inet NOT NULL, n cidr DEFAULT '10.1.0.0/16'::cidr, a inet[],
  CONSTRAINT h_ip_check CHECK ((ip <<= '10.0.0.0/8'::inet)));
COPY public.h (ip, n, a) FROM stdin;
10.0.0.10\t10.0.0.0/24\t{::1}
10.0.0.9\t10.0.0.9/32\t\\N
\\.
CREATE VIEW public.v AS SELECT h.ip FROM public.h
  WHERE (((h.n)::inet >>= h.ip) AND (h.ip && '10.0.0.0/16'::inet) AND (h.ip > '9.0.0.0'::inet));
ALTER TABLE ONLY public.h ADD CONSTRAINT h_pkey PRIMARY KEY (ip);
"""));

    assertThat(report).doesNotContain("Left out", "became");
    assertThat(cluster.query("SELECT concat_ws(' ', min(ip), max(ip)) FROM v"))
        .isEqualTo("10.0.0.9 10.0.0.10");
    assertRefused(cluster, "INSERT INTO h (ip) VALUES ('9.0.0.1')", "23514");
    assertRefused(cluster, "INSERT INTO h (ip) VALUES ('10.0.0.9/32')", "23505");
  }

  @Test
  void failedImportLeavesNoType() throws Exception {
    Run run =
        load(
            "a.sql",
"""
-- PostgreSQL database dump
CREATE TYPE mood AS ENUM ('ok');
CREATE DOMAIN feeling AS mood;
CREATE TABLE t (m feeling);
INSERT INTO t VALUES ('odd');
""");

    assertThat(run.err()).contains("odd", "nothing was imported");
    assertThat(cluster.query("SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'"))
        .isEmpty();
  }

  @Test
  void columnsOfASqliteFileKeepAnyValue() throws Exception {
    succeeded(
        cluster.load(
            ImportCluster.database(
                directory.resolve("a.db"),
                List.of(
                    "CREATE TABLE t (d JSON, b BYTEA, c CITEXT)",
                    "INSERT INTO t VALUES ('no JSON', '\\q', 'É')"))));

    assertThat(cluster.query("SELECT concat_ws(' ', d, b, c) FROM t")).isEqualTo("no JSON \\q É");
  }

  @Test
  void backupIsReadBySqliteAndImportedWithItsFeeds() throws Exception {
    createTickets();
    cluster.execute(
        "CREATE TABLE gone (id INT)",
        "CREATE FEED news ON ticket, gone KEEP 1 HOUR",
        "CREATE FEED everything ON ALL TABLES EXCEPT ticket KEEP 1 HOUR",
        "DROP TABLE gone");
    Path backup = backUp();
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + backup)) {
      assertThat(
              FirstColumn.of(
                  file,
                  "SELECT concat_ws(' ', level, doc ->> 'n', scores) FROM urgent NATURAL JOIN"
                      + " ticket"))
          .containsExactly("high 1.5 {1,2}");
    }
    dropAll();

    succeeded(cluster.load(backup));

    assertThat(cluster.query("SELECT count(*) FROM news WHERE op = 'insert'")).isEqualTo("0");
    assertTicketsWork(cluster);
    assertThat(cluster.query("SELECT DISTINCT table_name FROM news WHERE op = 'insert'"))
        .isEqualTo("ticket");
    assertThat(cluster.query("SELECT DISTINCT table_name FROM everything WHERE op = 'insert'"))
        .isEqualTo("remark");
  }

  @Test
  void backupIsRestored() throws Exception {
    createTickets();
    List<Integer> ports = FreePorts.find(2);

    succeeded(
        ImportCluster.run(
            "restore",
            backUp().toString(),
            "--data=" + directory.resolve("n1"),
            "--cluster=test",
            "--node=n1",
            "--address=127.0.0.1:" + ports.get(0) + ":" + ports.get(1)));

    try (ImportCluster restored = new ImportCluster(directory)) {
      restored.moveToFreePorts();
      assertThat(restored.query("SELECT sql FROM sqlite_schema WHERE name = 'ticket'"))
          .contains("price amount");
      assertTicketsWork(restored);
    }
  }

  @Test
  void exportedCsvIsImportedAgain() throws Exception {
    createTickets();
    cluster.execute("ALTER TABLE ticket ADD host INET DEFAULT '10.0.0.1'");
    String csv = shell("csv", "SELECT host, " + COLUMNS + " FROM ticket ORDER BY id");
    cluster.execute("DELETE FROM remark", "DELETE FROM ticket");

    succeeded(load("ticket.csv", csv));

    assertThat(cluster.query(ROWS)).isEqualTo(TICKETS);
    assertThat(load("ticket.csv", "doc\n{").err()).contains("do not fit JSONB");
    assertThat(load("ticket.csv", "level\nodd").err()).contains("enum priority");
  }

  @Test
  void shellShowsTheUsersNames() throws Exception {
    createTickets();

    assertThat(shell("csv", "\\d")).contains("urgent").doesNotContain("lockstep_");
    assertThat(shell("table", "\\d tagged")).contains("CITEXT").doesNotContain("LOCKSTEP_");
    assertThat(shell("csv", "\\dT")).contains("\npriority,\"CREATE TYPE");
    assertThat(
            shell("json", "SELECT level, scores, photo, doc -> 'n' AS n FROM ticket WHERE id = 1"))
        .isEqualToIgnoringNewLines(
            "[{\"level\":\"high\",\"scores\":\"{1,2}\",\"photo\":\"\\\\x00ff5c\",\"n\":\"1.50\"}]");
  }

  private static void assertTicketsWork(ImportCluster cluster) throws SQLException {
    assertThat(cluster.query(ROWS)).isEqualTo(TICKETS);
    assertThat(cluster.query("SELECT tag FROM tagged")).isEqualTo("a b");
    assertRefused(cluster, "UPDATE ticket SET level = 'odd'", "22P02");
    assertRefused(cluster, "UPDATE ticket SET mail = 'ann@EXAMPLE.org' WHERE id = 2", "23505");
    assertRefused(cluster, "UPDATE ticket SET price = NULL", "23502");
    for (String change :
        List.of(
            "price = -1",
            "place = 'x'",
            "doc = '[]'",
            "mail = 'NOBODY'",
            "level = 'it''s from hell'")) {
      assertRefused(cluster, "UPDATE ticket SET " + change + " WHERE id = 2", "23514");
    }
    cluster.execute(
        "ALTER TYPE priority ADD VALUE 'fair' BEFORE 'high'",
        "ALTER DOMAIN zip DROP CONSTRAINT zip_check",
        "ALTER DOMAIN amount DROP NOT NULL",
        "UPDATE ticket SET price = NULL",
        "INSERT INTO ticket (level, place) VALUES ('fair', 'x')",
        "INSERT INTO remark DEFAULT VALUES");
    assertThat(
            cluster.query(
                "SELECT concat_ws(' ', number, doc, tags, scores, price) FROM ticket WHERE id = 3"))
        .isEqualTo("3 {} {} {1} 1.00");
    assertThat(cluster.query("SELECT id FROM urgent ORDER BY level")).isEqualTo("3|1");
    assertThat(cluster.query("SELECT nextval('ticket_id_seq')")).isEqualTo("4");
    assertThat(cluster.query("SELECT nextval('note_id_seq')")).isEqualTo("3");
    assertThat(cluster.query("SELECT pg_get_serial_sequence('ticket', 'number')"))
        .endsWith("ticket_number_seq");
  }

  private static void assertRefused(ImportCluster cluster, String sql, String state) {
    assertThatThrownBy(() -> cluster.execute(sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }

  private void createTickets() throws Exception {
    cluster.execute(Files.readString(resource("tickets.sql")));
  }

  private Path backUp() {
    Path file = directory.resolve("backup.db");
    succeeded(ImportCluster.run("backup", cluster.jdbcUrl().split("/", -1)[2], file.toString()));
    return file;
  }

  private static String shell(String format, String command) {
    return succeeded(
        ImportCluster.run("sql", cluster.jdbcUrl(), "--format", format, "-c", command));
  }

  private Run load(String name, String content) throws Exception {
    return cluster.load(Files.writeString(directory.resolve(name), content));
  }

  private Path resource(String name) throws Exception {
    return Path.of(getClass().getResource(name).toURI());
  }

  private static String succeeded(Run run) {
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
