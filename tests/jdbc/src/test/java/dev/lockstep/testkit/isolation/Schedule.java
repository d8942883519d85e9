package dev.lockstep.testkit.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs the statements of several transactions in a given order, and checks their outcomes.
 *
 * <pre>
 * A UPDATE t SET v = 11 WHERE id = 1 -> 1       a transaction, its statement, and the outcome
 * B UPDATE t SET v = 12 WHERE id = 1 -> waits   the statement must wait for a lock
 * A commit -> ok
 * B ... -> 1                                    the outcome of the statement that has waited
 * B commit -> ok | 40001                        PostgreSQL's outcome, and Lockstep's
 * </pre>
 *
 * A line {@code pause} lets more time pass than a revocable lock outlasts.
 */
final class Schedule implements AutoCloseable {
  static final int PAUSE_MILLIS = 1_300;

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final String url;
  private final Callable<Boolean> hasWaiter;
  private final Map<String, Connection> connections = new HashMap<>();
  private final Map<String, Future<String>> running = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  Schedule(String url, Callable<Boolean> hasWaiter) {
    this.url = url;
    this.hasWaiter = hasWaiter;
  }

  void run(String script) throws Exception {
    for (String line : script.lines().toList()) {
      if (line.equals("pause")) {
        Thread.sleep(PAUSE_MILLIS);
        assertThat(running.values()).as("waiters in a pause").noneMatch(Future::isDone);
      } else {
        String[] sides = line.substring(2).split(" -> ", -1);
        String[] outcomes = sides[1].split(" \\| ", -1);
        boolean isPostgres = url.startsWith("jdbc:postgresql");
        step(line.substring(0, 1), sides[0], outcomes[isPostgres ? 0 : outcomes.length - 1]);
      }
    }
  }

  private void step(String name, String sql, String expected) throws Exception {
    if (!sql.equals("...")) {
      Connection connection = connection(name);
      running.put(name, threads.submit(() -> Sql.outcome(connection, sql)));
    }
    Future<String> outcome = running.get(name);
    String description = "%s %s at %s".formatted(name, sql, url);
    if (expected.equals("waits")) {
      await().atMost(PATIENCE).until(() -> outcome.isDone() || hasWaiter.call());
      assertThat(outcome).as(description).isNotDone();
    } else {
      assertThat(running.remove(name).get())
          .as(description)
          .isEqualTo(expected.equals("none") ? "" : expected);
    }
  }

  private Connection connection(String name) throws SQLException {
    if (!connections.containsKey(name)) {
      Connection connection = DriverManager.getConnection(url);
      connections.put(name, connection);
      connection.setAutoCommit(false);
    }
    return connections.get(name);
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : connections.values()) {
      connection.close();
    }
    threads.shutdownNow();
  }
}
