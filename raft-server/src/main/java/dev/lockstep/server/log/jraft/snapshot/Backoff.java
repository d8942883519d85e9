package dev.lockstep.server.log.jraft.snapshot;

/** The pauses between attempts to receive or replace a snapshot. Thread-safe. */
final class Backoff {
  private static final long MILLIS_MIN = 250;
  static final long MILLIS_MAX = 16_000;

  private long millis = MILLIS_MIN;

  /** Returns the next pause, which is twice the last one. */
  synchronized long nextMillis() {
    long next = millis;
    millis = Math.min(2 * millis, MILLIS_MAX);
    return next;
  }

  synchronized void reset() {
    millis = MILLIS_MIN;
  }
}
