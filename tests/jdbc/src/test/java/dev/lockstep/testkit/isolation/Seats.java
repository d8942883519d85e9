package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * "Lock, count, insert": a transaction takes the seat after those that it has counted. No
 * constraint helps, so two get the same seat unless the lock holds and the count is current.
 */
final class Seats implements Subject {
  /** A way to lock. Each guards a table of its own. */
  private enum Guard {
    LOCKED_PARENT("SELECT id FROM room WHERE id = 1 FOR UPDATE"),
    UPDATED_PARENT("UPDATE room SET visits = visits + 1 WHERE id = 2"),
    TOUCHED_PARENT("UPDATE room SET visits = visits WHERE id = 3"),
    ADVISORY_LOCK("SELECT pg_advisory_xact_lock(4)"),
    TABLE_LOCK("LOCK TABLE seat_table_lock IN EXCLUSIVE MODE");

    final String lock;
    final String table = "seat_" + name().toLowerCase(Locale.ROOT);

    Guard(String lock) {
      this.lock = lock;
    }
  }

  @Override
  public String schema() {
    StringBuilder schema =
        new StringBuilder(
            """
            CREATE TABLE room (id INTEGER PRIMARY KEY, visits INTEGER);
            INSERT INTO room VALUES (1, 0), (2, 0), (3, 0)
            """);
    for (Guard guard : Guard.values()) {
      schema.append("; CREATE TABLE " + guard.table + " (guest INTEGER PRIMARY KEY, seat INTEGER)");
    }
    return schema.toString();
  }

  /** Changes a parent, which must neither break its lock nor fail the holder. */
  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    transaction.run(
        "UPDATE room SET visits = visits + 1 WHERE id = " + (1 + transaction.random.nextInt(3)));
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    Guard guard = Guard.values()[transaction.random.nextInt(Guard.values().length)];
    String count = "SELECT count(*) FROM " + guard.table;
    if (transaction.random.nextBoolean()) {
      // A result that is outdated once the lock is granted.
      transaction.run(count);
    }
    transaction.run(guard.lock);
    int taken = transaction.number(count);
    transaction.mayPause();
    transaction.run(
        "INSERT INTO %s VALUES (%d, %d)".formatted(guard.table, transaction.id, taken + 1));
  }

  @Override
  public Set<String> anomalies(Connection connection) throws SQLException {
    Set<String> anomalies = new TreeSet<>();
    for (Guard guard : Guard.values()) {
      String twice =
          "SELECT seat, min(guest), max(guest) FROM %s GROUP BY seat HAVING count(*) > 1";
      Sql.rows(Sql.run(connection, twice.formatted(guard.table)))
          .forEach(seat -> anomalies.add("double booking under " + guard + ": " + seat));
    }
    return anomalies;
  }
}
