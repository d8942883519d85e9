package dev.lockstep.cli.importer;

import static dev.lockstep.cli.importer.ImportedValuesIT.failed;
import static dev.lockstep.cli.importer.ImportedValuesIT.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.importer.ImportCluster.Run;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.ScriptOptions;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.postgres.PostgresImport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An imported dump of PostgreSQL gives the schema that its migrations give, or nothing. */
final class ImportedSchemaIT {
  private static final Path SCRIPTS = Path.of("src/test/resources/dev/lockstep/cli/importer");
  private static final String HEAD = "-- PostgreSQL database dump\n";

  private static final String OURS = " IN ('public', 'audit')";

  /** PostgreSQL respells expressions, so these queries tell only whether there is one. */
  private static final List<String> CATALOG =
      List.of(
          "SELECT table_schema, table_name, table_type FROM information_schema.tables"
              + " WHERE table_schema"
              + OURS,
          "SELECT table_schema, table_name, column_name, ordinal_position, data_type, udt_name,"
              + " domain_name, character_maximum_length, numeric_precision, numeric_scale,"
              + " collation_name, is_nullable, column_default IS NULL, is_identity, is_generated"
              + " FROM information_schema.columns WHERE table_schema"
              + OURS,
          "SELECT conrelid::regclass::text, conname, contype, conkey, confkey, confdeltype,"
              + " condeferred, convalidated FROM pg_constraint",
          "SELECT indrelid::regclass::text, indexrelid::regclass::text, indisunique, indisprimary,"
              + " indkey, indpred IS NULL FROM pg_index"
              + " WHERE indexrelid::regclass::text NOT LIKE '%lockstep_key%'",
          "SELECT sequence_schema, sequence_name, increment FROM information_schema.sequences",
          "SELECT objsubid, description FROM pg_description",
          "SELECT enumlabel, enumsortorder FROM pg_enum",
          "SELECT routine_schema, routine_name, data_type, routine_definition"
              + " FROM information_schema.routines WHERE routine_schema"
              + OURS,
          "SELECT trigger_name, event_object_table, event_manipulation, action_timing"
              + " FROM information_schema.triggers",
          "SELECT name FROM sqlite_schema AS stored_schema WHERE sql LIKE '%AUTOINCREMENT%'");

  private static ImportCluster cluster;
  private static int databases;
  @TempDir private Path directory;
  private String url;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = new ImportCluster(data);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void createDatabase() throws Exception {
    String name = "d" + ++databases;
    cluster.execute("CREATE DATABASE " + name);
    url = cluster.jdbcUrl().replaceFirst("[^/]*$", name);
  }

  @Test
  void dumpGivesTheCatalogOfItsMigrations() throws Exception {
    String migrated = url;
    rows(migrated, Files.readString(SCRIPTS.resolve("library.sql")));
    createDatabase();

    String report =
        succeeded(
            ImportCluster.run(
                "import", SCRIPTS.resolve("library-dump.sql").toString(), url, "--strict"));

    assertThat(report)
        .startsWith("5 tables with 4 rows were imported\n2 routines were created\n3 views were")
        .contains("your own values: loan.id", "7.60 is 7.6: book.weight")
        .doesNotContain("Left out");
    for (String query : CATALOG) {
      assertThat(rows(url, query))
          .as(query)
          .containsExactlyInAnyOrderElementsOf(rows(migrated, query))
          .isNotEmpty();
    }
    // A plan shows its cost, so both databases need the same statistics.
    for (String database : List.of(url, migrated)) {
      rows(database, "ALTER DATABASE SET auto_analyze = off");
      rows(database, "ANALYZE");
    }
    for (String use :
        List.of(
            "INSERT INTO book (author, title) VALUES (1, 'Effi') RETURNING id, lower_title, state,"
                + " kind, tags",
            "INSERT INTO loan (book, taken) VALUES (2, '2026-03-02 10:00Z') RETURNING *",
            "EXPLAIN QUERY PLAN SELECT * FROM author WHERE lower(name) = 'ann'",
            "EXPLAIN QUERY PLAN SELECT * FROM book WHERE details ->> 'language' = 'de' AND state <>"
                + " 'lost'",
            "EXPLAIN QUERY PLAN SELECT * FROM shelved",
            "SELECT * FROM daily",
            "SELECT * FROM audit.recent ORDER BY 1",
            "SELECT loans_of(id), cost, tags, shelf FROM book ORDER BY id",
            "SELECT nextval('volume_id_seq')")) {
      assertThat(rows(url, use)).as(use).isEqualTo(rows(migrated, use)).isNotEmpty();
    }
  }

