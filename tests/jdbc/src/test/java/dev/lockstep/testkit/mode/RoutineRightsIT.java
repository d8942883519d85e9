package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may define and call routines, and when their definitions take effect. */
@Tag("slow")
final class RoutineRightsIT {
  private static final String SCHEMA =
      """
      CREATE TABLE item (id INT PRIMARY KEY, n INT);
      CREATE TABLE secret (n INT);
      INSERT INTO secret VALUES (7);
      CREATE FUNCTION one() RETURNS int RETURN 1;
      CREATE FUNCTION peek() RETURNS int RETURN (SELECT max(n) FROM secret);
      CREATE FUNCTION trusted() RETURNS int SECURITY DEFINER RETURN peek();
      CREATE FUNCTION wrapped() RETURNS int RETURN trusted();
      CREATE FUNCTION echo(a int) RETURNS int SECURITY DEFINER RETURN a;
      CREATE PROCEDURE wipe(really boolean) LANGUAGE plpgsql
        AS $$ BEGIN IF really THEN DELETE FROM secret; END IF; END $$;
      CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
        AS $$ BEGIN NEW.n := trusted(); RETURN NEW; END $$;
      CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
        AS $$ BEGIN INSERT INTO secret VALUES (0); RETURN NEW; END $$;
      CREATE TRIGGER a BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION fill();
      CREATE TRIGGER b AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION record();
      CREATE VIEW front AS SELECT 1 AS n;
      CREATE TRIGGER c INSTEAD OF INSERT ON front FOR EACH ROW EXECUTE FUNCTION record();
      GRANT EXECUTE ON FUNCTION echo TO PUBLIC
      """;

  private static final String FORBIDDEN =
      """
      SELECT peek()
      SELECT peek() FROM item
      SELECT trusted()
      SELECT wrapped()
      SELECT wrapped() FROM item
      SELECT echo((SELECT max(n) FROM secret))
      SELECT echo((SELECT max(n) FROM secret)) FROM item
      SELECT echo(peek())
      SELECT echo(peek()) FROM item
      INSERT INTO item VALUES (peek(), 1)
      INSERT INTO item SELECT n, n FROM secret
      INSERT INTO front VALUES (1)
      DO $$ BEGIN INSERT INTO front VALUES (1); END $$
      CALL wipe(false)
      DO $$ BEGIN DELETE FROM secret; END $$
      DO $$ BEGIN PERFORM trusted() FROM item; END $$
      DO $$ BEGIN DROP FUNCTION one; END $$
      CREATE OR REPLACE FUNCTION one() RETURNS int RETURN 2
      ALTER FUNCTION peek SECURITY DEFINER
      COMMENT ON FUNCTION one IS 'mine'
      ALTER TABLE item DISABLE TRIGGER a
      DROP TRIGGER b ON item
      GRANT EXECUTE ON FUNCTION trusted TO PUBLIC
      GRANT EXECUTE ON FUNCTION trusted TO clerk
      """;

