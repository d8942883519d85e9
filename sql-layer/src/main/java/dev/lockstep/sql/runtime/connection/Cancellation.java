package dev.lockstep.sql.runtime.connection;

/**
 * The deadline and cancellation state of a request. Workers poll it from any thread, so a blocking
 * call returns soon after the request times out or is cancelled.
 */
@FunctionalInterface
public interface Cancellation {
  /** Never times out and is never cancelled. */
  Cancellation ENDLESS = () -> Long.MAX_VALUE;

  /** Returns the nanoseconds until the deadline; zero or less after a timeout or cancellation. */
  long nanosLeft();

  /** Whether the request has timed out or been cancelled. */
  default boolean isOver() {
    return nanosLeft() <= 0;
  }
}
