package dev.lockstep.importer.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportedTimes;
import dev.lockstep.importer.dialect.DialectDetector;
import dev.lockstep.importer.foreign.ForeignDump;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What SQLite makes of dumps that others have written. */
final class ForeignDumpTest {
  private static final String MYSQL = "-- MySQL dump 10.13  Distrib 8.0.36\n";
  private static final String POSTGRESQL = "--\n-- PostgreSQL database dump\n--\n";

  @TempDir Path directory;
  private String remarks;

  @Test
  void tablesOfMySqlKeepTheirKeysDefaultsAndIndexes() throws Exception {
    String dump =
        MYSQL
            + """
            /*!40101 SET NAMES utf8mb4 */;
            DROP TABLE IF EXISTS `customer`;
            CREATE TABLE `customer` (
              `id` int unsigned NOT NULL AUTO_INCREMENT COMMENT 'it''s; a key',
              `name` varchar(100) COLLATE utf8mb4_unicode_ci NOT NULL DEFAULT '',
              `active` tinyint(1) DEFAULT '1',
              `created` datetime(6) DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),
              `balance` decimal(10,2) DEFAULT NULL,
              `kind` enum('a','b') DEFAULT 'a',
              `flag` bit(1) DEFAULT b'0',
              `data` varbinary(16) DEFAULT NULL,
              `code` char(36) DEFAULT (uuid()),
              `gross` decimal(10,2) GENERATED ALWAYS AS ((`balance` * 1.111)) VIRTUAL,
              PRIMARY KEY (`id`),
              UNIQUE KEY `uk_name` (`name`(20)) USING BTREE,
              KEY `created` (`created` DESC),
              FULLTEXT KEY `ft` (`name`),
              CONSTRAINT `fk` FOREIGN KEY (`id`) REFERENCES `other` (`id`) ON DELETE CASCADE
            ) ENGINE=InnoDB AUTO_INCREMENT=9 DEFAULT CHARSET=utf8mb4;
            LOCK TABLES `customer` WRITE;
            INSERT INTO `customer` (`id`, `name`, `balance`, `flag`, `data`) VALUES
             (1,'Ann O\\'Neil; \\"B\\" \\\\ P\\nnew',12.50,_binary '\\0',0x00FF),
             (3,'Zoë\\0',NULL,_binary '\u0001',_binary 'ab');
            UNLOCK TABLES;
            DELIMITER ;;
            /*!50003 CREATE*/ /*!50017 DEFINER=`root`@`%`*/ /*!50003 TRIGGER `tr` BEFORE INSERT
              ON `customer` FOR EACH ROW BEGIN SET NEW.name = 'x'; END */;;
            DELIMITER ;
            /*!50001 CREATE VIEW `v` AS SELECT 1 AS `a`*/;
            CREATE TABLE `other` (`id` int NOT NULL, PRIMARY KEY (`id`));
            CREATE TABLE `gen` (`id` int, `g` int AS (`id` + 1) VIRTUAL, `last` text);
            INSERT INTO `gen` VALUES (1,2,'z');
            """;

    assertThat(
            read(
                dump,
                "SELECT concat(id, ' ', balance, ' ', gross) FROM customer",
                "SELECT concat(id, last) FROM gen",
                "SELECT quote(name) || quote(flag) || quote(data) FROM customer",
                "SELECT active || kind || typeof(code) || flag FROM customer WHERE id = 1",
                "SELECT seq FROM sqlite_sequence",
                "SELECT name FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL"))
        .containsExactly(
            "1 12.5 13.89",
            "3  ",
            "1z",
            "'Ann O''Neil; \"B\" \\ P\nnew'0X'00FF'",
            "'Zoë'1X'6162'",
            "1anull0",
            "8",
            "customer_uk_name",
            "customer_created");
    assertThat(remarks)
        .contains("ON UPDATE of customer.created", "DEFAULT (uuid()) of customer.code")
        .contains("a full-text or spatial index of customer", "trigger tr", "view v");
  }

