package dev.lockstep.testkit.isolation;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Messages that arrive while others mark, lock and delete ranges of them. A write must change the
 * rows that it has found and no others, and no serial key may be seen twice. A message is written
 * as {@code id=reader}, where the reader is the transaction that has marked it, or 0.
 */
final class Inbox implements Subject {
  private static final int OWNERS = 2;

  /** The keys that inserts have returned, also those that were rolled back. */
  private final Multiset<String> keys = ConcurrentHashMultiset.create();

  /** The versions of messages that committed transactions have created. */
  private final Multiset<String> created = ConcurrentHashMultiset.create();

  /** The versions that committed transactions have replaced or deleted. */
  private final Multiset<String> removed = ConcurrentHashMultiset.create();

  @Override
  public String schema() {
    return """
    CREATE TABLE message (id BIGSERIAL PRIMARY KEY, owner INTEGER, reader INTEGER DEFAULT 0);
    CREATE INDEX ON message (owner)
    """;
  }

  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    int owner = transaction.random.nextInt(OWNERS);
    switch (transaction.random.nextInt(6)) {
      case 0 -> delete(transaction, "owner = " + owner + " AND reader <> 0");
      case 1 ->
          delete(transaction, "id = (SELECT max(id) FROM message WHERE owner = " + owner + ")");
      case 2 -> deliver(transaction, "(%1$d), (%1$d)".formatted(owner));
      default -> deliver(transaction, "(" + owner + ")");
    }
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    int owner = transaction.random.nextInt(OWNERS);
    switch (transaction.random.nextInt(6)) {
      case 0 -> markAll(transaction, owner);
      case 1 -> poll(transaction, owner);
      default -> write(transaction);
    }
  }

  private void deliver(GeneratedTransaction transaction, String owners) throws SQLException {
    List<String> ids =
        transaction.rows("INSERT INTO message (owner) VALUES " + owners + " RETURNING id");
    keys.addAll(ids);
    transaction.onCommit(() -> ids.forEach(id -> created.add(id + "=0")));
  }

  private void delete(GeneratedTransaction transaction, String which) throws SQLException {
    List<String> deleted =
        transaction.rows("DELETE FROM message WHERE " + which + " RETURNING id, reader");
    transaction.onCommit(() -> removed.addAll(deleted));
  }

  /** Learns the rows by a plain query, so that nothing but the count is certified. */
  private void markAll(GeneratedTransaction transaction, int owner) throws SQLException {
    int count =
        transaction.number(
            "UPDATE message SET reader = %d WHERE owner = %d AND reader = 0"
                .formatted(transaction.id, owner));
    transaction.mayPause();
    List<String> ids = transaction.rows("SELECT id FROM message WHERE reader = " + transaction.id);
    transaction.expect(count, ids.size(), "update of other rows than it had counted");
    for (String id : ids) {
      transaction.onCommit(() -> removed.add(id + "=0"));
      transaction.onCommit(() -> created.add(id + "=" + transaction.id));
    }
  }

  private void poll(GeneratedTransaction transaction, int owner) throws SQLException {
    List<String> locked =
        transaction.rows(
            "SELECT id, reader FROM message WHERE owner = %d ORDER BY id LIMIT 3 FOR UPDATE%s"
                .formatted(owner, transaction.random.nextBoolean() ? " SKIP LOCKED" : ""));
    if (locked.isEmpty()) {
      return;
    }
    transaction.mayPause();
    String ids =
        locked.stream().map(row -> row.replaceFirst("=.*", "")).collect(Collectors.joining(", "));
    int count = transaction.number("DELETE FROM message WHERE id IN (" + ids + ")");
    transaction.expect(locked.size(), count, "loss of a row under FOR UPDATE");
    transaction.onCommit(() -> removed.addAll(locked));
  }

  @Override
  public Set<String> anomalies(Connection connection) throws SQLException {
    Multiset<String> found = HashMultiset.create(removed);
    found.addAll(Sql.rows(Sql.run(connection, "SELECT id, reader FROM message")));
    Set<String> anomalies = new TreeSet<>();
    Multisets.difference(created, found).forEach(row -> anomalies.add("lost message " + row));
    Multisets.difference(found, created).forEach(row -> anomalies.add("surplus message " + row));
    keys.stream()
        .filter(key -> keys.count(key) > 1)
        .forEach(key -> anomalies.add("repeated serial key " + key));
    return anomalies;
  }
}
