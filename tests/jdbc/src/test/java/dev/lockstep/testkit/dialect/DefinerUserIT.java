package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a SECURITY DEFINER routine, {@code current_user} is its owner, however the routine runs. */
final class DefinerUserIT {
  private static final String PASSWORD = "long-enough";

  private static final String SCRIPT =
      """
      CREATE ROLE ann SUPERUSER
      CREATE ROLE bob SUPERUSER
      CREATE TABLE log (n serial, what text, who text DEFAULT current_user)
      CREATE TABLE item (n int, who text)
      CREATE FUNCTION plain() RETURNS text LANGUAGE sql AS 'SELECT current_user::text'
      CREATE FUNCTION folded() RETURNS text LANGUAGE sql SECURITY DEFINER \
      AS 'SELECT concat_ws(chr(32), current_user, user, plain(), session_user)'
      CREATE FUNCTION looping() RETURNS text LANGUAGE plpgsql SECURITY DEFINER AS $$ DECLARE t text; \
      BEGIN WHILE t IS NULL LOOP t := current_user || folded() || plain(); END LOOP; RETURN t; END $$
      CREATE PROCEDURE note(t text) LANGUAGE plpgsql SECURITY DEFINER \
      AS $$ BEGIN INSERT INTO log (what) VALUES (t || current_role); IF t = '' THEN RAISE 'no'; END IF; END $$
      CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER \
      AS $$ BEGIN NEW.who := current_user; RETURN NEW; END $$
      CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER \
      AS $$ BEGIN INSERT INTO log (what, who) VALUES ('audit', current_user); RETURN NULL; END $$
      CREATE TRIGGER stamp BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION stamp()
      CREATE TRIGGER audit AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION audit()
      CREATE VIEW seen AS SELECT folded() AS who
      ALTER FUNCTION folded OWNER TO ann
      ALTER FUNCTION looping OWNER TO bob
      ALTER PROCEDURE note OWNER TO bob
      ALTER FUNCTION stamp OWNER TO ann
      ALTER FUNCTION audit OWNER TO bob
      SELECT folded() || current_user || plain()
      SELECT looping()
      CALL note('call')
      DO $$ BEGIN BEGIN CALL note(''); EXCEPTION WHEN others THEN NULL; END; \
      INSERT INTO log (what) VALUES ('after'); CALL note('block'); END $$
      INSERT INTO item VALUES (1)
      SELECT who FROM seen
      REASSIGN OWNED BY ann TO bob
      SELECT who FROM seen
      BEGIN
      ALTER PROCEDURE note OWNER TO ann
      CALL note('own')
      COMMIT
      BEGIN
      CALL note('transaction')
      INSERT INTO item VALUES (2)
      COMMIT
      SELECT who FROM item ORDER BY n
      SELECT what || ' ' || who FROM log ORDER BY n
      """;

  /** A trigger's condition and a parameter's default are not part of the body. */
  private static final String AROUND_THE_BODY =
      """
      CREATE TABLE sale (n int, who text)
      CREATE TRIGGER stamp BEFORE INSERT ON sale FOR EACH ROW WHEN (current_user = 'test') \
      EXECUTE FUNCTION stamp()
      CREATE TRIGGER audit AFTER INSERT ON sale FOR EACH ROW WHEN (current_user = 'test') \
      EXECUTE FUNCTION audit()
      CREATE FUNCTION given(who text DEFAULT current_user) RETURNS text LANGUAGE sql \
      SECURITY DEFINER AS 'SELECT who || current_user'
      ALTER FUNCTION given OWNER TO bob
      DELETE FROM log
      INSERT INTO sale VALUES (1)
      SELECT who FROM sale
      SELECT who FROM log
      SELECT given()
      SELECT given() FROM sale
      """;