  @Test
  void tablesOfPhpMyAdminGetTheirKeysLater() throws Exception {
    String dump =
        """
        -- phpMyAdmin SQL Dump
        START TRANSACTION;
        CREATE TABLE `t` (`id` int(11) NOT NULL, `n` varchar(9) DEFAULT NULL) ENGINE=InnoDB;
        INSERT INTO `t` (`id`, `n`) VALUES (1, 'a'), (2, 'b');
        ALTER TABLE `t`
          ADD PRIMARY KEY (`id`),
          ADD KEY `n` (`n`);
        ALTER TABLE `t`
          MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=5;
        COMMIT;
        """;

    assertThat(read(dump, "SELECT seq FROM sqlite_sequence", "SELECT sql FROM sqlite_schema"))
        .contains("4", "CREATE INDEX \"t_n\" ON \"t\" (\"n\")")
        .anyMatch(sql -> String.valueOf(sql).contains("INTEGER PRIMARY KEY AUTOINCREMENT"));
  }

  @Test
  void tablesOfPostgresqlKeepTheirKeysDefaultsAndIndexes() throws Exception {
    String dump =
        POSTGRESQL
            + """
            \\restrict abc
            SET client_encoding = 'UTF8';
            SELECT pg_catalog.set_config('search_path', '', false);
            CREATE TYPE public.mood AS ENUM ('a;', 'b');
            CREATE FUNCTION public.f() RETURNS trigger LANGUAGE plpgsql AS $_$ BEGIN 'it; END; $_$;
            CREATE TABLE public."Customer" (
                id integer NOT NULL,
                name character varying(100) DEFAULT 'x::y'::character varying NOT NULL,
                active boolean DEFAULT true,
                created timestamp without time zone DEFAULT now(),
                balance numeric(10,2),
                mood public.mood DEFAULT 'a;'::public.mood,
                photo bytea,
                tags text[],
                code uuid DEFAULT uuid_generate_v1(),
                twice numeric GENERATED ALWAYS AS ((balance * (2)::numeric)) STORED,
                odd text GENERATED ALWAYS AS (md5((name)::text)) STORED,
                last text,
                CONSTRAINT positive CHECK ((balance > (0)::numeric)),
                CONSTRAINT moods CHECK (((mood)::text = ANY (ARRAY['a;'::text, 'b'::text])))
            );
            ALTER TABLE public."Customer" OWNER TO ann;
            CREATE SEQUENCE public.customer_id_seq AS integer START WITH 1;
            ALTER SEQUENCE public.customer_id_seq OWNED BY public."Customer".id;
            ALTER TABLE ONLY public."Customer" ALTER COLUMN id SET DEFAULT
              nextval('public.customer_id_seq'::regclass);
            CREATE TABLE public.part (id bigint NOT NULL, customer integer);
            ALTER TABLE public.part ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
                SEQUENCE NAME public.part_id_seq
                START WITH 1
            );
            INSERT INTO public."Customer" VALUES (1, 'O''Neil \\n', true, '2025-12-31 10:00:00', 12.50, 'b', '\\x00ff', '{a,b}', NULL, DEFAULT, DEFAULT, 'z');
            INSERT INTO public.part VALUES (4, 1);
            SELECT pg_catalog.setval('public.customer_id_seq', 7, true);
            SELECT pg_catalog.setval('public.part_id_seq', 10, false);
            ALTER TABLE ONLY public."Customer" ADD CONSTRAINT pk PRIMARY KEY (id);
            ALTER TABLE ONLY public.part ADD CONSTRAINT part_pk PRIMARY KEY (id);
            CREATE INDEX lower_name ON public."Customer" USING btree (lower((name)::text));
            CREATE INDEX odd ON public."Customer" USING gin (tags);
            CREATE TRIGGER tr BEFORE INSERT ON public.part FOR EACH ROW EXECUTE FUNCTION public.f();
            ALTER TABLE ONLY public.part
                ADD CONSTRAINT fk FOREIGN KEY (customer) REFERENCES public."Customer"(id);
            """;

    assertThat(
            read(
                dump,
                "SELECT quote(name) || active || balance || mood || quote(photo) || tags || twice"
                    + " || last FROM Customer",
                "SELECT name || seq FROM sqlite_sequence ORDER BY name",
                "SELECT \"table\" || \"from\" FROM pragma_foreign_key_list('part')",
                "SELECT dflt_value FROM pragma_table_info('Customer') WHERE dflt_value > ''",
                "SELECT name FROM sqlite_schema WHERE type = 'index'"))
        .containsExactly(
            "'O''Neil \\n'112.5bX'00FF'{a,b}25z",
            "Customer7",
            "part9",
            "Customercustomer",
            "'x::y'",
            "true",
            "CURRENT_TIMESTAMP",
            "'a;'",
            "lower_name");
    assertThat(remarks)
        .contains(
            "function f",
            "trigger tr",
            "index odd",
            "DEFAULT uuid_generate_v1() of Customer.code",
            "values of Customer.odd become NULL");
  }

