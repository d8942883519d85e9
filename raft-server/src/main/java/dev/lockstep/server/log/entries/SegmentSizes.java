package dev.lockstep.server.log.entries;

/** Segments grow from small to large, so that a log with few entries is cheap to create. */
record SegmentSizes(int firstBytes, int bytesMax) {
  static final SegmentSizes DEFAULT = new SegmentSizes(128 << 10, 8 << 20);

  private static final long GROWTH = 4;

  int after(int bytes) {
    return (int) Math.min(bytesMax, GROWTH * bytes);
  }
}
