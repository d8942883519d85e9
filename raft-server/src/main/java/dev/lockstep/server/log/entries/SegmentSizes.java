package dev.lockstep.server.log.entries;

/**
 * The sizes of the first and of the largest segment files. Successive segments grow, so that a log
 * with few entries is cheap to create.
 */
record SegmentSizes(int firstBytes, int bytesMax) {
  static final SegmentSizes DEFAULT = new SegmentSizes(128 << 10, 8 << 20);

  private static final long GROWTH = 4;

  int after(int bytes) {
    return (int) Math.min(bytesMax, GROWTH * bytes);
  }
}
