package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code pg_roles} shows the users as the statement's transaction sees them, and no secret. */
final class CatalogRolesIT {
  private static final String PATIENCE = "?failoverTimeout=5m";

  private static final String GRANT_IF_EXISTS =
      """
      DO $$ BEGIN
        IF EXISTS (SELECT FROM pg_catalog.pg_roles WHERE rolname = '%1$s') THEN
          GRANT SELECT ON item TO %1$s;
        END IF;
      END $$\
      """;

  private static LocalCluster cluster;
  private static Connection admin;

  @BeforeAll
  static void startNode(@TempDir Path data) throws Exception {
    cluster = LocalCluster.start(data, 1);
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE)) {
      run(first, "CREATE TABLE item (name text)");
      run(first, "CREATE ROLE admin LOGIN SUPERUSER PASSWORD 'long-enough'");
    }
    admin = login("admin");
  }

  @AfterAll
  static void stopNode() throws SQLException {
    admin.close();
    cluster.close();
  }

  @Test
  void everyUserSeesTheRolesWithoutPasswords() throws SQLException {
    run(admin, "CREATE ROLE staff; CREATE USER \"Ann\" PASSWORD 'long-enough' IN ROLE staff");

    try (Connection ann = login("Ann")) {
      assertThat(
              rows(
                  ann,
                  "SELECT rolname, rolsuper, rolcanlogin, rolpassword, pg_get_userbyid(oid),"
                      + " oid::regrole FROM pg_roles WHERE rolname IN ('admin', 'staff', 'Ann')"
                      + " ORDER BY 1"))
          .containsExactly(
              "Ann f t null Ann \"Ann\"",
              "admin t t null admin admin",
              "staff f f null staff staff");
      assertThat(rows(ann, "SELECT usename FROM pg_user WHERE usename IN ('staff', 'Ann')"))
          .containsExactly("Ann");
      assertThat(
              rows(
                  ann,
                  "SELECT rolname FROM pg_auth_members JOIN pg_roles r ON r.oid = member"
                      + " WHERE roleid = 'Staff'::regrole"))
          .containsExactly("Ann");
      assertThat(rows(ann, "SELECT to_regrole('nobody'), lockstep_roles() LIKE '%SCRAM%'"))
          .containsExactly("null f");
      assertThatThrownBy(() -> rows(ann, "SELECT 'nobody'::regrole"))
          .hasFieldOrPropertyWithValue("SQLState", "42704");
    }
  }

  @Test
  void informationSchemaListsGrantedRights() throws SQLException {
    run(
        admin,
        """
        CREATE SCHEMA audit; CREATE TABLE audit."Log" (line text); CREATE ROLE clerk;
        CREATE FUNCTION audit.one() RETURNS int LANGUAGE sql AS 'SELECT 1';
        GRANT SELECT ON ALL TABLES TO clerk; GRANT SELECT, DELETE ON item TO clerk;
        GRANT UPDATE ON ALL TABLES IN SCHEMA audit TO clerk;
        GRANT INSERT ON audit."Log" TO clerk; GRANT EXECUTE ON FUNCTION audit.one() TO clerk\
        """);

    assertThat(
            rows(
                admin,
                "SELECT table_schema, table_name, privilege_type FROM"
                    + " information_schema.table_privileges WHERE grantee = 'clerk' AND"
                    + " table_catalog = current_database() ORDER BY 1, 3"))
        .containsExactly(
            "audit Log INSERT", "audit Log UPDATE", "public item DELETE", "public item SELECT");
    assertThat(
            rows(
                admin,
                "SELECT p.routine_schema, r.routine_name, privilege_type FROM"
                    + " information_schema.routine_privileges p JOIN information_schema.routines r"
                    + " USING (specific_schema, specific_name) WHERE grantee = 'clerk'"))
        .containsExactly("audit one EXECUTE");
  }

  @Test
  void informationSchemaListsTheRoutinesThatPublicMayCall() throws SQLException {
    run(
        admin,
        """
        CREATE SCHEMA api; CREATE FUNCTION api.f(n int) RETURNS int RETURN 1;
        CREATE FUNCTION api.closed() RETURNS int RETURN 1;
        CREATE FUNCTION api.trusted() RETURNS int SECURITY DEFINER RETURN 1;
        REVOKE EXECUTE ON FUNCTION api.closed FROM PUBLIC\
        """);

    assertThat(
            rows(
                admin,
                "SELECT grantee, routine_name FROM information_schema.routine_privileges WHERE"
                    + " routine_schema = 'api'"))
        .containsExactlyInAnyOrder("PUBLIC f", "admin closed", "admin f", "admin trusted");
  }

  @Test
  void rightOnATableWithADotIsNotThatOnATableOfASchema() throws SQLException {
    run(
        admin,
        """
        CREATE SCHEMA a; CREATE TABLE a.b (x int); CREATE TABLE "a.b" (x int);
        CREATE ROLE dotted; GRANT SELECT ON "a.b" TO dotted\
        """);

    assertThat(grantsOf("dotted")).containsExactly("\"a.b\"");
    assertThat(
            rows(
                admin,
                "SELECT has_table_privilege('dotted', 'a.b', 'SELECT'),"
                    + " has_table_privilege('dotted', 'public.\"a.b\"', 'SELECT')"))
        .containsExactly("f t");
    assertThat(
            rows(
                admin,
                "SELECT table_schema, table_name FROM information_schema.table_privileges WHERE"
                    + " grantee = 'dotted'"))
        .containsExactly("public a.b");
  }

  @Test
  void ownerOfEveryObjectIsListed() throws SQLException {
    assertThat(
            rows(
                admin,
                "SELECT rolname FROM pg_class c JOIN pg_roles r ON r.oid = c.relowner"
                    + " WHERE relname = 'item'"))
        .containsExactly("pg_database_owner");
  }

  @Test
  void sameBlockFollowsTheRolesOfEachRun() throws SQLException {
    String block = GRANT_IF_EXISTS.formatted("later");
    String exists = "SELECT count(*) FROM pg_roles WHERE rolname = 'later'";
    run(admin, block);
    assertThat(rows(admin, exists)).containsExactly("0");

    run(admin, "CREATE ROLE later");
    run(admin, block);

    assertThat(rows(admin, exists)).containsExactly("1");
    assertThat(grantsOf("later")).containsExactly("item");
  }

  @Test
  void blockSeesTheRolesOfItsOwnRequestAndTransaction() throws SQLException {
    String createOnce =
        """
        DO $$ BEGIN
          IF to_regrole('once') IS NULL THEN CREATE USER once PASSWORD 'long-enough'; END IF;
          IF NOT EXISTS (SELECT FROM pg_user WHERE usename = 'once') THEN CREATE ROLE once; END IF;
        END $$;\
        """;
    run(admin, createOnce + createOnce + GRANT_IF_EXISTS.formatted("once"));
    assertThat(grantsOf("once")).containsExactly("item");

    try (Connection migration = login("admin")) {
      migration.setAutoCommit(false);
      run(migration, "CREATE ROLE pending");
      run(migration, GRANT_IF_EXISTS.formatted("pending"));
      run(migration, "INSERT INTO item SELECT rolname FROM pg_roles WHERE rolname = 'pending'");
      migration.commit();
    }
    assertThat(grantsOf("pending")).containsExactly("item");
    assertThat(rows(admin, "SELECT name FROM item")).containsExactly("pending");
  }

  @Test
  void handlerCatchesTheCreationOfARoleThatExists() throws SQLException {
    String create = "BEGIN CREATE ROLE twice NOLOGIN CREATEDB; %s END";
    String block =
        "DO $$ " + create.formatted("EXCEPTION WHEN duplicate_object THEN NULL;") + " $$";
    String count = "SELECT count(*) FROM pg_roles WHERE rolname = 'twice'";
    run(admin, block);
    run(admin, block);
    run(admin, "DROP ROLE twice");
    run(admin, block);

    assertThat(rows(admin, count)).containsExactly("1");
    assertThatThrownBy(() -> run(admin, "DO $$ " + create.formatted("") + " $$"))
        .hasFieldOrPropertyWithValue("SQLState", "42710");
  }

  @Test
  void blockThatMissedANewRoleDoesNotCommit() throws SQLException {
    try (Connection migration = login("admin")) {
      migration.setAutoCommit(false);
      run(migration, GRANT_IF_EXISTS.formatted("meanwhile"));
      run(admin, "CREATE ROLE meanwhile");

      assertThatThrownBy(migration::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    }
  }

  private static List<String> grantsOf(String role) throws SQLException {
    return rows(admin, "SELECT object FROM lockstep.grants WHERE grantee = '" + role + "'");
  }

  private static Connection login(String user) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE, user, "long-enough");
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> rows(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringJoiner row = new StringJoiner(" ");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }
}