  @Test
  @Tag("slow")
  void onlySchemaOfAnOldDumpIsKept() throws Exception {
    String dump =
        """
        CREATE SCHEMA app;
        SET search_path = app, pg_catalog;
        CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN NEW.edits := (SELECT count(*) FROM app.note); RETURN NEW; END $$;
        CREATE TABLE note (id integer NOT NULL, edits integer);
        CREATE SEQUENCE note_id_seq START WITH 1 INCREMENT BY 1 NO MINVALUE NO MAXVALUE CACHE 1;
        ALTER SEQUENCE note_id_seq OWNED BY note.id;
        ALTER TABLE ONLY note ALTER COLUMN id SET DEFAULT nextval('note_id_seq'::regclass);
        INSERT INTO note VALUES (1, 0);
        SELECT pg_catalog.setval('note_id_seq', 7, true);
        ALTER TABLE ONLY note ADD CONSTRAINT note_pkey PRIMARY KEY (id);
        CREATE INDEX note_edits ON note USING btree (edits);
        CREATE TRIGGER touched BEFORE INSERT ON note FOR EACH ROW EXECUTE PROCEDURE touch();
        """;

    succeeded(load(dump, "--keep-schemas", "--strict"));

    assertThat(rows(url, "INSERT INTO app.note DEFAULT VALUES RETURNING *")).containsExactly("8|1");
    assertThatThrownBy(() -> rows(url, "SELECT * FROM public.note"))
        .hasFieldOrPropertyWithValue("SQLState", "42P01");
  }

  @Test
  @Tag("slow")
  void namesThatDifferOnlyInCaseGetNumbers() throws Exception {
    String dump =
        """
        CREATE TABLE public.t (n integer);
        CREATE TABLE public."T" (n integer);
        CREATE VIEW public.v AS SELECT "T".n FROM public."T";
        INSERT INTO public."T" VALUES (2);
        """;

    assertThat(succeeded(load(dump, "--strict"))).contains("T to T_2");
    assertThat(rows(url, "SELECT n FROM v UNION ALL SELECT n FROM t")).containsExactly("2");
  }

  @Test
  @Tag("slow")
  void tableWithoutColumnsIsLeftOutAndItsRowsAreALoss() throws Exception {
    String dump =
        """
        CREATE TABLE public.bare (
        );
        ALTER TABLE public.bare OWNER TO postgres;
        CREATE TABLE public.a (n integer);
        %s
        COPY public.a (n) FROM stdin;
        1
        \\.
        """;
    for (String oneRow :
        List.of(
            "COPY public.bare  FROM stdin;\n\n\\.", "INSERT INTO public.bare DEFAULT VALUES;")) {
      assertThat(failed(load(dump.formatted(oneRow)))).contains("the rows of bare");
      assertIsEmpty();
    }

    assertThat(succeeded(load(dump.formatted("COPY public.bare  FROM stdin;\n\\."))))
        .contains("1 table with 1 row", "table bare, which has no columns");
  }

  @Test
  @Tag("slow")
  void handWrittenScriptMayAddColumnsLater() throws Exception {
    String script =
        """
        CREATE TABLE Album (Id integer PRIMARY KEY);
        CREATE TYPE mood AS ENUM ('sad', 'glad');
        CREATE TABLE artist (id serial PRIMARY KEY, best integer REFERENCES album);
        ALTER TABLE album ADD artist integer REFERENCES artist, ADD mood mood;
        CREATE INDEX CONCURRENTLY by_artist ON album (artist);
        INSERT INTO artist (best) VALUES (2 - 1), (DEFAULT);
        INSERT INTO album VALUES (1, 2, 'sad');
        """;

    assertThat(succeeded(load(script))).isEqualTo("2 tables with 3 rows were imported\n");

    assertThatThrownBy(() -> rows(url, "UPDATE album SET artist = 9"))
        .hasFieldOrPropertyWithValue("SQLState", "23503");
    assertThatThrownBy(() -> rows(url, "UPDATE album SET mood = 'odd'"))
        .hasFieldOrPropertyWithValue("SQLState", "22P02");
  }

  @Test
  @Tag("slow")
  void virtualColumnIsStoredIfItMustBe() throws Exception {
    String dump =
        """
        CREATE TABLE t (minutes smallint, hours numeric(4,2) GENERATED ALWAYS AS (round(minutes / 60.0, 2)) VIRTUAL);
        INSERT INTO t VALUES (100, DEFAULT);
        """;

    assertThat(succeeded(load(dump, "--strict"))).contains("stored ones: t.hours");
    assertThat(rows(url, "SELECT hours FROM t")).containsExactly("1.67");
  }

