package dev.lockstep.server.crash;

/**
 * Identifies a piece of SQLite's work, equally on all nodes.
 *
 * @param statement a hash of a request's texts and parameters
 * @param row the number of result rows that precede this piece. Each batch of a long result is a
 *     piece of its own, so that a result that advances between crashes is not blamed for them
 */
record Work(long statement, long row) {
  /** An odd multiplier whose bits are well mixed: 2^64 divided by the golden ratio. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Adds a value to a hash. */
  static long mix(long hash, long value) {
    long mixed = (Long.rotateLeft(hash, 23) + value + 1) * MULTIPLIER;
    return mixed ^ (mixed >>> 32);
  }

  long hash() {
    return mix(statement, row);
  }
}
