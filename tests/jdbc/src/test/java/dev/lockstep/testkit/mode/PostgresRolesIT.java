package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL's statements on roles never give more access than they say. */
@Tag("slow")
final class PostgresRolesIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static TypedSession admin;

  @BeforeAll
  static void startNode() throws Exception {
    cluster = LocalCluster.start(directory, 1);
    try (TypedSession first = TypedSession.open(cluster.jdbcUrl())) {
      first.run("CREATE TABLE early (id INT)");
      // A database without users has no grants to copy.
      first.run("ALTER TABLE early RENAME TO item");
      first.run("CREATE ROLE admin WITH LOGIN SUPERUSER PASSWORD 'long-enough'");
    }
    admin = login("admin");
  }

  @AfterAll
  static void stopNode() throws SQLException {
    admin.close();
    cluster.close();
  }

  private static TypedSession login(String user) throws SQLException {
    return TypedSession.open(cluster.jdbcUrl() + "?password=long-enough&user=" + user);
  }

  private static TypedSession newUser(String name) throws SQLException {
    admin.run("CREATE USER " + name + " PASSWORD 'long-enough'");
    return login(name);
  }

  private static String warningOf(TypedSession session, String sql) throws SQLException {
    try (Statement statement = session.connection().createStatement()) {
      statement.execute(sql);
      return statement.getWarnings() == null ? "" : statement.getWarnings().getMessage();
    }
  }

  @Test
  void noLoginKeepsThePasswordAndTheLastAdministrator() throws SQLException {
    admin.run("CREATE ROLE readers NOLOGIN PASSWORD 'long-enough'");
    admin.run("GRANT SELECT ON item TO readers");
    admin.run(
        "CREATE ROLE web WITH LOGIN NOSUPERUSER INHERIT NOCREATEDB CONNECTION LIMIT -1"
            + " VALID UNTIL 'infinity' ENCRYPTED PASSWORD 'long-enough' IN ROLE readers");
    TypedSession.assertFails("28P01", () -> login("readers"));
    admin.run("CREATE ROLE silent PASSWORD 'long-enough'");
    TypedSession.assertFails("28P01", () -> login("silent"));
    admin.run("ALTER ROLE web NOLOGIN");
    admin.run("ALTER ROLE web NOSUPERUSER PASSWORD 'long-enough'");
    TypedSession.assertFails("28P01", () -> login("web"));
    admin.run("ALTER ROLE readers LOGIN");
    login("readers").close();
    admin.run("ALTER ROLE web LOGIN");
    try (TypedSession web = login("web")) {
      web.run("SELECT * FROM item");
      web.assertRefused("42501", "ALTER ROLE web NOLOGIN PASSWORD 'another-word'");
    }
    admin.assertRefused("42704", "CREATE ROLE lost IN ROLE nobody");
    admin.assertRefused("55000", "ALTER ROLE admin NOLOGIN");
  }

  @Test
  void restrictionsThatWouldNotHoldAreRefused() {
    """
    CREATE ROLE r NOINHERIT
    CREATE ROLE r LOGIN CONNECTION LIMIT 5
    CREATE ROLE r VALID UNTIL '2030-01-01'
    ALTER ROLE admin SET default_transaction_read_only = on
    GRANT SELECT (id) ON item TO admin
    REVOKE CONNECT ON DATABASE elsewhere FROM PUBLIC
    GRANT CREATE ON DATABASE elsewhere TO admin
    ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC
    """
        .lines()
        .forEach(sql -> admin.assertRefused("0AL01", sql));
  }

  @Test
  void rightsThatDoNotExistHereGiveNothing() throws SQLException {
    try (TypedSession user = newUser("little")) {
      assertThat(warningOf(admin, "GRANT CONNECT ON DATABASE elsewhere TO little"))
          .contains("nothing");
      admin.run("GRANT ALL ON SCHEMA public TO little; GRANT TRUNCATE ON item TO little");
      assertThat(warningOf(admin, "ALTER ROLE little CREATEROLE")).contains("CREATEROLE");
      user.assertRefused("42501", "SELECT * FROM item");
      user.assertRefused("42501", "CREATE ROLE mine");
      admin.run("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
      admin.run("GRANT SELECT ON ALL TABLES IN SCHEMA public TO little WITH GRANT OPTION");
      admin.run("ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT ON TABLES TO little");
      user.assertRefused("42501", "GRANT SELECT ON item TO PUBLIC");
    }
  }

  @Test
  void usageAllowsOnlyNextval() throws SQLException {
    admin.run("CREATE SEQUENCE number; CREATE TABLE ticket (id SERIAL PRIMARY KEY, n INT)");
    try (TypedSession user = newUser("counter")) {
      admin.run("GRANT INSERT ON ticket TO counter");
      user.assertRefused("42501", "SELECT nextval('number')");
      admin.run("ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO counter");
      user.assertRefused("42501", "SELECT nextval('number')");
      admin.run("GRANT USAGE ON SEQUENCE number, ticket_id_seq TO counter");
      assertThat(user.run("SELECT nextval('number')")).containsExactly("1");
      user.run("INSERT INTO ticket (n) VALUES (nextval('number'))");
      user.assertRefused("42501", "SELECT setval('number', 1)");
      user.assertRefused("42501", "UPDATE number SET next_val = 1");
      admin.run("REVOKE ALL ON number FROM counter CASCADE");
      user.assertRefused("42501", "SELECT nextval('number')");

      admin.run("GRANT USAGE, SELECT ON ALL SEQUENCES IN SCHEMA public TO counter");
      admin.run("ALTER DEFAULT PRIVILEGES GRANT USAGE, SELECT ON SEQUENCES TO counter");
      admin.run("CREATE SEQUENCE later");
      user.run("SELECT nextval('later')");
      user.assertRefused("42501", "SELECT * FROM ticket");
      admin.run("REVOKE ALL ON ALL SEQUENCES IN SCHEMA public FROM counter");
      user.assertRefused("42501", "SELECT nextval('later')");
      user.assertRefused("42501", "SELECT nextval('number')");
    }
  }

  @Test
  void migrationsGrantRightsThatFollowARename() throws SQLException {
    try (TypedSession app = newUser("app");
        TypedSession plain = newUser("migrations")) {
      admin.run("GRANT USAGE, CREATE ON SCHEMA public TO migrations");
      plain.run("CREATE TABLE team (id INT); GRANT SELECT ON team TO app");
      plain.assertRefused("42501", "GRANT CREATE TO app");
      plain.assertRefused("42501", "GRANT admin TO app");
      plain.run("BEGIN");
      plain.run("ALTER TABLE team RENAME TO teams");
      plain.run("INSERT INTO teams VALUES (1)");
      plain.run("COMMIT");
      assertThat(app.run("SELECT * FROM teams")).containsExactly("1");
    }
  }

  @Test
  void commonTableNeedsTheRightsOfItsWriteAndItsQuery() throws SQLException {
    admin.run("CREATE TABLE job (id INT); INSERT INTO job VALUES (1)");
    String claim = "WITH x AS (DELETE FROM job RETURNING id) SELECT id FROM x";
    try (TypedSession user = newUser("worker")) {
      admin.run("GRANT SELECT ON job TO worker");
      user.assertRefused("42501", claim);
      admin.run("GRANT DELETE ON job TO worker");
      user.assertRefused("42501", claim + " JOIN item USING (id)");
      assertThat(user.run(claim)).containsExactly("1");
    }
  }

  @Test
  void rightsInAnotherSchemaOpenNoTableOfThisOne() throws SQLException {
    try (TypedSession monitor = newUser("monitor");
        TypedSession ported = login("admin")) {
      ported.assertRefused("3F000", "GRANT SELECT ON ALL TABLES IN SCHEMA pg_catalog TO monitor");
      ported.assertRefused("3F000", "GRANT CREATE ON SCHEMA scratch TO monitor");
      ported.assertRefused("3F000", "GRANT SELECT ON archive.item TO monitor");
      ported.run("GRANT USAGE ON SCHEMA information_schema TO monitor");
      monitor.assertRefused("42501", "SELECT * FROM item");
      assertThat(warningOf(ported, "GRANT SELECT ON ALL TABLES IN SCHEMA public TO monitor"))
          .isEmpty();
      monitor.run("SELECT * FROM item");
    }
  }
}