  @Test
  void callersNeedExecuteAndTheRightsOfEveryBranch(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      try (TypedSession first = TypedSession.open(cluster.jdbcUrl())) {
        first.run(SCHEMA);
        first.run("CREATE USER boss SUPERUSER PASSWORD 'long-enough'");
      }
      String url = cluster.jdbcUrl() + "?password=long-enough&user=";
      try (TypedSession boss = TypedSession.open(url + "boss")) {
        boss.run("CREATE USER clerk PASSWORD 'long-enough'");
        boss.run("GRANT SELECT, INSERT ON item TO clerk");
        try (TypedSession clerk = TypedSession.open(url + "clerk")) {
          assertThat(clerk.run("INSERT INTO item (id) VALUES (one()) RETURNING n"))
              .containsExactly("7");
          for (String statement : FORBIDDEN.lines().toList()) {
            clerk.assertRefused("42501", statement);
          }
          assertDynamicSqlHasTheRightsOfItsRoutine(boss, clerk);
          assertDefinitionsAreTransactional(boss, clerk);
          assertOverloadsHaveTheirOwnRights(boss, clerk);
          assertGrantsTakeEffect(boss, clerk);
        }
      }
    }
  }

  private static void assertDynamicSqlHasTheRightsOfItsRoutine(
      TypedSession boss, TypedSession clerk) throws SQLException {
    String body =
        "(q text) RETURNS int LANGUAGE plpgsql %s AS $$ DECLARE n int; BEGIN EXECUTE q INTO n;"
            + " RETURN n; END $$";
    boss.run("CREATE FUNCTION as_caller" + body.formatted(""));
    boss.run("CREATE FUNCTION as_definer" + body.formatted("SECURITY DEFINER"));
    String secret = "('SELECT max(n) FROM secret')";
    clerk.assertRefused("42501", "SELECT as_caller" + secret);
    clerk.assertRefused("42501", "SELECT as_definer" + secret);
    clerk.assertRefused("42501", "SELECT as_caller('SELECT as_definer(''SELECT 1'')')");
    clerk.assertRefused("42501", "SELECT as_caller('DROP TABLE item; SELECT 1')");
    assertThat(clerk.run("SELECT as_caller('SELECT max(n) FROM item')")).containsExactly("7");

    boss.run("GRANT EXECUTE ON FUNCTION as_definer TO clerk");

    assertThat(clerk.run("SELECT as_definer" + secret)).containsExactly("7");
    assertThat(clerk.run("SELECT as_definer('UPDATE secret SET n = n WHERE n = 7 RETURNING n')"))
        .containsExactly("7");
    clerk.assertRefused("42501", "SELECT as_definer('SELECT 1'), as_caller" + secret);
    clerk.assertRefused("42501", "SELECT as_definer((SELECT 'SELECT ' || max(n) FROM secret))");
    clerk.assertRefused("42501", "SELECT as_definer('CREATE USER more; SELECT 1')");
  }

  private static void assertDefinitionsAreTransactional(TypedSession boss, TypedSession clerk)
      throws SQLException {
    for (String end : List.of("ROLLBACK", "COMMIT")) {
      assertThat(boss.run("SELECT one()")).containsExactly("1");
      boss.run("BEGIN");
      boss.run("CREATE OR REPLACE FUNCTION one() RETURNS int RETURN 2");
      assertThat(boss.run("SELECT one()")).containsExactly("2");
      assertThat(clerk.run("SELECT one()")).containsExactly("1");
      boss.run(end);
    }
    assertThat(clerk.run("SELECT one()")).containsExactly("2");
  }

  private static void assertOverloadsHaveTheirOwnRights(TypedSession boss, TypedSession clerk)
      throws SQLException {
    boss.run("CREATE FUNCTION echo(a text) RETURNS int SECURITY DEFINER RETURN peek()");
    assertThat(clerk.run("SELECT echo(1)")).containsExactly("1");
    clerk.assertRefused("42501", "SELECT echo('a')");
    clerk.assertRefused("42501", "SELECT echo('a') FROM item");
    boss.run("GRANT EXECUTE ON FUNCTION echo(text) TO clerk");
    assertThat(clerk.run("SELECT echo('a')")).containsExactly("7");
    boss.run("DROP FUNCTION echo(text)");
  }

  private static void assertGrantsTakeEffect(TypedSession boss, TypedSession clerk)
      throws SQLException {
    boss.run("GRANT EXECUTE ON FUNCTION trusted() TO clerk");
    assertThat(boss.run("SELECT * FROM lockstep.grants").toString()).contains("ROUTINE trusted");
    assertThat(clerk.run("SELECT wrapped()")).containsExactly("7");
    assertThat(clerk.run("SELECT wrapped() FROM item")).containsExactly("7");

    boss.run("REVOKE ALL ON ALL FUNCTIONS IN SCHEMA public FROM PUBLIC, clerk");
    boss.run("ALTER PROCEDURE wipe SECURITY DEFINER");
    boss.run("GRANT ALL ON ALL TABLES TO clerk");
    for (String statement :
        List.of("SELECT trusted()", "SELECT one()", "SELECT one() FROM item", "CALL wipe(true)")) {
      clerk.assertRefused("42501", statement);
    }
    boss.assertRefused("0LP01", "GRANT EXECUTE ON item TO clerk");
  }
}
