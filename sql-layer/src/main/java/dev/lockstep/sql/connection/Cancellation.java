package dev.lockstep.sql.connection;

/**
 * How long somebody waits for an answer. Asked now and then by whoever works for it, on any thread;
 * a call that blocks ends soon after the time is over.
 */
@FunctionalInterface
public interface Cancellation {
  /** Waits as long as it takes. */
  Cancellation ENDLESS = () -> Long.MAX_VALUE;

  /**
   * Nanoseconds until the answer is of no use any more; 0 or less when that is so, because the time
   * is over or nobody wants the answer.
   */
  long nanosLeft();

  /** Whether going on is in vain. */
  default boolean isOver() {
    return nanosLeft() <= 0;
  }
}
