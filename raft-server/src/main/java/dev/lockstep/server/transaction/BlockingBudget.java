package dev.lockstep.server.transaction;

import dev.lockstep.sql.error.SqlState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long a transaction or a long autocommit write may block other writes. Time without
 * waiters is free. Also defines the time limits for long work. Thread-safe.
 */
public final class BlockingBudget {
  /**
   * The running time up to which work counts as short. Other threads also wait this long before
   * they first interrupt the work.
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
   * The number of times that long work is interrupted and retried, each time with twice the time
   * slice, before its blocking time is charged to the budget.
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
   * Charges waiting time, and returns whether the work should be interrupted.
   *
   * @param allNanos how long other threads have waited for the writer in total
   * @param nanos how long they have waited since the previous call
   */
  boolean isOver(long allNanos, long nanos) {
    if (!isStarved()) {
      return allNanos >= SHORT_NANOS << interruptions;
    }
    spend(nanos);
    // Short steps may finish even after the budget is used up.
    return isUsedUp() && allNanos >= SHORT_NANOS;
  }

  /** Charges time for which the work has blocked others. */
  void spend(long nanos) {
    spentNanos.addAndGet(nanos);
  }

  void interrupted() {
    interruptions = Math.min(interruptions + 1, INTERRUPTIONS_MAX);
  }

  /** Whether the work has been interrupted the maximum number of times. */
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
