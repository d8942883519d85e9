package dev.lockstep.server.transaction;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How long others wait for a transaction's steps. First a short time, then the steps are
 * interrupted and run again, each time with a little more. After that they are not interrupted any
 * more until others have waited for them for as long as the whole transaction may have them wait.
 * Work that nobody waits for does not count. Safe for use by several threads.
 */
final class StepPatience {
  static final int INTERRUPTIONS_MAX = 3;
  static final long PATIENCE_MILLIS = 50;

  /** Whatever a client allows, and for migrations, which nobody can cut into pieces. */
  static final long LONGEST_MILLIS = 600_000;

  private final AtomicLong waitedNanos = new AtomicLong();
  private volatile long budgetMillis;
  private volatile int interruptions;

  StepPatience(long budgetMillis) {
    this.budgetMillis = budgetMillis;
  }

  /** Others may have to wait for so long, if that is more than they have to anyway. */
  void allow(long millis) {
    budgetMillis = Math.max(budgetMillis, Math.min(millis, LONGEST_MILLIS));
  }

  /**
   * The applying thread waits for the steps that run.
   *
   * @param allNanos since it began to
   * @param nanos since it said so last
   * @return whether they are to be interrupted
   */
  boolean isOver(long allNanos, long nanos) {
    if (!isHeldUp()) {
      return allNanos >= TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS << interruptions);
    }
    waited(nanos);
    // Short steps may still come to their end.
    return isUsedUp() && allNanos >= TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
  }

  /** Others have waited for the transaction, in whatever way. */
  void waited(long nanos) {
    waitedNanos.addAndGet(nanos);
  }

  void interrupted() {
    interruptions = Math.min(interruptions + 1, INTERRUPTIONS_MAX);
  }

  /** Whether its steps do not come to their end between those of others. */
  boolean isHeldUp() {
    return interruptions >= INTERRUPTIONS_MAX;
  }

  boolean isUsedUp() {
    return waitedNanos.get() >= TimeUnit.MILLISECONDS.toNanos(budgetMillis);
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
