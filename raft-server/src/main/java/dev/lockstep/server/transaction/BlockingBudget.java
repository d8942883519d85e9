package dev.lockstep.server.transaction;

import dev.lockstep.sql.error.SqlState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long a transaction or a long autocommit write may block other writes. Time counts
 * against the budget only while another write is waiting. Thread-safe.
 */
public final class BlockingBudget {
  /**
   * The running time up to which a write or transaction counts as short. It is also how long a
   * thread waits for the shared write connection before it first interrupts the statement that
   * occupies it.
   */
  public static final long SHORT_MILLIS = 50;

  /**
   * The default time for which a transaction may block other writes. A setting or the client's
   * query timeout can raise it.
   */
  public static final long DEFAULT_MILLIS = 10_000;

  /**
   * The maximum time for which other writes may be blocked. DDL statements always get this budget,
   * because they cannot be split up.
   */
  public static final long LONGEST_MILLIS = 600_000;

  static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(SHORT_MILLIS);

  /**
   * How many times a slow statement is interrupted and retried to let waiting writes through. Each
   * retry may run twice as long. After that, the statement may block those writes until its budget
   * is used up.
   */
  static final int INTERRUPTIONS_MAX = 3;

  private final AtomicLong spentNanos = new AtomicLong();
  private volatile long budgetMillis;
  private volatile int interruptions;

  BlockingBudget(long budgetMillis) {
    this.budgetMillis = budgetMillis;
  }

  /** Raises the budget to at least {@code millis}, capped at {@link #LONGEST_MILLIS}. */
  void allow(long millis) {
    budgetMillis = Math.max(budgetMillis, Math.min(millis, LONGEST_MILLIS));
  }

  /**
   * Returns whether the running statement should be interrupted because other threads are waiting
   * for the write connection. After the maximum number of interruptions, also deducts their waiting
   * time from the budget.
   *
   * @param allNanos how long the other threads have waited in total
   * @param nanos how long they have waited since the previous call
   */
  boolean isOver(long allNanos, long nanos) {
    if (!isStarved()) {
      return allNanos >= SHORT_NANOS << interruptions;
    }
    spend(nanos);
    // Even with the budget used up, give the statement a short time to finish.
    return isUsedUp() && allNanos >= SHORT_NANOS;
  }

  /** Deducts from the budget the time for which other writes were blocked. */
  void spend(long nanos) {
    spentNanos.addAndGet(nanos);
  }

  void interrupted() {
    interruptions = Math.min(interruptions + 1, INTERRUPTIONS_MAX);
  }

  /**
   * Whether the transaction has already been interrupted the maximum number of times to let other
   * writes through.
   */
  boolean isStarved() {
    return interruptions >= INTERRUPTIONS_MAX;
  }

  boolean isUsedUp() {
    return spentNanos.get() >= TimeUnit.MILLISECONDS.toNanos(budgetMillis);
  }

  long millis() {
    return budgetMillis;
  }

  TransactionLostException exceeded() {
    return new TransactionLostException(
        SqlState.BLOCKING_LIMIT_EXCEEDED.code(),
        "the transaction is rolled back: its statements kept other writes waiting for more than "
            + budgetMillis
            + " ms; run it again in smaller transactions, or when others write less, or allow it"
            + " more time with Statement.setQueryTimeout");
  }
}