  @Test
  void rowsAloneAreReadAsTheColumnsThatAreThere() throws Exception {
    assertThat(
            read(
                MYSQL + "INSERT INTO `there` VALUES (1,_binary '\u0001',0x41);",
                "SELECT id || flag || quote(bytes) FROM there"))
        .containsExactly("11X'41'");
    assertThat(
            read(
                POSTGRESQL + "INSERT INTO public.there (bytes, id) VALUES ('\\x41', 2);",
                "SELECT quote(bytes) FROM there"))
        .containsExactly("X'41'");
  }

  /** As PostgreSQL 11 and older ones write 0.1. */
  @Test
  void realNumbersMayHaveMoreDigitsThanTheyNeed() throws Exception {
    assertThat(
            read(
                POSTGRESQL
                    + "CREATE TABLE public.t (n double precision);\n"
                    + "INSERT INTO public.t VALUES (0.10000000000000001);",
                "SELECT n FROM t"))
        .containsExactly("0.1");
  }

  @Test
  void momentsOfPostgreSqlStayTheSame() throws Exception {
    assertThat(
            read(
                POSTGRESQL
                    + """
                    CREATE TABLE public.m (id integer, at timestamp(3) with time zone,
                     local timestamp without time zone, day date, note text);
                    INSERT INTO public.m VALUES
                     (1, '2026-07-01 01:30:00.5+02', '2026-07-01 01:30:00', '2026-07-01', '1:00:00+02'),
                     (2, '2026-01-01 00:00:00-03:30', NULL, NULL, 'Ann''s'),
                     (3, '1890-01-01 00:00:00+00:53:28', NULL, NULL, NULL),
                     (4, 'infinity', NULL, NULL, NULL);
                    """,
                "SELECT concat(at, '|', local, '|', day, '|', note) FROM m ORDER BY id"))
        .containsExactly(
            "2026-06-30 23:30:00.500|2026-07-01 01:30:00|2026-07-01|1:00:00+02",
            "2026-01-01 03:30:00|||Ann's",
            "1889-12-31 23:06:32|||",
            "infinity|||");
  }

