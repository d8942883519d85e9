package dev.lockstep.sql.facts.inlining;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.syntax.SqlParser;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the estimate with what SQLite really compiles, for chains that are short enough to be
 * harmless. The length of the bytecode shows how often SQLite has copied an expression.
 *
 * <p>In the templates, @ stands for the previous level, and $ for an expression that uses its
 * column three times.
 */
final class GeneratedChainsPropertyTest {
  /** SQLite compiles 3 to the power of this many copies, unless something stops it. */
  private static final int LEVELS = 7;

  /** A chain that SQLite flattens has dozens of instructions for each node of its text. */
  private static final int INSTRUCTIONS_PER_NODE = 5;

  private static final List<String> STEPS =
      List.of(
          "SELECT id, $ x FROM @ p",
          "SELECT id, $ x FROM @ p ORDER BY id",
          "SELECT id, $ x FROM @ p ORDER BY 2",
          "SELECT id, $ x FROM @ p LIMIT 5",
          "SELECT id, $ x FROM @ p ORDER BY id LIMIT 5",
          "SELECT id, $ x FROM @ p LIMIT 5 OFFSET 1",
          "SELECT id, $ x FROM @ p WHERE id > 0",
          "SELECT id, $ x FROM @ p WHERE x IN (SELECT x FROM t)",
          "SELECT DISTINCT id, $ x FROM @ p",
          "SELECT id, $ x FROM @ p GROUP BY id, p.x",
          "SELECT id, $ x FROM @ p GROUP BY id, p.x HAVING p.x > 0",
          "SELECT id, $ x FROM @ p UNION SELECT id, x FROM t",
          "SELECT id, $ x FROM @ p UNION ALL SELECT id, x FROM t",
          "SELECT +id id, $ x FROM @ p UNION ALL SELECT +id, x + 1 FROM t",
          "SELECT +id id, $ x FROM @ p UNION ALL SELECT +id, x + 1 FROM t ORDER BY 1",
          "SELECT +id id, $ x FROM @ p UNION ALL VALUES (1, 2)",
          "SELECT id, $ x FROM @ p JOIN t USING (id)",
          "SELECT id, $ x FROM t JOIN @ p USING (id) ORDER BY id",
          "SELECT id, $ x FROM t NATURAL JOIN @ p",
          "SELECT id, $ x FROM @ p LEFT JOIN t USING (id)",
          "SELECT id, $ x FROM t LEFT JOIN @ p USING (id)",
          "SELECT t.id, $ x FROM t LEFT JOIN @ p ON p.id = t.id",
          "SELECT t.id, $ x FROM t LEFT JOIN @ p ON p.id = t.id AND p.x > 0",
          "SELECT t.id, $ x FROM t LEFT JOIN @ p ON p.id = t.id WHERE p.id > 0",
          "SELECT t.id, $ x FROM @ p LEFT JOIN t ON p.x > 0 WHERE t.id > 0",
          "SELECT id, $ x FROM @ p RIGHT JOIN t USING (id)",
          "SELECT id, $ x FROM t RIGHT JOIN @ p USING (id)",
          "SELECT p.id, x + x + x x FROM t FULL JOIN @ p USING (x)",
          "SELECT p.id, $ x FROM (@ q JOIN (SELECT id k FROM t) ON k = q.id) p",
          "SELECT id, $ x, rank() OVER (PARTITION BY p.x) r FROM @ p",
          "SELECT id, $ x, rank() OVER (ORDER BY id) r FROM @ p",
          "SELECT id, (SELECT $) x FROM @ p",
          "SELECT * FROM (SELECT id, $ x FROM @ p ORDER BY id)");

  private static final List<String> EXPRESSIONS =
      List.of("p.x * p.x + p.x", "CASE WHEN p.x > 5 THEN p.x - 1 ELSE abs(p.x) END");

  private static final List<String> ENDS =
      List.of(
          "SELECT x FROM @",
          "SELECT sum(x) FROM @",
          "SELECT x FROM @ ORDER BY id",
          "SELECT id FROM @ WHERE x = 1",
          "SELECT id FROM @ WHERE x IN (SELECT x FROM t)",
          "SELECT count(*) FROM t JOIN @ USING (x)",
          "SELECT t.id FROM t LEFT JOIN @ p ON p.x = 1",
          "SELECT p.x FROM @ p JOIN t ON t.x = p.x + t.id");

  private Connection connection;
  private final List<String> underestimated = new ArrayList<>();

  @BeforeEach
  void open() throws SQLException {
    connection = Connections.memory();
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INT, x INT)");
    }
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void estimateCoversChainsOfOneStep() throws Exception {
    for (String step : STEPS) {
      for (String end : ENDS) {
        compare(List.of(step), EXPRESSIONS.get(0), end);
      }
    }
    assertThat(underestimated).isEmpty();
  }

  @Test
  void estimateCoversMixedChains() throws Exception {
    long seed = Long.getLong("lockstep.seed", System.nanoTime());
    Random random = new Random(seed);
    for (int i = 0; i < Integer.getInteger("lockstep.chains", 300); i++) {
      List<String> steps = random.ints(2 + i % 3, 0, STEPS.size()).mapToObj(STEPS::get).toList();
      compare(steps, EXPRESSIONS.get(i % 2), ENDS.get(random.nextInt(ENDS.size())));
    }
    assertThat(underestimated).as("-Dlockstep.seed=%d", seed).isEmpty();
  }

  private void compare(List<String> steps, String expression, String end) throws Exception {
    StringBuilder sql = new StringBuilder("WITH c0 AS (SELECT id, x FROM t)");
    for (int i = 1; i <= LEVELS; i++) {
      String step = steps.get(i % steps.size()).replace("$", expression);
      sql.append(", c" + i + " AS (" + step.replace("@", "c" + (i - 1)) + ")");
    }
    sql.append(' ').append(end.replace("@", "c" + LEVELS));
    double nodes =
        new StatementEstimator(new StoredSources(connection))
            .estimate(SqlParser.tryParse(sql.toString()))
            .nodes();
    int instructions = instructionsOf(sql.toString());
    if (instructions > INSTRUCTIONS_PER_NODE * nodes + 100 * LEVELS) {
      underestimated.add(
          "%n%d instructions for %.0f nodes: %s %s %s"
              .formatted(instructions, nodes, steps, expression, end));
    }
  }

  private int instructionsOf(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("EXPLAIN " + sql)) {
      int count = 0;
      while (rows.next()) {
        count++;
      }
      return count;
    }
  }
}
