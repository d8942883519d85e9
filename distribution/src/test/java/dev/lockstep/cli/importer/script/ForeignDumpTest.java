package dev.lockstep.cli.importer.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.importer.core.FirstColumn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                code uuid DEFAULT gen_random_uuid(),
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
            "DEFAULT (gen_random_uuid()) of Customer.code");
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
  void whatWouldBeLostIsRefused() {
    assertThatThrownBy(
            () ->
                read(
                    POSTGRESQL
                        + "CREATE TABLE public.t (n numeric);\n"
                        + "INSERT INTO public.t VALUES (1234567890123456789012.5);"))
        .hasMessageContaining("a.sql:5:1: 1234567890123456789012.5 for column n of t has more");
    assertThatThrownBy(() -> read(POSTGRESQL + "COPY public.t (n) FROM stdin;\n1\n\\.\n"))
        .hasMessageContaining("a.sql:4:1: the rows of this dump are not SQL")
        .hasMessageContaining("pg_dump --inserts");
  }

  /** The first column of what queries give when the dump was read. */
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
            "2026-06-30 23:30:00.5|2026-07-01 01:30:00|2026-07-01|1:00:00+02",
            "2026-01-01 03:30:00|||Ann's",
            "1889-12-31 23:06:32|||",
            "infinity|||");
    assertThat(DumpedMoment.inZone("2026-10-25 00:30:00+00", ZoneId.of("Europe/Berlin")))
        .isEqualTo("2026-10-25 02:30:00");
    assertThat(DumpedMoment.inZone("2026-10-25 01:30:00+00", ZoneId.of("Europe/Berlin")))
        .isEqualTo("2026-10-25 02:30:00+01:00");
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
    assertThat(remarks).isEqualTo("; left out: the numbering of m.id");
  }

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
      ForeignDump foreign = ForeignDump.of(file, present);
      DumpFile dump = new DumpFile(file, UTF_8, foreign);
      DumpPlan.of(dump, 1, Map.of());
      scratch.read(dump, 1, (doing, how) -> {});
      remarks = foreign.remarks();
      List<String> found = new ArrayList<>();
      for (String query : queries) {
        found.addAll(FirstColumn.of(scratch.connection(), query));
      }
      return found;
    }
  }
}
