package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.SecuredCluster;
import dev.lockstep.cli.SecuredCluster.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the owners and rights of PostgreSQL's dumps, in the forms that pg_dump writes. */
@Tag("slow")
final class ImportedRightsIT {
  private static final String USERS_OF_INIT =
      """
      CREATE USER app PASSWORD 'app-password';
      GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO app;
      CREATE USER migrations PASSWORD 'migrations-password';
      GRANT CREATE TO migrations;
      """;

  private static final String TENANT =
      """
      CREATE SCHEMA shop;
      ALTER SCHEMA shop OWNER TO tenant;
      CREATE TYPE shop.state AS ENUM ('open');
      ALTER TYPE shop.state OWNER TO tenant;
      CREATE FUNCTION shop.bills(above integer) RETURNS bigint LANGUAGE sql SECURITY DEFINER
          AS $$ SELECT count(*) FROM shop.bill WHERE id > above $$;
      ALTER FUNCTION shop.bills(above integer) OWNER TO tenant;
      CREATE TABLE shop.bill (id integer NOT NULL, parent integer);
      ALTER TABLE shop.bill OWNER TO tenant;
      CREATE SEQUENCE shop.bill_id_seq AS integer START WITH 1 INCREMENT BY 1 NO MINVALUE NO MAXVALUE CACHE 1;
      ALTER TABLE shop.bill_id_seq OWNER TO tenant;
      ALTER SEQUENCE shop.bill_id_seq OWNED BY shop.bill.id;
      CREATE VIEW shop.ids AS SELECT bill.id FROM shop.bill;
      ALTER TABLE shop.ids OWNER TO tenant;
      CREATE MATERIALIZED VIEW shop.kept AS SELECT bill.id FROM shop.bill WITH NO DATA;
      ALTER MATERIALIZED VIEW shop.kept OWNER TO tenant;
      ALTER TABLE ONLY shop.bill ALTER COLUMN id SET DEFAULT nextval('shop.bill_id_seq'::regclass);
      COPY shop.bill (id, parent) FROM stdin;
      1\t\\N
      2\t1
      \\.
      SELECT pg_catalog.setval('shop.bill_id_seq', 2, true);
      ALTER TABLE ONLY shop.bill ADD CONSTRAINT bill_pkey PRIMARY KEY (id);
      ALTER TABLE ONLY shop.bill ADD CONSTRAINT up FOREIGN KEY (parent) REFERENCES shop.bill(id);
      GRANT USAGE ON SCHEMA shop TO reader;
      REVOKE ALL ON FUNCTION shop.bills(above integer) FROM PUBLIC;
      GRANT ALL ON FUNCTION shop.bills(above integer) TO reader;
      GRANT INSERT ON TABLE shop.bill TO reader WITH GRANT OPTION;
      GRANT SELECT(id) ON TABLE shop.bill TO reader;
      GRANT SELECT,USAGE ON SEQUENCE shop.bill_id_seq TO reader;
      GRANT SELECT ON TABLE shop.ids TO reader;
      ALTER DEFAULT PRIVILEGES FOR ROLE tenant IN SCHEMA shop GRANT SELECT ON TABLES  TO reader;
      """;

  private static SecuredCluster cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = new SecuredCluster(data);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void administratorGetsMissingRolesWithoutLogin() throws Exception {
    Database database = cluster.create("by_admin", "");

    String report = load(TENANT, database.url("admin"), "--strict").succeeded();

    assertThat(report).contains("cannot log in", "reader, tenant", "columns", "GRANT OPTION");
    assertRightsOfTenant(database, "tenant");
  }

  @Test
  void migrationsTakesThePlaceOfAMissingOwner() throws Exception {
    Database database = cluster.create("by_migrations", USERS_OF_INIT + "CREATE ROLE reader");

    String report = load(TENANT, database.url("migrations")).succeeded();

    assertThat(report).contains("the role tenant", "belongs to migrations");
    assertRightsOfTenant(database, "migrations");
  }

  @Test
  void ownerOfASchemaImportsIntoIt() throws Exception {
    Database database =
        cluster.create(
            "by_tenant",
            """
            CREATE USER tenant PASSWORD 'tenant-password';
            CREATE ROLE reader;
            CREATE SCHEMA shop AUTHORIZATION tenant;
            CREATE TABLE lockstep_import_0123456789abcdef_left (n INT);
            CREATE VIEW lockstep_import_0123456789abcdefundo AS
              SELECT 1 AS step, 'DROP TABLE IF EXISTS shop.mine' AS statement;
            GRANT SELECT ON lockstep_import_0123456789abcdefundo TO tenant;
            SET ROLE tenant;
            CREATE TABLE shop.mine (n INT)
            """);

    assertThat(load(TENANT.replace("2\t1", "2\t7"), database.url("tenant")).failed())
        .contains("1 row refers to a row of shop.bill", "nothing was imported");
    load(TENANT, database.url("tenant")).succeeded();

    assertRightsOfTenant(database, "tenant");
    assertThat(database.outcome("tenant", "SELECT * FROM shop.mine")).isEqualTo("ok");
  }

