package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Rows with lists of unique numbers, whose appends and reads make an {@link AppendHistory}. */
final class Lists implements Subject {
  private static final int LISTS = 6;
  private static final String ALL = "SELECT numbers FROM list ORDER BY id";

  private final AppendHistory history = new AppendHistory();

  /** Each write takes {@code LISTS} numbers from here, one for each list. */
  private final AtomicInteger numbers = new AtomicInteger();

  @Override
  public String schema() {
    return """
    CREATE TABLE list (id INTEGER PRIMARY KEY, unindexed INTEGER, numbers TEXT NOT NULL);
    INSERT INTO list SELECT i, i, 'n' FROM generate_series(0, %d) i
    """
        .formatted(LISTS - 1);
  }

  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    append(transaction, transaction.random.nextInt(LISTS));
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    int list = transaction.random.nextInt(LISTS);
    while (list < LISTS) {
      switch (transaction.random.nextInt(5)) {
        case 0 -> readAndReplace(transaction, list);
        case 1 -> share(transaction, list);
        default -> list = append(transaction, list);
      }
      transaction.mayPause();
      if (transaction.random.nextBoolean()) {
        read(transaction);
      }
      list += 1 + transaction.random.nextInt(LISTS);
    }
  }

  /** Appends to one list or to a range that begins with it. Returns the last of them. */
  private int append(GeneratedTransaction transaction, int first) throws SQLException {
    int form = transaction.random.nextInt(5);
    int last = form < 2 ? Math.min(first + 2, LISTS - 1) : first;
    int base = drawNumbers(transaction, first, last);
    String append = "SET numbers = list.numbers || ',' || (" + base + " + list.id)";
    String range = " BETWEEN " + first + " AND " + last;
    String sql =
        switch (form) {
          case 0 -> "UPDATE list " + append + " WHERE id" + range;
          case 1 -> "UPDATE list " + append + " WHERE unindexed" + range;
          case 2 ->
              "INSERT INTO list VALUES (%d, 0, '') ON CONFLICT (id) DO UPDATE %s"
                  .formatted(first, append);
          default -> "UPDATE list " + append + " WHERE id = " + first;
        };
    transaction.expect(last - first + 1, transaction.number(sql), "wrong update count");
    return last;
  }

  /** Loses an append of another transaction unless the lock holds. */
  private void readAndReplace(GeneratedTransaction transaction, int list) throws SQLException {
    String key = transaction.random.nextBoolean() ? "id" : "unindexed";
    String read =
        transaction.run("SELECT numbers FROM list WHERE %s = %d FOR UPDATE".formatted(key, list));
    transaction.mayPause();
    int number = drawNumbers(transaction, list, list) + list;
    transaction.run(
        "UPDATE list SET numbers = '%s,%d' WHERE id = %d".formatted(read, number, list));
  }

  private static void share(GeneratedTransaction transaction, int list) throws SQLException {
    String query = "SELECT numbers FROM list WHERE id = " + list;
    String locked = transaction.run(query + " FOR SHARE");
    transaction.mayPause();
    transaction.expect(locked, transaction.run(query), "change of a row under FOR SHARE");
  }

  /** Announces appends to a range of lists. Each list gets the result plus its id. */
  private int drawNumbers(GeneratedTransaction transaction, int first, int last) {
    int base = numbers.getAndAdd(LISTS);
    for (int list = first; list <= last; list++) {
      history.appending(transaction.id, base + list);
    }
    transaction.onCommit(() -> history.committed(transaction.id));
    return base;
  }

  /** Reads all lists with one plain query. */
  void read(GeneratedTransaction transaction) throws SQLException {
    // A serializable transaction may read from the snapshot of its first statement.
    Set<Integer> due =
        transaction.kind == ClientKind.SERIALIZABLE ? Set.of() : history.due(transaction.id);
    List<List<Integer>> lists = parse(transaction.run(ALL));
    if (transaction.kind == ClientKind.RECOMMENDED) {
      history.read(transaction.id, due, lists);
    } else {
      // Certified queries may be stale if the transaction then fails.
      transaction.onCommit(() -> history.read(transaction.id, due, lists));
    }
  }

  @Override
  public Set<String> anomalies(Connection connection) throws SQLException {
    return history.anomalies(parse(Sql.run(connection, ALL)));
  }

  private static List<List<Integer>> parse(String lists) {
    return Sql.rows(lists).stream()
        .map(list -> Arrays.stream(list.split(",", -1)).skip(1).map(Integer::valueOf).toList())
        .toList();
  }
}
