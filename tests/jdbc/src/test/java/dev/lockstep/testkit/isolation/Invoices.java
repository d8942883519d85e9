package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Series of invoice numbers, each with a counter in a row. The numbers of committed transactions
 * have no gap and no repetition. A new series begins now and then, so that its first upserts race.
 */
final class Invoices implements Subject {
  private static final int TRANSACTIONS_PER_SERIES = 25;

  private final Map<Integer, Queue<Integer>> issued = new ConcurrentHashMap<>();

  @Override
  public String schema() {
    return "CREATE TABLE series (id INTEGER PRIMARY KEY, unindexed INTEGER, last INTEGER)";
  }

  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    issue(transaction, transaction.number(increment(series(transaction)) + " RETURNING last"));
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    int series = series(transaction);
    switch (transaction.random.nextInt(4)) {
      case 0 -> write(transaction);
      case 1 -> lockAndReplace(transaction, series);
      default -> {
        transaction.run(increment(series));
        transaction.mayPause();
        String key = transaction.random.nextBoolean() ? "id" : "unindexed";
        issue(
            transaction,
            transaction.number("SELECT last FROM series WHERE " + key + " = " + series));
      }
    }
  }

  private void lockAndReplace(GeneratedTransaction transaction, int series) throws SQLException {
    transaction.run(
        "INSERT INTO series VALUES (%1$d, %1$d, 0) ON CONFLICT DO NOTHING".formatted(series));
    int next =
        transaction.number("SELECT last + 1 FROM series WHERE id = " + series + " FOR UPDATE");
    transaction.mayPause();
    transaction.run("UPDATE series SET last = " + next + " WHERE id = " + series);
    issue(transaction, next);
  }

  private static int series(GeneratedTransaction transaction) {
    return Math.abs(transaction.id) / TRANSACTIONS_PER_SERIES;
  }

  private static String increment(int series) {
    return "INSERT INTO series VALUES (%1$d, %1$d, 1) ON CONFLICT (id) DO UPDATE SET last = series.last + 1"
        .formatted(series);
  }

  private void issue(GeneratedTransaction transaction, int number) {
    transaction.onCommit(() ->
        issued
            .computeIfAbsent(series(transaction), series -> new ConcurrentLinkedQueue<>())
            .add(number));
  }

  @Override
  public Set<String> anomalies(Connection connection) throws SQLException {
    Set<String> anomalies = new TreeSet<>();
    for (Map.Entry<Integer, Queue<Integer>> series : issued.entrySet()) {
      int last =
          Integer.parseInt(
              Sql.run(connection, "SELECT last FROM series WHERE id = " + series.getKey()));
      List<Integer> numbers = series.getValue().stream().sorted().toList();
      if (!numbers.equals(IntStream.rangeClosed(1, last).boxed().toList())) {
        anomalies.add("invoice numbers " + numbers + " of a counter at " + last);
      }
    }
    return anomalies;
  }
}