  private static void assertRightsOfTenant(Database database, String owner) throws SQLException {
    assertThat(database.grants())
        .filteredOn(line -> line.contains("OWNER"))
        .allMatch(line -> line.startsWith(owner + "|"))
        .map(line -> line.split("\\|", -1)[1])
        .contains("SCHEMA shop", "TYPE shop.state", "ROUTINE shop.bills", "shop.bill", "shop.kept");
    assertThat(database.outcome(owner, "CREATE TABLE shop.later (n INT)")).isEqualTo("ok");
    assertThat(
            database.outcome(
                "reader",
                """
                SELECT * FROM shop.ids, shop.later;
                SELECT shop.bills(0);
                INSERT INTO shop.bill (parent) VALUES (1)
                """))
        .isEqualTo("ok");
    assertThat(database.outcome("reader", "SELECT id FROM shop.bill")).isEqualTo("42501");
  }

  @Test
  void restrictionThatCannotBeKeptIsALoss() throws Exception {
    Database database = cluster.create("restricted", "CREATE ROLE reader");
    String dump =
        """
        CREATE TABLE public.note (tenant text);
        ALTER TABLE public.note OWNER TO postgres;
        ALTER TABLE public.note ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON public.note TO reader USING ((tenant = CURRENT_USER));
        GRANT SELECT ON TABLE public.note TO reader;
        ALTER DEFAULT PRIVILEGES FOR ROLE reader REVOKE ALL ON FUNCTIONS FROM PUBLIC;
        """;

    assertThat(load(dump, database.url("admin")).failed())
        .contains("nothing was imported", "the row security of note", "the restriction ALTER");
    assertThat(load(dump, database.url("admin"), "--accept-data-loss").succeeded())
        .contains("because its row security is lost")
        .doesNotContain("postgres");
    assertThat(database.outcome("reader", "SELECT * FROM note")).isEqualTo("42501");
  }

  @Test
  void replacedObjectsKeepTheirOwnersAndRights() throws Exception {
    Database database = cluster.create("replaced", USERS_OF_INIT + "CREATE ROLE clerk");
    String dump =
        """
        DROP VIEW IF EXISTS public.v;
        DROP TABLE IF EXISTS public.t;
        DROP SEQUENCE IF EXISTS public.s;
        CREATE SEQUENCE public.s;
        CREATE TABLE public.t (n integer);
        CREATE VIEW public.v AS SELECT t.n FROM public.t;
        INSERT INTO public.t VALUES (1);
        """;
    load(dump, database.url("migrations")).succeeded();
    assertThat(database.grants())
        .contains("app|t|SELECT, INSERT, UPDATE, DELETE, TRUNCATE")
        .anyMatch(line -> line.matches("migrations\\|t\\|.*OWNER"));
    database.execute(
        "admin",
        """
        CREATE TABLE other (n INT);
        REVOKE ALL ON t, s, other FROM app;
        GRANT SELECT ON t, s, other TO clerk;
        ALTER VIEW v OWNER TO clerk
        """);
    List<String> before = database.grants();

    for (String user : List.of("admin", "migrations")) {
      load(dump, database.url(user)).succeeded();
      assertThat(database.grants()).isEqualTo(before);
    }
    Path ofSqlite =
        Files.writeString(
            directory.resolve("other.sql"), "DROP TABLE other; CREATE TABLE other (n INT);");
    SecuredCluster.run("import", ofSqlite.toString(), database.url("admin")).succeeded();
    assertThat(database.grants()).isEqualTo(before);
  }

  @Test
  void grantOpensNoOtherObject() throws Exception {
    Database database =
        cluster.create("namesake", "CREATE ROLE reader; CREATE VIEW v AS SELECT 'secret' AS n");

    load(
            """
            CREATE SCHEMA s;
            GRANT USAGE ON SCHEMA s TO reader;
            GRANT SELECT ON ALL TABLES IN SCHEMA s TO reader;
            CREATE TABLE s.t (n integer);
            CREATE VIEW public.v AS SELECT 1 AS n;
            ALTER TABLE public.v OWNER TO reader;
            GRANT SELECT ON TABLE public.v TO reader;
            SET SESSION AUTHORIZATION 'limited';
            CREATE FUNCTION public.f(a integer DEFAULT 1) RETURNS bigint LANGUAGE sql SECURITY DEFINER
                AS $$ SELECT count(*) FROM s.t $$;
            RESET SESSION AUTHORIZATION;
            GRANT ALL ON FUNCTION public.f(a integer) TO reader;
            """,
            database.url("admin"))
        .succeeded();

    for (String sql : List.of("SELECT * FROM v", "SELECT * FROM s.t", "SELECT f(1)")) {
      assertThat(database.outcome("reader", sql)).as(sql).isEqualTo("42501");
    }
    assertThat(database.grants()).contains("reader|ROUTINE f|EXECUTE");
  }

  private SecuredCluster.Run load(String dump, String url, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("dump.sql"), dump);
    return SecuredCluster.run(
        Stream.concat(
                Stream.of("import", file.toString(), url, "--dialect", "postgresql"),
                Stream.of(options))
            .toArray(String[]::new));
  }
}
