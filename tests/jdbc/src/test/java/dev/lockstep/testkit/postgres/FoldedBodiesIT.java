package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares generated bodies with PostgreSQL: each as a function in a query and a view, and as a
 * BEFORE trigger under every form of write. {@code -Dlockstep.folded.cases=N} runs more of them.
 */
@Tag("slow")
final class FoldedBodiesIT {
  private static final String SCHEMA =
      """
      CREATE TABLE rate (id int PRIMARY KEY, a int, b numeric(6,2));
      INSERT INTO rate VALUES (0, 3, 0.25), (1, NULL, 1.50), (2, 1, NULL), (3, 1, -2.75);
      CREATE TABLE parent (id int PRIMARY KEY);
      CREATE TABLE t (id int PRIMARY KEY, a int DEFAULT 2, b numeric(12,2), c text DEFAULT 'c',
        p int REFERENCES parent ON DELETE SET NULL ON UPDATE CASCADE);
      CREATE FUNCTION look(k int) RETURNS int RETURN (SELECT a FROM rate WHERE id = k)
      """;

  /** Takes the declarations, the function's body, and the trigger's body. */
  private static final String CASE =
      """
      DELETE FROM t
      DELETE FROM parent
      INSERT INTO parent VALUES (1), (2)
      INSERT INTO t VALUES (1, 0, 1.25, 'x', 1), (2, 3, NULL, NULL, 2), (3, NULL, -4.5, '', 2)
      CREATE FUNCTION f(xa int, given numeric, xc text) RETURNS text LANGUAGE plpgsql AS $$ %1$s xb numeric(12,2) := given; BEGIN %2$s END $$
      SELECT f(a, b, c) FROM t ORDER BY id
      SELECT f(rate.a, rate.b, rate.c) FROM t AS rate WHERE id = 1
      CREATE VIEW v AS SELECT f(t.a, t.b, 'v') FROM t WHERE id = 2
      SELECT * FROM v
      CREATE FUNCTION g() RETURNS trigger LANGUAGE plpgsql AS $$ %1$s BEGIN %3$s END $$
      CREATE TRIGGER g BEFORE INSERT OR UPDATE ON t FOR EACH ROW EXECUTE FUNCTION g()
      INSERT INTO t (id) VALUES (4) RETURNING *
      INSERT INTO t (b, id, a) VALUES (0.125, 5, 1), (7, 6, look(0)) RETURNING *
      INSERT INTO t (id, a, b) SELECT id + 10, a, b FROM rate ORDER BY id RETURNING *
      INSERT INTO t (id, a) VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET c = excluded.c RETURNING *
      UPDATE t SET a = id, b = a WHERE id = 2 RETURNING *
      UPDATE t SET c = c || a WHERE id > 3
      UPDATE t SET (a, b) = (rate.a, t.b + rate.b) FROM rate WHERE rate.id = t.id
      UPDATE parent SET id = 5 WHERE id = 1
      DELETE FROM parent WHERE id = 2
      SELECT * FROM t ORDER BY id
      DROP FUNCTION f, g CASCADE
      """;

  private Random random;

  @Test
  void answersAreThoseOfPostgres(@TempDir Path data, @TempDir Path directory) throws Exception {
    try (PostgresServer server = PostgresServer.start(data);
        LocalCluster node = LocalCluster.start(directory, 1);
        Connection lockstep = DriverManager.getConnection(node.jdbcUrl());
        Connection postgres = server.connect()) {
      define(postgres);
      define(lockstep);
      for (int seed = 0; seed < Integer.getInteger("lockstep.folded.cases", 12); seed++) {
        random = new Random(seed * 7919L);
        String body = statements(2) + statements(2) + "RETURN #;";
        String script =
            CASE.formatted(
                "DECLARE n int := 1; d numeric(12,2);",
                body.replace("#", "concat(@a, '/', @b, '/', @c, '/', n, '/', d)").replace("@", "x"),
                body.replace("#", "NEW").replace("@", "NEW."));
        for (String sql : script.lines().toList()) {
          Answer expected = Answer.of(postgres, sql);
          Answer actual = Answer.of(lockstep, sql);
          assertThat(!expected.failed() || expected.value().equals("P0001"))
              .as("%s", expected)
              .isTrue();
          assertThat(actual.value())
              .as("case %s: %s%n%s%n%s", seed, body, sql, actual.message())
              .isEqualTo(expected.value());
        }
      }
    }
  }

  private static void define(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(SCHEMA);
    }
  }

  /** In a body, {@code @a} is a parameter or a field of NEW, and {@code #} is the result. */
  private String statements(int depth) {
    List<String> statements = new ArrayList<>();
    for (int i = random.nextInt(2); i >= 0; i--) {
      statements.add(statement(depth) + "; ");
    }
    return String.join("", statements);
  }

  private String statement(int depth) {
    return switch (random.nextInt(depth == 0 ? 7 : 11)) {
      case 0 -> any("@a", "n") + " := " + integer() + any(" + ", " - ") + integer();
      case 1 -> any("@b", "d") + " := " + any("@b", "d") + any(" * 0.33 + ", " - ") + integer();
      case 2 -> "@c := " + any("upper(@c)", "concat(@c, n, d)", "@c || @b", "NULL", "@a");
      case 3 -> "SELECT a, b INTO " + any("n, d", "@a, @b") + " FROM rate WHERE id = " + integer();
      case 4 -> "SELECT sum(b) INTO d FROM rate WHERE a <= " + integer();
      case 5 -> "IF " + condition() + " THEN " + any("RETURN #", "RAISE 'at %', @b") + "; END IF";
      case 6 -> "IF n <> 0 THEN @a := 7 / n; END IF";
      case 7 -> "IF " + condition() + " THEN " + statements(depth - 1) + "END IF";
      case 8 ->
          "IF %s THEN %sELSIF %s THEN %sELSE %sEND IF"
              .formatted(
                  condition(), statements(depth - 1), condition(), statements(0), statements(0));
      case 9 ->
          "CASE %s WHEN 0, 1 THEN %sELSE %sEND CASE"
              .formatted(integer(), statements(depth - 1), statements(0));
      default -> "DECLARE n int := @a; BEGIN " + statements(depth - 1) + "END";
    };
  }

  private String integer() {
    return any("@a", "n", "1", "coalesce(@a, 0)", "look(@a)", "length(@c)");
  }

  private String condition() {
    return any(
        "FOUND",
        "@b > d",
        "@c IS NULL",
        integer() + " < " + integer(),
        "NOT EXISTS (SELECT 1 FROM rate WHERE id = @a)");
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
