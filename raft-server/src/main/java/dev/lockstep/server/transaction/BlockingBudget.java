package dev.lockstep.server.transaction;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How long others may have to wait for one piece of long work: the steps of a transaction, or a
 * long autocommit write. Work that nobody waits for does not count. All limits of long work stand
 * here. Safe for use by several threads.
 */
public final class BlockingBudget {
  /** Work that takes less is short. Others wait so long before they first interrupt it. */
  public static final long SHORT_MILLIS = 50;

  /** The budget, unless a setting or the client's query timeout says more. */
  public static final long DEFAULT_MILLIS = 10_000;

  /** The greatest budget, and that of definitions, which nobody can cut into pieces. */
  public static final long LONGEST_MILLIS = 600_000;

  static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(SHORT_MILLIS);

  /** So often work is interrupted, each time after twice as long. Then it spends its budget. */
  static final int INTERRUPTIONS_MAX = 3;

  private final AtomicLong spentNanos = new AtomicLong();
  private volatile long budgetMillis;
  private volatile int interruptions;

  BlockingBudget(long budgetMillis) {
    this.budgetMillis = budgetMillis;
  }

  /** Raises the budget to this, if it is less. */
  void allow(long millis) {
    budgetMillis = Math.max(budgetMillis, Math.min(millis, LONGEST_MILLIS));
  }

  /**
   * Others wait for the writer while the work runs on it.
   *
   * @param allNanos for how long they have
   * @param nanos since this was asked last
   * @return whether the work is to be interrupted
   */
  boolean isOver(long allNanos, long nanos) {
    if (!isStarved()) {
      return allNanos >= SHORT_NANOS << interruptions;
    }
    spend(nanos);
    // Short steps may still come to their end.
    return isUsedUp() && allNanos >= SHORT_NANOS;
  }

  /** Others have waited for the work, in whatever way. */
  void spend(long nanos) {
    spentNanos.addAndGet(nanos);
  }

  void interrupted() {
    interruptions = Math.min(interruptions + 1, INTERRUPTIONS_MAX);
  }

  /** Whether the work does not come to its end between the writes of others. */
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
        "25L01",
        "the transaction is rolled back: its statements kept other writes waiting for more than "
            + budgetMillis
            + " ms; run it again in smaller transactions, or when others write less, or allow it"
            + " more time with Statement.setQueryTimeout");
  }
}
