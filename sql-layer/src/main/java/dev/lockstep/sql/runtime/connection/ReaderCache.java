package dev.lockstep.sql.runtime.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Sizes the page cache of one reader by its part of a {@link CacheBudget}. Not thread-safe.
 *
 * <p>SQLite empties the cache at the first snapshot after each write. For that it walks through a
 * hash table that never shrinks, which takes 0.2 ms if the cache once held 128 MiB. Only a new
 * connection is fast again, so this class adds up the lost time.
 */
final class ReaderCache {
  /** A snapshot with a small cache begins within this time. */
  private static final long USUAL_NANOS = 50_000;

  /** Any further time was spent waiting for a processor or a disk. */
  private static final long LOST_NANOS_MAX = 250_000;

  /** Many times what a new connection costs. */
  private static final long WORN_NANOS = 100_000_000;

  private final Connection connection;
  private final CacheBudget budget;
  private int heldKib;
  private int usedKib;
  private long lostNanos;

  /** Call {@link #close} to leave the budget. */
  ReaderCache(Connection connection, CacheBudget budget) {
    this.connection = connection;
    this.budget = budget;
    budget.join();
  }

  /** Grows or shrinks the cache to the part that is due now. */
  void adjust() throws SQLException {
    if (heldKib != budget.dueKib()) {
      heldKib = budget.exchange(heldKib);
    }
    use(heldKib);
  }

  /** Gives the cache its least size, until the next {@link #adjust}. */
  void shrink() throws SQLException {
    use(0);
  }

  private void use(int kib) throws SQLException {
    if (kib != usedKib) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("PRAGMA cache_size = -" + (Connections.READER_CACHE_KIB + kib));
      }
      usedKib = kib;
    }
  }

  /** Notes how long it took to begin a snapshot. */
  void began(long nanos) {
    lostNanos += Math.min(LOST_NANOS_MAX, Math.max(0, nanos - USUAL_NANOS));
  }

  /** Whether a new connection would pay. */
  boolean isWorn() {
    return lostNanos > WORN_NANOS;
  }

  void close() {
    budget.leave(heldKib);
  }
}
