package dev.lockstep.benchmarks.patterns;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.benchmarks.patterns.UsagePattern.Role;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs one pattern on one database, with a thread for each client. No attempt is repeated. */
public final class PatternRun {
  private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+)");

  private final UsagePattern pattern;
  private final String url;

  /** The role of each successful attempt. */
  private final Multiset<String> successes = ConcurrentHashMultiset.create();

  private final Multiset<String> errors = ConcurrentHashMultiset.create();
  private final LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);

  /**
   * Counts the clients that have yet to end their first attempt. Jobs and the clock wait for it.
   */
  private final CountDownLatch starting;

  private final CountDownLatch ended = new CountDownLatch(1);

  private PatternRun(UsagePattern pattern, String url) {
    this.pattern = pattern;
    this.url = url;
    starting =
        new CountDownLatch(
            pattern.roles().stream().filter(role -> !role.isJob()).mapToInt(Role::clients).sum());
  }

  /**
   * Creates the pattern's tables, runs it, checks its invariant and drops the tables.
   *
   * @param duration how long a pattern without a job runs
   */
  public static Tally run(UsagePattern pattern, String url, Duration duration)
      throws SQLException, InterruptedException, ExecutionException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(pattern.schema());
      try {
        PatternRun run = new PatternRun(pattern, url);
        run.runClients(duration);
        return run.tally(new Client(connection));
      } finally {
        for (Matcher tables = TABLE.matcher(pattern.schema()); tables.find(); ) {
          statement.execute("DROP TABLE " + tables.group(1) + " CASCADE");
        }
      }
    }
  }

  private void runClients(Duration duration) throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<Void>> clients = new ArrayList<>();
      for (Role role : pattern.roles()) {
        for (int i = 0; i < role.clients(); i++) {
          Callable<Void> client = () -> runClient(role);
          clients.add(threads.submit(client));
        }
      }
      starting.await();
      if (pattern.roles().stream().noneMatch(Role::isJob)
          && !ended.await(duration.toNanos(), TimeUnit.NANOSECONDS)) {
        ended.countDown();
      }
      for (Future<Void> client : clients) {
        client.get();
      }
    } finally {
      ended.countDown();
      threads.shutdownNow();
    }
  }

  /** A client that ends, also by an exception, ends the run. */
  private Void runClient(Role role) throws SQLException, InterruptedException {
    boolean isStarting = !role.isJob();
    try (Connection connection = DriverManager.getConnection(url)) {
      connection.setAutoCommit(role.autoCommit());
      Client client = new Client(connection);
      if (role.isJob()) {
        starting.await();
        attempt(role, client);
        return null;
      }
      attempt(role, client);
      isStarting = false;
      starting.countDown();
      while (ended.getCount() > 0) {
        long start = System.nanoTime();
        attempt(role, client);
        slowestNanos.accumulate(System.nanoTime() - start);
      }
      return null;
    } finally {
      ended.countDown();
      if (isStarting) {
        starting.countDown();
      }
    }
  }

  private void attempt(Role role, Client client) throws SQLException, InterruptedException {
    try {
      role.work().run(client);
      if (!role.autoCommit()) {
        client.connection().commit();
      }
      successes.add(role.name());
    } catch (SQLException e) {
      errors.add(String.valueOf(e.getSQLState()));
      if (!role.autoCommit()) {
        client.connection().rollback();
      }
    }
  }

  private Tally tally(Client client) throws SQLException {
    String condition = pattern.invariant();
    for (Role role : pattern.roles()) {
      condition =
          condition.replace(":" + role.name(), String.valueOf(successes.count(role.name())));
    }
    boolean holds = client.number("SELECT CASE WHEN " + condition + " THEN 1 ELSE 0 END") == 1;
    return new Tally(
        successes.size() + errors.size(), errors, Duration.ofNanos(slowestNanos.get()), holds);
  }
}
