package dev.lockstep.server.transaction.state;

import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long a transaction or a long autocommit write may block other writes at a stretch.
 * Time counts against the budget only while another write is waiting. Thread-safe.
 */
public final class BlockingBudget {
  /**
   * A write or transaction that runs for at most this long counts as short. A running statement is
   * also interrupted for the first time once it has kept another thread waiting this long for the
   * shared SQLite write connection.
   */
  public static final long SHORT_MILLIS = TransactionPolicy.SHORT_MILLIS;

  /**
   * The default time for which a transaction may block other writes. A setting or the client's
   * query timeout can raise it.
   */
  public static final long DEFAULT_MILLIS = 10_000;

  /** The default for an autocommit call with a loop, because an endless one is a common mistake. */
  public static final long LOOP_MILLIS = 2_000;

  /**
   * The maximum time for which other writes may be blocked. DDL statements always get this budget,
   * because they cannot be split up.
   */
  public static final long LONGEST_MILLIS = 600_000;

  public static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(SHORT_MILLIS);

  /**
   * How many times a slow statement may be interrupted so that waiting writes can run. The
   * statement is retried after each interruption, and may then make them wait twice as long. After
   * the last interruption, it may block them until its time budget is used up.
   */
  public static final int INTERRUPTIONS_MAX = 3;

  private final AtomicLong spentNanos = new AtomicLong();
  private volatile long budgetMillis;
  private volatile int interruptions;

  public BlockingBudget(long budgetMillis) {
    this.budgetMillis = budgetMillis;
  }

  /** Raises the budget to at least {@code millis}, capped at {@link #LONGEST_MILLIS}. */
  public void allow(long millis) {
    budgetMillis = Math.max(budgetMillis, Math.min(millis, LONGEST_MILLIS));
  }

  /** Adds a millisecond for each step to replay, so that their number ends no transaction. */
  public void allowReplayOf(int steps) {
    allow(budgetMillis + steps);
  }

  /** Begins a new stretch, after the waiting writes were let through. */
  public void renew() {
    spentNanos.set(0);
    interruptions = 0;
  }

  /**
   * Returns whether the running statement has kept other threads waiting for the write connection
   * so long that it should be interrupted. At first, only a short wait is allowed. Once the
   * statement has been interrupted {@code INTERRUPTIONS_MAX} times, this method instead deducts the
   * wait from the budget, and lets the statement run until the budget is used up.
   *
   * @param allNanos how long the other threads have waited in total
   * @param nanos how long they have waited since the previous call
   */
  public boolean isOver(long allNanos, long nanos) {
    if (!isStarved()) {
      return allNanos >= SHORT_NANOS << interruptions;
    }
    spend(nanos);
    // Even if earlier statements have used up the budget, let this statement block the other
    // threads for SHORT_MILLIS before interrupting it.
    return isUsedUp() && allNanos >= SHORT_NANOS;
  }

  /** Deducts from the budget the time for which other writes were blocked. */
  public void spend(long nanos) {
    spentNanos.addAndGet(nanos);
  }

  /** Skips the interruptions, so that statements run until the budget is used up. */
  public void skipInterruptions() {
    interruptions = INTERRUPTIONS_MAX;
  }

  public void interrupted() {
    interruptions = Math.min(interruptions + 1, INTERRUPTIONS_MAX);
  }

  /**
   * Whether the transaction has already been interrupted the maximum number of times to let other
   * writes through.
   */
  public boolean isStarved() {
    return interruptions >= INTERRUPTIONS_MAX;
  }

  public boolean isUsedUp() {
    return spentNanos.get() >= TimeUnit.MILLISECONDS.toNanos(budgetMillis);
  }

  public long millis() {
    return budgetMillis;
  }

  public TransactionLostException exceeded() {
    return new TransactionLostException(
        SqlState.BLOCKING_LIMIT_EXCEEDED,
        "the transaction is rolled back: its statements kept other writes waiting for more than "
            + budgetMillis
            + " ms; run it again in smaller transactions, or when others write less, or allow it"
            + " more time with Statement.setQueryTimeout");
  }
}