  private static final String WITHOUT_THE_WORD =
      """
      CREATE ROLE nobody
      CREATE VIEW me AS SELECT current_user::text AS who
      CREATE VIEW me_too AS SELECT who FROM me
      CREATE FUNCTION may() RETURNS text LANGUAGE sql SECURITY DEFINER AS $$ SELECT concat( \
      has_table_privilege('log', 'select'), has_column_privilege('log', 'who', 'select'), \
      pg_has_role('bob', 'member'), has_table_privilege('bob', 'log', 'select')) $$
      CREATE FUNCTION viewed(wanted boolean) RETURNS text LANGUAGE plpgsql SECURITY DEFINER \
      AS $$ BEGIN IF wanted THEN RETURN (SELECT who FROM me_too); END IF; RETURN 'no'; END $$
      CREATE FUNCTION listed() RETURNS SETOF text LANGUAGE sql SECURITY DEFINER \
      AS $$ SELECT table_name::text FROM information_schema.tables WHERE table_name = 'log' $$
      SELECT viewed(true) || l FROM sale, listed() l
      ALTER FUNCTION may OWNER TO nobody
      ALTER FUNCTION viewed OWNER TO bob
      ALTER FUNCTION listed OWNER TO bob
      SELECT may()
      SELECT may() FROM sale
      SELECT viewed(true)
      SELECT viewed(n = 0) FROM sale
      SELECT * FROM listed()
      """;

  @Test
  void userIsThatOfPostgres(@TempDir Path data, @TempDir Path postgresData) throws Exception {
    try (PostgresServer postgres = PostgresServer.start(postgresData);
        Connection theirs = postgres.connect();
        LocalCluster cluster = LocalCluster.start(data, 1)) {
      String url = cluster.jdbcUrl() + "?failoverTimeout=5m";
      try (Connection first = DriverManager.getConnection(url)) {
        run(
            first,
            """
            CREATE FUNCTION old() RETURNS text SECURITY DEFINER RETURN current_user
            CREATE USER test SUPERUSER PASSWORD 'long-enough'
            """);
      }
      try (Connection ours = DriverManager.getConnection(url, "test", PASSWORD)) {
        for (String script : List.of(SCRIPT, AROUND_THE_BODY, WITHOUT_THE_WORD)) {
          assertThat(run(ours, script)).isEqualTo(run(theirs, script));
        }
        for (String folded : List.of("viewed(n = 1) FROM sale", "l FROM sale, listed() l")) {
          assertThatExceptionOfType(SQLException.class)
              .isThrownBy(() -> run(ours, "SELECT " + folded))
              .withMessageContaining("depends on current_user")
              .extracting(SQLException::getSQLState)
              .isEqualTo("0AL01");
        }
        assertThat(run(ours, "SELECT old()")).as("with the built-in owner").containsExactly("test");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BEFORE", "AFTER"})
  void conditionOfATriggerHasTheRightsOfTheWriter(String moment, @TempDir Path data)
      throws Exception {
    try (LocalCluster cluster = LocalCluster.start(data, 1)) {
      String url = cluster.jdbcUrl() + "?failoverTimeout=5m";
      try (Connection first = DriverManager.getConnection(url)) {
        run(first, "CREATE USER test SUPERUSER PASSWORD 'long-enough'");
      }
      try (Connection connection = DriverManager.getConnection(url, "test", PASSWORD)) {
        run(
            connection,
            """
            CREATE TABLE secret AS SELECT 1 AS n
            CREATE TABLE shown AS SELECT 1 AS n
            CREATE FUNCTION lent() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER \
            AS $$ BEGIN NEW.n := (SELECT n FROM secret); RETURN NEW; END $$
            CREATE ROLE guest
            GRANT CREATE ON SCHEMA public TO guest
            GRANT EXECUTE ON FUNCTION lent() TO guest
            GRANT SELECT ON shown TO guest
            SET ROLE guest
            """);
        for (String table : List.of("shown", "secret")) {
          run(
              connection,
              """
              CREATE TABLE beside_%1$s (n int)
              CREATE FUNCTION in_%1$s(m int) RETURNS boolean LANGUAGE sql \
              AS 'SELECT m IN (SELECT n FROM %1$s)'
              CREATE TRIGGER peek %2$s INSERT ON beside_%1$s FOR EACH ROW \
              WHEN (in_%1$s(NEW.n)) EXECUTE FUNCTION lent()
              """
                  .formatted(table, moment));
        }

        assertThat(run(connection, "INSERT INTO beside_shown VALUES (1) RETURNING n"))
            .containsExactly("1");
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> run(connection, "INSERT INTO beside_secret VALUES (1)"))
            .withMessageContaining("table secret")
            .extracting(SQLException::getSQLState)
            .isEqualTo("42501");
      }
    }
  }

  /** Runs a statement for each line, and returns the first value of all their rows. */
  private static List<String> run(Connection connection, String script) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.lines().toList()) {
        if (statement.execute(sql)) {
          try (ResultSet rows = statement.getResultSet()) {
            while (rows.next()) {
              values.add(rows.getString(1));
            }
          }
        }
      }
    }
    return values;
  }
}
