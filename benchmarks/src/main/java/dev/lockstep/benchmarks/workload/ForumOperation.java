package dev.lockstep.benchmarks.workload;

import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Reads the newest posts, waits for another service, and adds a post. Each post changes what all
 * other clients have read, so serializable transactions cannot overlap.
 */
final class ForumOperation implements TimedOperation {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Terminal terminal;

  ForumOperation(Connection connection) throws SQLException {
    this.terminal = new Terminal(connection);
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    terminal.run(random, unused -> post());
  }

  private boolean post() throws SQLException {
    List<Terminal.Row> newest =
        terminal.query("SELECT id FROM bench_post ORDER BY id DESC LIMIT 20");
    Uninterruptibles.sleepUninterruptibly(PAUSE);
    terminal.queryOne(
        "INSERT INTO bench_post (answers) VALUES (?) RETURNING id",
        newest.isEmpty() ? 0 : newest.get(0).number(0));
    return true;
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }

  static void createTable(Connection connection) throws SQLException {
    dropTable(connection);
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE bench_post (id "
              + BenchmarkTables.generatedKey(connection)
              + ", answers BIGINT)");
    }
  }

  static void dropTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS bench_post");
    }
  }
}