  @Test
  void postgresKeepsItsSequencesAndTheValuesOfIdentityColumns() throws Exception {
    assertThat(
            read(
                POSTGRESQL
                    + """
                    CREATE TABLE public.m (id bigint NOT NULL, note text);
                    ALTER TABLE public.m ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
                        SEQUENCE NAME public.m_id_seq START WITH 1);
                    CREATE SEQUENCE public.orders START WITH 1 INCREMENT BY 50 NO MINVALUE CACHE 1;
                    CREATE SEQUENCE public.unused START WITH -1 INCREMENT BY -1;
                    INSERT INTO public.m OVERRIDING SYSTEM VALUE VALUES (1, 'a');
                    INSERT INTO public.m (id, note) OVERRIDING SYSTEM VALUE VALUES (2, 'b');
                    INSERT INTO public.m VALUES (3, 'OVERRIDING SYSTEM VALUE ');
                    SELECT pg_catalog.setval('public.orders', 151, true);
                    """,
                "SELECT id || note FROM m",
                "SELECT next_val || ' ' || increment_by FROM orders",
                "SELECT next_val || ' ' || increment_by FROM unused"))
        .containsExactly("1a", "2b", "3OVERRIDING SYSTEM VALUE ", "201 50", "-1 -1");
    assertThat(remarks).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          numeric | 1234567890123456789012.5 | values of t.c are rounded to 15 digits
          numeric | 'NaN'            | do not fit NUMERIC, and become NULL (such as 'NaN' in line 5)
          numeric | 'Infinity'       | do not fit NUMERIC
          real    | 'NaN'            | do not fit REAL
          money   | '¥1,234'         | do not fit NUMERIC(19,2)
          oid     | 16401            | t.c refers to large objects that the dump lacks
          date    | CURRENT_DATE + 7 | expressions for t.c have no translation
          text DEFAULT md5('a') | DEFAULT | values of t.c become NULL
          """)
  void valueThatCannotBeKeptIsALoss(String type, String value, String loss) throws Exception {
    read(POSTGRESQL + "CREATE TABLE t (c " + type + ");\nINSERT INTO t VALUES (" + value + ");");

    assertThat(remarks).startsWith("\nLost:").contains(loss);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DO $$ BEGIN INSERT INTO t VALUES (1); END $$;",
        "SELECT fill();",
        "INSERT INTO there (bytes) VALUES (16401);",
        "\\i rows.sql",
        "CREATE TABLE u AS SELECT * FROM t;",
        "ALTER TABLE t RENAME c TO d;",
        "ALTER TABLE t ALTER c TYPE text;",
        "INSERT INTO t VALUES (DEFAULT); ALTER TABLE t ALTER c SET DEFAULT 1;",
        "ALTER TABLE t ADD d int; INSERT INTO t (d) VALUES (1); ALTER TABLE t ALTER c SET DEFAULT"
            + " 1;",
        "ROLLBACK;",
        "CREATE TABLE u (a int,, b int);",
        "CREATE TABLE u (LIKE t);",
        "CREATE TABLE u (a) AS VALUES (1);",
        "ALTER TABLE t ADD d int[x];",
        "ALTER TABLE t ALTER c SET DEFAULT 2 ^ 3; INSERT INTO t VALUES (DEFAULT);",
        "ALTER TABLE t ADD d int GENERATED ALWAYS AS (c ^ 2) STORED; INSERT INTO t (c) VALUES (1);",
        "SELECT lo_create('7');",
        "-- Dumped by pg_dump version 15.4"
      })
  void statementThatMayHideRowsIsALoss(String statement) throws Exception {
    read(POSTGRESQL + "CREATE TABLE t (c integer);\n" + statement);

    assertThat(remarks).startsWith("\nLost:");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          COPY there (id) FROM stdin;               | the COPY that begins here has no end
          COPY there (id) FROM 'rows.csv';          | only COPY FROM stdin
          INSERT INTO there VALUES (1, 'a           | the statement that begins here has no end
          INSERT INTO there VALUES (1, 0);          | 2 values for the 3 columns of there
          INSERT INTO part VALUES (1);              | no such table: part
          CREATE TABLE t (a int, "A" int);          | differ only in case
          CREATE TABLE t (a int); CREATE TABLE t (b int); | creates t twice
          DELETE FROM a.there; DELETE FROM b.there; | two schemas have such a table
          CREATE SEQUENCE s START WITH x;           | expected a whole number
          """)
  void brokenDumpIsRefusedWithItsLine(String statement, String cause) {
    assertThatThrownBy(() -> read(POSTGRESQL + statement))
        .isInstanceOf(ImportException.class)
        .hasMessageContainingAll("a.sql:4:", cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          postgresql | text          | E'a\\x41\\u00e4\\'b'       | 'aAä''b'
          postgresql | text          | N'Łódź'                    | 'Łódź'
          postgresql | jsonb         | '[1]'::jsonb               | '[1]'
          postgresql | bytea         | 'a\\000\\\\'               | X'61005C'
          postgresql | money         | '-1.234,50 €'              | -1234.5
          postgresql | numeric(20,2) | 12345678901234567.00       | 12345678901234567
          postgresql | timestamp     | '2021/1/2'                 | '2021-01-02 00:00:00'
          postgresql | numeric       | 7 / 2 + 1::numeric / 4     | 3.25
          mysql      | decimal(5,2)  | 7 / 2                      | 3.5
          mysql      | datetime(6)   | '2026-03-01 10:00:00.000000' | '2026-03-01 10:00:00'
          mysql      | bit(8)        | '1'                        | 49
          mysql      | bit(8)        | b'101'                     | 5
          mysql      | varchar(9)    | 0x4142                     | 'AB'
          mysql      | varchar(9)    | "a\\"b"                    | 'a"b'
          mysql      | varchar(9)    | concat('a', NULL)          | NULL
          mysql      | geometry      | /*!50705 0x01 */           | X'01'
          """)
  void literalKeepsItsValue(DumpDialect dialect, String type, String literal, String stored)
      throws Exception {
    String dump =
        (dialect == DumpDialect.mysql ? MYSQL : POSTGRESQL)
            + "CREATE TABLE t (c %s); INSERT INTO t VALUES (%s);".formatted(type, literal);

    assertThat(read(dump, "SELECT quote(c) FROM t")).containsExactly(stored);
    assertThat(remarks).doesNotContain("Lost");
  }

  @Test
  void instantsAreStoredInTheZoneOfTheConnection() {
    ZoneId berlin = ZoneId.of("Europe/Berlin");

    assertThat(ImportedTimes.storedText(Instant.parse("2026-10-25T00:30:00Z"), berlin))
        .isEqualTo("2026-10-25 02:30:00");
    assertThat(ImportedTimes.storedText(Instant.parse("2026-10-25T01:30:00Z"), berlin))
        .isEqualTo("2026-10-25 02:30:00+01:00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        MYSQL + "CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY, n int) AUTO_INCREMENT=100; %s",
        POSTGRESQL
            + """
            CREATE SEQUENCE s START 100;
            CREATE TABLE t (id int PRIMARY KEY DEFAULT nextval('s'), n int);
            %s SELECT setval('s', 500);
            """
      })
  void rowsWithoutKeysAreNumberedFromTheDeclaredStart(String dump) throws Exception {
    assertThat(read(dump.formatted("INSERT INTO t (n) VALUES (1), (2);"), "SELECT id FROM t"))
        .containsExactly("100", "101");
  }

  @Test
  void settingsOfMySqlDecideWhatLiteralsMean() throws Exception {
    String dump =
        MYSQL
            + """
            CREATE TABLE t (path text, at timestamp);
            SET @old = @@sql_mode, sql_mode = 'NO_BACKSLASH_ESCAPES';
            SET SESSION time_zone = '+02:00';
            INSERT INTO t VALUES ('c:\\new', '2026-03-01 10:00:00');
            SET sql_mode = @old, @@session.time_zone = '+01:00';
            SET @time_zone = '+05:00';
            INSERT INTO t VALUES ('c:\\\\new', '2026-03-01 10:00:00');
            """;

    assertThat(read(dump, "SELECT path || ' ' || at FROM t"))
        .containsExactly("c:\\new 2026-03-01 08:00:00", "c:\\new 2026-03-01 09:00:00");
  }

  @Test
  void allNamesMayHaveQuotes() throws Exception {
    String dump =
        POSTGRESQL
            + """
            CREATE TABLE "public"."t" ("at" timestamp DEFAULT "now"());
            CREATE INDEX "i" ON "public"."t" USING "btree" ("at");
            """;

    assertThat(read(dump, "SELECT name FROM pragma_index_list('t')")).containsExactly("i");
    assertThat(remarks).isEmpty();
  }

  @Test
  void childWithItsOwnColumnsStaysATable() throws Exception {
    String dump =
        POSTGRESQL
            + """
            CREATE TABLE city (name text);
            CREATE TABLE capital (state text) INHERITS (city);
            INSERT INTO capital VALUES ('Bern', 'CH');
            """;

    assertThat(read(dump, "SELECT name || state FROM capital")).containsExactly("BernCH");
    assertThat(remarks).contains("queries of city no longer return the rows");
  }

  @Test
  void clauseThatDoesNotParseIsReportedAndTheRestIsKept() throws Exception {
    String dump =
        POSTGRESQL
            + """
            CREATE TABLE index (set int DEFAULT 2 ^ 3 NOT NULL CHECK (set <-> 1 > 0) UNIQUE,
              CONSTRAINT k EXCLUDE USING gist (set WITH =), bits bit(2) DEFAULT B'01'::"bit");
            ALTER TABLE index ADD s text DEFAULT pg_catalog.btrim(' a'), OWNER TO ann;
            CREATE INDEX i ON index (s COLLATE pg_catalog."C" text_pattern_ops DESC);
            CREATE UNIQUE INDEX u ON index ((set ^ 2));
            """;
    assertThat(read(dump, "SELECT sql FROM sqlite_schema WHERE tbl_name = 'index' AND sql > ''"))
        .containsExactly(
            """
            CREATE TABLE "index" (
              "set" INTEGER NOT NULL,
              "bits" TEXT DEFAULT '01',
              "s" TEXT DEFAULT (trim(' a')),
              UNIQUE ("set"))\
            """,
            "CREATE INDEX \"i\" ON \"index\" (\"s\" DESC)");
    assertThat(remarks)
        .contains(
            "DEFAULT 2 ^ 3 of index.set", "CHECK (set <-> 1 > 0)", "EXCLUDE", "unique index u")
        .doesNotContain("Lost");
  }

  @Test
  void operatorsKeepThePrecedenceOfPostgresql() throws Exception {
    assertThat(
            read(
                POSTGRESQL + "CREATE TABLE t (c text); INSERT INTO t VALUES (2 * 3 || 'x');",
                "SELECT c FROM t"))
        .containsExactly("6x");
  }

  @Test
  void reportRepeatsNoPassword() throws Exception {
    read(
        POSTGRESQL
            + """
            CREATE ROLE ann PASSWORD 'secret';
            ALTER ROLE ann WITH PASSWORD 'secret';
            CREATE SUBSCRIPTION s CONNECTION 'password=secret' PUBLICATION p;
            """);

    assertThat(remarks).contains("CREATE SUBSCRIPTION s").doesNotContain("secret");
  }

  /** Imports a dump, and returns the first column of the rows that the queries find. */
  private List<String> read(String text, String... queries) throws Exception {
    Path file = Files.writeString(directory.resolve("a.sql"), text);
    try (ScratchDatabase scratch = new ScratchDatabase();
        Connection present = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      String there = "CREATE TABLE there(id INTEGER, flag BOOLEAN, bytes BLOB)";
      for (Connection each : List.of(present, scratch.connection())) {
        try (Statement statement = each.createStatement()) {
          statement.execute(there);
        }
      }
      ImportReport report = new ImportReport();
      try (ForeignDump foreign =
          new ForeignDump(file, UTF_8, DialectDetector.detect(file), present, report)) {
        foreign.readSchema(List.of(), (doing, how) -> {});
        DumpFile dump = new DumpFile(file, UTF_8, foreign);
        DumpPlan.of(dump, 1, Map.of());
        scratch.read(dump, 1, (doing, how) -> {});
      }
      remarks = report.text();
      List<String> found = new ArrayList<>();
      for (String query : queries) {
        found.addAll(FirstColumn.of(scratch.connection(), query));
      }
      return found;
    }
  }
}
