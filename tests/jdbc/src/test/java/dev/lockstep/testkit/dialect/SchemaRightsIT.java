package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rights on all objects of a schema. */
final class SchemaRightsIT {
  private static final String DENIED = "42501";
  private static final String DONE = "00000";

  private static LocalCluster node;
  private static Connection boss;
  private static Connection clerk;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
    String url = node.jdbcUrl();
    try (Connection first = DriverManager.getConnection(url)) {
      assertThat(state(first, "CREATE USER boss SUPERUSER PASSWORD 'long-enough'")).isEqualTo(DONE);
    }
    boss = DriverManager.getConnection(url, "boss", "long-enough");
    run("CREATE USER clerk PASSWORD 'long-enough'");
    clerk = DriverManager.getConnection(url, "clerk", "long-enough");
  }

  @AfterAll
  static void stop() throws SQLException {
    clerk.close();
    boss.close();
    node.close();
  }

  @BeforeEach
  void createSchemas() throws SQLException {
    run("DROP SCHEMA IF EXISTS public, north, south, east CASCADE");
    run("REVOKE ALL ON ALL TABLES FROM clerk");
    run("ALTER DEFAULT PRIVILEGES REVOKE ALL ON TABLES FROM clerk");
    run("CREATE SCHEMA north; CREATE SCHEMA south; GRANT USAGE ON SCHEMA north, south TO clerk");
    run("CREATE TABLE t (n int); CREATE TABLE north.t (n int); CREATE TABLE south.t (n int)");
  }

  @Test
  void defaultPrivilegesCoverOnlyLaterObjectsOfTheirSchema() throws SQLException {
    run(
        "CREATE TABLE north.early (n int);"
            + " ALTER DEFAULT PRIVILEGES IN SCHEMA north GRANT SELECT ON TABLES TO clerk;"
            + " CREATE TABLE north.late (n int); CREATE TABLE south.late (n int);"
            + " CREATE VIEW north.v AS SELECT 1 AS n;"
            + " CREATE TABLE north.secret (n int); REVOKE SELECT ON north.secret FROM clerk");

    assertThat(readable("north.early", "north.late", "south.late", "north.v", "north.secret"))
        .isEqualTo("north.late north.v");
    assertThat(state(clerk, "DELETE FROM north.late")).isEqualTo(DENIED);

    run("ALTER SCHEMA north RENAME TO west; CREATE TABLE west.moved (n int)");
    run("ALTER DEFAULT PRIVILEGES IN SCHEMA west REVOKE ALL ON TABLES FROM clerk");
    run("CREATE TABLE west.last (n int)");
    assertThat(readable("west.early", "west.late", "west.moved", "west.last"))
        .isEqualTo("west.late west.moved");
    run("ALTER SCHEMA west RENAME TO north");
  }

  @Test
  void defaultPrivilegesTellANewTableFromARenamedOrRebuiltOne() throws SQLException {
    run("CREATE TABLE old (n int); CREATE TABLE again (n int)");
    run("ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO clerk");
    run("ALTER TABLE old RENAME TO renamed; GRANT INSERT ON renamed TO clerk");
    run("ALTER TABLE t ALTER n TYPE text, ADD PRIMARY KEY (n)");
    run("ALTER TABLE north.t RENAME TO u; ALTER TABLE north.u SET SCHEMA south");
    run("CREATE TABLE draft (n int); ALTER TABLE draft RENAME TO fresh");
    run("DROP TABLE again; CREATE TABLE again (n int); CREATE TABLE south.late (n int)");

    assertThat(readable("renamed", "t", "south.u", "fresh", "again", "south.late"))
        .isEqualTo("fresh again south.late");
  }

  @Test
  void hasTablePrivilegeFollowsGrantsAndRoles() throws SQLException {
    run("CREATE ROLE readers; GRANT readers TO clerk; GRANT SELECT ON north.t TO readers");
    run("GRANT INSERT ON ALL TABLES IN SCHEMA south TO clerk");
    String query =
        """
        SELECT concat(has_table_privilege('clerk', 'north.t', 'select'),
          has_table_privilege('clerk', 't', 'SELECT'),
          has_table_privilege('readers', 'south.t', 'INSERT'),
          has_table_privilege('south.t', 'DELETE, INSERT'),
          has_table_privilege('north.t'::regclass, 'UPDATE'),
          has_table_privilege('boss', 't', 'TRUNCATE'))
        """;

    try (Statement statement = clerk.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("tfftft");
    }
    assertThat(state(boss, "SELECT has_table_privilege('nobody', 't', 'SELECT')"))
        .isEqualTo("42704");
    assertThat(state(boss, "SELECT has_table_privilege('none', 'SELECT')")).isEqualTo("42P01");
    run("DROP ROLE readers");
  }

  @Test
  void functionTellsTheRightsOnSchemas() throws SQLException {
    run("CREATE ROLE builders; GRANT CREATE TO builders; CREATE SCHEMA \"Far East\"");
    String query =
        """
        SELECT concat(has_schema_privilege('north', 'USAGE'),
          has_schema_privilege('Far East', 'USAGE'),
          has_schema_privilege('north', 'CREATE'),
          has_schema_privilege('north', 'USAGE WITH GRANT OPTION'),
          has_schema_privilege('builders', 'north', 'CREATE'),
          has_schema_privilege('boss', 'south'::regnamespace, 'CREATE'),
          has_schema_privilege(NULL, 'USAGE') IS NULL,
          (SELECT bool_and(has_schema_privilege(n.oid, 'create, usage')) FROM pg_namespace n))
        """;

    try (Statement statement = clerk.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("tffftttf");
    }
    run("REVOKE CREATE FROM builders; DROP ROLE builders; DROP SCHEMA \"Far East\"");
    assertThat(state(boss, "SELECT has_schema_privilege('east', 'USAGE')")).isEqualTo("3F000");
    assertThat(state(boss, "SELECT has_schema_privilege('nobody', 'north', 'USAGE')"))
        .isEqualTo("42704");
    assertThat(state(boss, "SELECT has_schema_privilege('north', 'SELECT')")).isEqualTo("22023");
  }

  @Test
  void everyUserCanAskForTheSizeOfTheDatabase() throws SQLException {
    String query =
        """
        SELECT concat(pg_database_size(current_database()) = size_bytes,
          pg_database_size(d.oid) = size_bytes,
          pg_size_pretty(pg_database_size(datname)) LIKE '%B',
          pg_database_size(NULL::text) IS NULL)
        FROM pg_database d, lockstep.databases
        """;

    try (Statement statement = clerk.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("tttt");
    }
    assertThat(state(clerk, "SELECT pg_database_size('missing')")).isEqualTo("3D000");
  }

  @Test
  void allTablesMeansThoseOfTheNamedSchema() throws SQLException {
    run("GRANT USAGE ON SCHEMA north TO clerk");
    run("GRANT SELECT ON ALL TABLES IN SCHEMA north TO clerk");
    run("ALTER DEFAULT PRIVILEGES IN SCHEMA north GRANT SELECT ON TABLES TO clerk");
    run("CREATE TABLE north.later (n int)");

    assertThat(readable("north.t", "north.later", "south.t", "t")).isEqualTo("north.t north.later");
    assertThat(state(clerk, "DELETE FROM north.t")).isEqualTo(DENIED);
    run("REVOKE SELECT ON north.t FROM clerk");
    assertThat(readable("north.t", "north.later")).isEqualTo("north.later");
    assertThat(state(boss, "GRANT SELECT ON ALL TABLES IN SCHEMA east TO clerk"))
        .isEqualTo("3F000");
  }

  @Test
  void revokeLeavesOtherSchemas() throws SQLException {
    run("GRANT SELECT ON ALL TABLES TO clerk; GRANT SELECT ON north.t, south.t TO clerk");
    run("REVOKE SELECT ON south.t FROM clerk");
    assertThat(readable("north.t", "south.t", "t")).isEqualTo("north.t t");
    run("GRANT SELECT ON ALL TABLES IN SCHEMA south TO clerk");
    run("REVOKE SELECT ON ALL TABLES IN SCHEMA public FROM clerk");
    assertThat(readable("north.t", "south.t", "t")).isEqualTo("north.t south.t");
    run("REVOKE SELECT ON ALL TABLES IN SCHEMA north FROM clerk");
    assertThat(readable("north.t", "south.t", "t")).isEqualTo("south.t");
  }

  @Test
  void grantsFollowARenameAndEndWithTheSchema() throws SQLException {
    run("GRANT SELECT ON ALL TABLES IN SCHEMA north TO clerk; GRANT SELECT ON south.t TO clerk");
    run("ALTER SCHEMA north RENAME TO east; CREATE SCHEMA north; CREATE TABLE north.t (n int)");
    run("DROP SCHEMA south CASCADE; CREATE SCHEMA south; CREATE TABLE south.t (n int)");
    run("GRANT USAGE ON SCHEMA north, south TO clerk");
    assertThat(readable("east.t", "north.t", "south.t")).isEqualTo("east.t");
    run("ALTER DEFAULT PRIVILEGES IN SCHEMA east GRANT SELECT ON TABLES TO clerk");
    run("ALTER SCHEMA east DROP ALL OBJECTS; CREATE TABLE east.t (n int)");
    assertThat(readable("east.t")).isEqualTo("east.t");
    run("DROP TABLE east.t");
    run("DROP SCHEMA east");
    run("CREATE SCHEMA east; GRANT USAGE ON SCHEMA east TO clerk; CREATE TABLE east.t (n int)");
    assertThat(readable("east.t")).isEmpty();
  }

  @Test
  void sequencesAndFunctionsOfOneSchema() throws SQLException {
    for (String schema : new String[] {"north", "south"}) {
      run("CREATE SEQUENCE " + schema + ".s");
      run("CREATE FUNCTION " + schema + ".f() RETURNS int LANGUAGE sql AS 'SELECT 1'");
      run("REVOKE EXECUTE ON ALL FUNCTIONS IN SCHEMA " + schema + " FROM PUBLIC");
    }
    run("GRANT USAGE ON ALL SEQUENCES IN SCHEMA north TO clerk");
    run("GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA north TO clerk");
    run("ALTER SCHEMA north RENAME TO east");

    assertThat(state(clerk, "SELECT nextval('east.s'), east.f()")).isEqualTo(DONE);
    assertThat(state(clerk, "SELECT nextval('south.s')")).isEqualTo(DENIED);
    assertThat(state(clerk, "SELECT south.f()")).isEqualTo(DENIED);
  }

  @Test
  void everybodyReadsTheDefinitionsOfSequencesButNotTheirNumbers() throws SQLException {
    run("CREATE SEQUENCE north.s INCREMENT BY 50; CREATE SEQUENCE south.s");
    run("GRANT ALL ON ALL TABLES IN SCHEMA north TO clerk");

    // Hibernate reads the first of these when it starts.
    assertThat(readable("information_schema.sequences", "pg_sequence", "pg_sequences", "south.s"))
        .isEqualTo("information_schema.sequences pg_sequence pg_sequences");
    assertThat(state(clerk, "SELECT increment_by FROM south.s WHERE next_val = 1"))
        .isEqualTo(DENIED);
  }

  @Test
  void grantsEndWithTheirObjects() throws SQLException {
    run("CREATE SEQUENCE s; GRANT ALL ON SEQUENCE s TO clerk");
    run("GRANT SELECT ON t, north.t, south.t TO clerk");
    run("DROP TABLE t, north.t, south.t; DROP SEQUENCE s");

    assertThat(state(boss, "REVOKE SELECT ON t FROM clerk")).isEqualTo("42P01");
    assertThat(state(boss, "GRANT INSERT ON south.t TO clerk")).isEqualTo("42P01");
    run("CREATE TABLE t (n int); CREATE TABLE north.t (n int); CREATE TABLE south.t (n int)");
    run("CREATE SEQUENCE s");
    assertThat(readable("t", "north.t", "south.t")).isEmpty();
    assertThat(state(clerk, "SELECT nextval('s')")).isEqualTo(DENIED);
  }

  @Test
  void pathLeadsTheFunctionOfAViewOnlyToTablesThatItsReaderMayRead() throws SQLException {
    run(
        """
        CREATE FUNCTION tally() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT count(*) FROM t';
        CREATE VIEW totals AS SELECT tally();
        CREATE VIEW ungranted AS SELECT tally();
        CREATE TABLE hidden (n int);
        CREATE VIEW mixed AS SELECT tally() FROM hidden;
        CREATE MATERIALIZED VIEW kept AS SELECT tally();
        CREATE TABLE note (n bigint);
        CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN NEW.n := (SELECT tally FROM totals); RETURN NEW; END';
        CREATE TRIGGER noting BEFORE INSERT ON note FOR EACH ROW EXECUTE FUNCTION noted();
        GRANT SELECT ON t, north.t, totals, mixed TO clerk;
        GRANT INSERT ON note TO clerk;
        ALTER MATERIALIZED VIEW kept OWNER TO clerk
        """);
    List<String> uses =
        List.of("TABLE totals", "INSERT INTO note VALUES (1)", "REFRESH MATERIALIZED VIEW kept");
    try {
      assertThat(state(clerk, "SET search_path = north, public")).isEqualTo(DONE);
      assertThat(uses).allSatisfy(sql -> assertThat(state(clerk, sql)).isEqualTo(DONE));
      assertThat(readable("ungranted", "mixed")).isEmpty();

      assertThat(state(clerk, "SET search_path = south, public")).isEqualTo(DONE);
      assertThat(uses).allSatisfy(sql -> assertThat(state(clerk, sql)).isEqualTo(DENIED));
    } finally {
      state(clerk, "RESET search_path");
    }
  }

  private static String readable(String... tables) {
    return String.join(
        " ",
        Arrays.stream(tables)
            .filter(table -> state(clerk, "SELECT * FROM " + table).equals(DONE))
            .toList());
  }

  private static void run(String sql) throws SQLException {
    try (Statement statement = boss.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String state(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return DONE;
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
