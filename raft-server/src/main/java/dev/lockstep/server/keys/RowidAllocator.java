package dev.lockstep.server.keys;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Allocates auto-generated primary keys (rowids), so that concurrent transactions do not insert the
 * same key. Without concurrent writers, a transaction gets the key that SQLite would choose.
 * Thread-safe.
 */
public final class RowidAllocator {
  /**
   * The maximum number of bits in a primary key that this class generates; SQLite assigns larger
   * keys itself. The limit comes from a fixed-size field in the INSERT's response. The client sends
   * that field back when it replays the INSERT after a failover.
   */
  public static final int KEY_BITS = 40;

  /**
   * How long a table's autocommit inserts keep getting their primary keys from this allocator
   * instead of from SQLite. The time counts from the last autocommit insert that ran while an open
   * transaction had keys allocated in that table.
   */
  private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final class Counter {
    /** The greatest primary key allocated to each open transaction in this table. */
    final Map<Object, Long> open = new HashMap<>();

    /**
     * The greatest primary key allocated to an autocommit insert, or 0 if none. That insert may not
     * be applied yet, so the table may not contain the key.
     */
    long proposed;

    /**
     * How many keys are allocated to autocommit inserts that are not applied yet. If another write
     * stores greater keys first, SQLite gives these inserts the keys after the stored ones.
     */
    long pending;

    /**
     * When an autocommit insert last ran concurrently with an open transaction that had primary
     * keys allocated in this table. {@code LINGER_NANOS} counts from this time.
     */
    long metNanos;

    @SuppressWarnings("ReferenceEquality")
    long greatest(Object except) {
      long greatest = proposed;
      for (Map.Entry<Object, Long> each : open.entrySet()) {
        greatest = each.getKey() == except ? greatest : Math.max(greatest, each.getValue());
      }
      return greatest;
    }
  }

  private final Map<String, Counter> counters = new ConcurrentHashMap<>();

  private final LongSupplier nanoTime;

  public RowidAllocator(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Whether no table currently has allocated keys, so that all inserts can let SQLite assign
   * theirs.
   */
  public boolean isEmpty() {
    return counters.isEmpty();
  }

  /** Whether inserts into the table should get their keys from this allocator. */
  public boolean has(String table) {
    return counters.containsKey(table);
  }

  /**
   * Allocates {@code count} consecutive primary keys for the rows that a transaction is about to
   * insert. The keys are greater than all stored keys and all keys allocated to other writers.
   *
   * @param stored the greatest key in the table, including the transaction's earlier inserts
   * @return the first key, or 0 if SQLite should assign the keys
   */
  public synchronized long draw(Object transaction, String table, long stored, int count) {
    Counter counter = counters.get(table);
    if (stored >= 1L << KEY_BITS) {
      return 0;
    }
    long last =
        counter == null
            ? stored
            : Math.max(stored + counter.pending, counter.greatest(transaction));
    if (last < 0 || last >= (1L << KEY_BITS) - count) {
      return 0;
    }
    keep(transaction, table, last + count);
    return last + 1;
  }

  /**
   * Reserves the table's primary keys up to {@code key} for a transaction, so that they are not
   * allocated to other transactions.
   */
  synchronized void keep(Object transaction, String table, long key) {
    Counter counter = counters.computeIfAbsent(table, first -> new Counter());
    counter.open.merge(transaction, key, Math::max);
    if (counter.proposed > 0) {
      counter.proposed = Math.max(counter.proposed, key);
    }
  }

  /**
   * Allocates consecutive keys for an autocommit insert. Returns the first key, or 0 if SQLite
   * should assign the keys. Call {@link #settle} afterwards.
   */
  public synchronized long draw(String table, long count) {
    Counter counter = counters.get(table);
    if (counter == null) {
      return 0;
    }
    if (!counter.open.isEmpty()) {
      counter.metNanos = nanoTime.getAsLong();
    }
    counter.pending += count;
    counter.proposed = counter.greatest(null) + count;
    return counter.proposed - count + 1;
  }

  /** Records that an autocommit insert with so many allocated keys was applied or has failed. */
  public synchronized void settle(String table, long count) {
    Counter counter = counters.get(table);
    if (counter != null) {
      counter.pending = Math.max(0, counter.pending - count);
    }
  }

  /** Releases the keys of a transaction that has committed or rolled back. */
  public synchronized void release(Object transaction) {
    counters
        .values()
        .removeIf(counter ->
            counter.open.remove(transaction) != null
                && counter.open.isEmpty()
                && counter.proposed == 0);
  }

  /** Removes counters that are no longer in use. Call periodically. */
  public synchronized void expire(long now) {
    counters
        .values()
        .removeIf(counter -> counter.open.isEmpty() && now - counter.metNanos > LINGER_NANOS);
  }

  /**
   * Forgets the allocated keys of each table, if one of these statements may replace a table. Skips
   * the tables in which an open transaction holds keys.
   */
  public synchronized void applying(List<StatementCommand> statements) {
    if (statements.stream().anyMatch(RowidAllocator::definesTable)) {
      counters.values().removeIf(counter -> counter.open.isEmpty());
    }
  }

  private static boolean definesTable(StatementCommand statement) {
    String sql = statement.call().sql();
    return statement.kind() == StatementCommand.Kind.DEFINITION
        && SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, "TABLE"));
  }
}
