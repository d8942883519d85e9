package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.run;

import dev.lockstep.testkit.support.Together;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Clients that run generated transactions side by side, and never retry. A transaction has steps of
 * several {@link Subject}s, with plain queries, pauses and savepoints between them.
 */
final class GeneratedClients {
  private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+)");
  private static final String COMMITTED = "committed";
  private static final String ROLLED_BACK = "rolled back";

  /**
   * How a transaction has ended.
   *
   * @param outcome {@link #COMMITTED}, {@link #ROLLED_BACK} by its client, or an SQLSTATE
   * @param error the message that came with an SQLSTATE
   */
  record Attempt(GeneratedTransaction transaction, String outcome, String error) {
    boolean isCommitted() {
      return outcome.equals(COMMITTED);
    }

    boolean hasFailed() {
      return !isCommitted() && !outcome.equals(ROLLED_BACK);
    }
  }

  private final Lists lists = new Lists();

  /** In the order of locking. Seats come first, since advisory locks have no deadlock detection. */
  private final List<Subject> subjects =
      List.of(new Seats(), new Invoices(), new Families(), new Inbox(), lists);

  private final String url;
  private final List<ClientKind> kinds;
  private final boolean deadlocks;
  private final AtomicInteger ids = new AtomicInteger();
  private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
  private final Set<String> anomalies = new ConcurrentSkipListSet<>();

  /**
   * Prepares one client for each element of {@code kinds}.
   *
   * @param deadlocks whether some transactions take their locks out of order
   */
  GeneratedClients(String url, List<ClientKind> kinds, boolean deadlocks) {
    this.url = url;
    this.kinds = kinds;
    this.deadlocks = deadlocks;
  }

  /**
   * Runs transactions, and returns the anomalies.
   *
   * @param fault what a client does after each hundred, while the others have transactions open
   */
  Set<String> check(long seed, int count, Callable<?> fault) throws Exception {
    try (Connection connection = connect(ClientKind.RECOMMENDED)) {
      for (Subject subject : subjects) {
        List<String> tables =
            TABLE.matcher(subject.schema()).results().map(match -> match.group(1)).toList();
        run(connection, "DROP TABLE IF EXISTS " + String.join(", ", tables) + " CASCADE");
        run(connection, subject.schema());
      }
      Random seeds = new Random(seed);
      List<Callable<Void>> clients = new ArrayList<>();
      for (ClientKind kind : kinds) {
        Random random = new Random(seeds.nextLong());
        clients.add(() -> client(kind, random, count, fault));
      }
      Together.all(clients);
      for (Subject subject : subjects) {
        anomalies.addAll(subject.anomalies(connection));
      }
      return anomalies;
    }
  }

  List<Attempt> attempts(Predicate<Attempt> which) {
    return attempts.stream().filter(which).toList();
  }

  private Connection connect(ClientKind kind) throws SQLException {
    return DriverManager.getConnection(url + kind.properties);
  }

  private Void client(ClientKind kind, Random random, int count, Callable<?> fault)
      throws Exception {
    try (Connection connection = connect(kind)) {
      for (int id = ids.incrementAndGet(); id <= count; id = ids.incrementAndGet()) {
        if (id % 100 == 0 && id < count) {
          fault.call();
        }
        var transaction = new GeneratedTransaction(id, kind, random, sql -> run(connection, sql));
        attempts.add(attempt(connection, transaction));
      }
    }
    return null;
  }

  private Attempt attempt(Connection connection, GeneratedTransaction transaction)
      throws SQLException {
    Random random = transaction.random;
    boolean autoCommit = random.nextInt(4) == 0;
    connection.setAutoCommit(autoCommit);
    try {
      if (autoCommit) {
        subjects.get(random.nextInt(subjects.size())).write(transaction);
      } else {
        steps(transaction);
        if (random.nextInt(8) == 0) {
          connection.rollback();
          return new Attempt(transaction, ROLLED_BACK, "");
        }
        connection.commit();
      }
      anomalies.addAll(transaction.committed());
      return new Attempt(transaction, COMMITTED, "");
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).startsWith("40")) {
        anomalies.add(
            "error %s, %s, in %s".formatted(e.getSQLState(), e.getMessage(), transaction));
      }
      if (!autoCommit) {
        connection.rollback();
      }
      return new Attempt(transaction, e.getSQLState(), e.getMessage());
    }
  }

  private void steps(GeneratedTransaction transaction) throws SQLException {
    Random random = transaction.random;
    List<Subject> order = new ArrayList<>(subjects);
    if (deadlocks && random.nextInt(4) == 0) {
      Collections.shuffle(order.subList(1, order.size()), random);
    }
    for (Subject subject : order) {
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> subject.step(transaction);
        case 4 -> transaction.undo(subject);
        case 5, 6 -> lists.read(transaction);
        case 7 -> transaction.mayPause();
        default -> {}
      }
    }
  }
}
