package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.run;

import dev.lockstep.testkit.support.Together;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that run generated transactions side by side, and record an {@link AppendHistory}. */
final class AppendClients {
  private static final int CLIENTS = 4;
  private static final int LISTS = 5;

  final AppendHistory history = new AppendHistory();
  final AtomicInteger conflicts = new AtomicInteger();

  private final String url;
  private final AtomicInteger transactions = new AtomicInteger();
  private final AtomicInteger numbers = new AtomicInteger();

  AppendClients(String url) {
    this.url = url;
  }

  /**
   * Runs transactions, and returns the anomalies.
   *
   * @param fault what one client does halfway, while the others have transactions open
   */
  Set<String> check(long seed, int count, Callable<?> fault) throws Exception {
    try (Connection connection = DriverManager.getConnection(url)) {
      run(connection, "DROP TABLE IF EXISTS list");
      run(connection, "CREATE TABLE list (id INTEGER PRIMARY KEY, numbers TEXT NOT NULL)");
      for (int id = 0; id < LISTS; id++) {
        run(connection, "INSERT INTO list VALUES (" + id + ", 'n')");
      }
      List<Callable<Void>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        Random random = new Random(seed * CLIENTS + i);
        clients.add(() -> client(random, count, fault));
      }
      Together.all(clients);
      return history.anomalies(lists(connection));
    }
  }

  private Void client(Random random, int count, Callable<?> fault) throws Exception {
    try (Connection connection = DriverManager.getConnection(url)) {
      for (int id = transactions.incrementAndGet();
          id <= count;
          id = transactions.incrementAndGet()) {
        if (id == count / 2) {
          fault.call();
        }
        connection.setAutoCommit(random.nextInt(6) == 0);
        if (connection.getAutoCommit()) {
          append(connection, id, random.nextInt(LISTS), "numbers");
          history.committed(id);
        } else {
          transaction(connection, id, random);
        }
      }
    }
    return null;
  }

  private void transaction(Connection connection, int id, Random random) throws Exception {
    try {
      // Most transactions take their rows in order, since PostgreSQL needs a second for a deadlock.
      boolean isOrdered = random.nextInt(10) > 0;
      int list = 0;
      for (int steps = 1 + random.nextInt(5); steps > 0; steps--) {
        list = isOrdered ? list + random.nextInt(LISTS - list) : random.nextInt(LISTS);
        step(connection, id, list, random);
      }
      if (random.nextInt(6) == 0) {
        connection.rollback();
      } else {
        connection.commit();
        history.committed(id);
      }
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).startsWith("40")) {
        throw e;
      }
      conflicts.incrementAndGet();
      connection.rollback();
    }
  }

  private void step(Connection connection, int id, int list, Random random) throws Exception {
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> append(connection, id, list, "numbers");
      case 3 -> {
        String read =
            run(connection, "SELECT numbers FROM list WHERE id = " + list + " FOR UPDATE");
        append(connection, id, list, "'" + read + "'");
      }
      case 4 -> {
        Savepoint savepoint = connection.setSavepoint();
        connection.releaseSavepoint(savepoint);
      }
      case 5 -> Thread.sleep(random.nextInt(50) == 0 ? 1_200 : random.nextInt(70));
      default -> {
        Set<Integer> due = history.due(id);
        history.read(id, due, lists(connection));
      }
    }
  }

  private void append(Connection connection, int id, int list, String before) throws SQLException {
    int number = numbers.incrementAndGet();
    history.appending(id, number);
    run(
        connection,
        "UPDATE list SET numbers = " + before + " || '," + number + "' WHERE id = " + list);
  }

  private static List<List<Integer>> lists(Connection connection) throws SQLException {
    return Arrays.stream(run(connection, "SELECT numbers FROM list ORDER BY id").split(" ", -1))
        .map(list -> Arrays.stream(list.split(",", -1)).skip(1).map(Integer::valueOf).toList())
        .toList();
  }
}