  @Test
  @Tag("slow")
  void strictImportsNothingIfADefinitionIsRefused() throws Exception {
    String dump =
        """
        CREATE TABLE public.t (a integer DEFAULT 3 CHECK (public.missing(a)) NOT NULL);
        CREATE SUBSCRIPTION s CONNECTION 'password=secret' PUBLICATION p;
        CREATE ROLE ann PASSWORD 'secret';
        INSERT INTO public.t DEFAULT VALUES;
        """;

    assertThat(failed(load(dump, "--strict"))).contains("2 definitions", "missing(a)) of t.a");
    assertIsEmpty();
    assertThat(succeeded(load(dump)))
        .endsWith("The schema is incomplete: 2 definitions were left out.\n")
        .doesNotContain("secret");
    assertThat(rows(url, "SELECT a FROM t")).containsExactly("3");
  }

  @Test
  @Tag("slow")
  void failedImportLeavesNothing() throws Exception {
    String dump = Files.readString(SCRIPTS.resolve("library-dump.sql"));
    String dangling = dump.replace("1\t1\tEmma", "1\t9\tEmma");
    String unchecked = dump.replace("\tnovel\t", "\tplay\t");

    assertThat(failed(load(dangling)))
        .contains("table book: 1 row refers to a row of author", "nothing was imported");
    assertIsEmpty();
    assertThat(failed(load(unchecked))).contains("volume_kind_check", "nothing was imported");
    assertIsEmpty();
  }

  @Test
  @Tag("slow")
  void tablesAreHiddenUntilTheEndAndAKilledImportIsUndone() throws Exception {
    Path dump = SCRIPTS.resolve("library-dump.sql");
    try (Connection killed = DriverManager.getConnection(url + "?autosave=always")) {
      Progress killer =
          (doing, how) -> {
            if (doing.startsWith("creating routines")) {
              throw new InternalError("killed");
            }
          };
      PostgresImport doomed =
          new PostgresImport(
              dump,
              new ImportOptions(StandardCharsets.UTF_8, false, false),
              new ScriptOptions(null, List.of(), false, 1),
              killed,
              killer,
              new ImportReport());
      assertThatThrownBy(doomed::run).isInstanceOf(InternalError.class);
    }
    assertThatThrownBy(() -> rows(url, "SELECT * FROM book")).hasMessageContaining("no such table");

    succeeded(load(dump, "--strict"));

    assertThat(rows(url, "SELECT name FROM sqlite_schema WHERE name LIKE '%lockstep_import%'"))
        .isEmpty();
    assertThat(failed(load(dump))).contains("already has the sequence");
  }

  @Test
  @Tag("slow")
  void replacingImportCountsItsRowsAndCanBeContinued() throws Exception {
    String dump =
        """
        DROP TABLE IF EXISTS public.a, public.b;
        CREATE TABLE public.a (n integer);
        CREATE TABLE public.b (n integer CHECK (n < 9));
        CREATE VIEW public.v AS SELECT n FROM public.b;
        INSERT INTO public.a VALUES (1), (2);
        INSERT INTO public.b VALUES (%s);
        """;
    rows(url, "CREATE TABLE a (old integer)");

    assertThat(failed(load(dump.formatted(9)))).contains("--from-line 7");
    assertThat(succeeded(load(dump.formatted(3), "--from-line", "7"))).contains("with 1 row");

    assertThat(rows(url, "SELECT n FROM a UNION ALL SELECT n FROM v"))
        .containsExactly("1", "2", "3");
    assertThat(succeeded(load("COPY public.a (n) FROM stdin;\n4\n5\n\\.\n")))
        .isEqualTo("1 table with 2 rows was imported\n");
  }

  @Test
  @Tag("slow")
  void dumpMayBeCompressedButNoArchive() throws Exception {
    Path packed = directory.resolve("a.sql.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write((HEAD + "CREATE TABLE t (n integer);").getBytes(StandardCharsets.UTF_8));
    }
    Files.createFile(directory.resolve("toc.dat"));

    assertThat(succeeded(load(packed))).contains("1 table");
    assertThat(failed(load(packed))).contains(packed + ":2:1", "already has the table t");
    assertThat(failed(load(directory))).contains("pg_restore");
    url += "_missing";
    assertThat(failed(load(packed))).contains("CREATE DATABASE");
  }

  private void assertIsEmpty() throws SQLException {
    assertThat(
            rows(
                url,
                "SELECT name FROM sqlite_schema AS stored_schema WHERE name NOT LIKE 'sqlite%'"
                    + " AND name <> 'lockstep_standard_mode'"))
        .isEmpty();
  }

  private Run load(String dump, String... flags) throws IOException {
    return load(Files.writeString(directory.resolve("a.sql"), HEAD + dump), flags);
  }

  private Run load(Path file, String... flags) {
    return ImportCluster.run(
        Stream.concat(Stream.of("import", file.toString(), url), Stream.of(flags))
            .toArray(String[]::new));
  }

  /** Runs SQL as an application does, and returns each row with | between its values. */
  private static List<String> rows(String url, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
      while (result != null && result.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          values.add(result.getString(i));
        }
        rows.add(String.join("|", values));
      }
    }
    return rows;
  }
}
