package dev.lockstep.examples.shop;

import java.util.List;

/**
 * Records that a leader was killed, in order to measure how long customers had to wait.
 *
 * @param killedNanos the {@link System#nanoTime()} at which the leader was killed
 */
record Outage(String nodeId, long killedNanos) {
  /** A pause that begins later than this after the kill is not attributed to the kill. */
  private static final long WINDOW_NANOS = 10_000_000_000L;

  /**
   * Returns how long writes paused because the leader was killed. This is the longest gap between
   * two acknowledged orders that spans the kill or begins shortly after it.
   *
   * @param receipts the acknowledged orders, oldest first
   * @return the pause in nanoseconds, or -1 if no order was acknowledged after the kill
   */
  long pauseNanos(List<Receipt> receipts) {
    long longest = -1;
    for (int i = 1; i < receipts.size(); i++) {
      long from = receipts.get(i - 1).acknowledgedNanos();
      long to = receipts.get(i).acknowledgedNanos();
      if (to - killedNanos > 0 && from - killedNanos < WINDOW_NANOS) {
        longest = Math.max(longest, to - from);
      }
    }
    return longest;
  }
}
