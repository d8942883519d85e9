package dev.lockstep.server.request;

/**
 * Estimates how much process memory is left for queries: the limit minus the node's baseline. A
 * large heap or a host application thus does not count as query memory. Not thread-safe.
 */
final class MemoryGauge {
  /**
   * How much of the memory available to queries is in use. Half counts as exhausted, which leaves
   * headroom while queries are being stopped.
   */
  enum Level {
    AMPLE,
    /** More than a quarter of the query memory is in use. */
    CROWDED,
    /** More than half of the query memory is in use. */
    EXHAUSTED
  }

  private final long limitBytes;

  /**
   * The node's estimated memory use without queries, assuming a full heap because the heap may grow
   * at any time. The estimate is capped below the process's limit, so that the gauge reacts before
   * the process is killed.
   */
  private final long nodeBytes;

  private long residentBytes;

  /**
   * The baseline: the process's resident memory size when last measured with no query using memory,
   * or any smaller size measured since.
   */
  private long quietBytes;

  private long grownBytes;

  MemoryGauge(long limitBytes, long heapBytesMax, long residentBytes) {
    this.limitBytes = limitBytes;
    long roomMin = Math.min(ProcessMemory.ROOM_BYTES_MIN, limitBytes / 4);
    this.nodeBytes =
        Math.min(
            Math.min(heapBytesMax, limitBytes) + ProcessMemory.BESIDE_HEAP_BYTES,
            limitBytes - roomMin);
    this.residentBytes = residentBytes;
    this.quietBytes = residentBytes;
  }

  /**
   * Records the resident size.
   *
   * @param quiet whether no running or recently finished query contributes to the measured size
   */
  void measured(long bytes, boolean quiet) {
    grownBytes += Math.max(0, bytes - residentBytes);
    residentBytes = bytes;
    quietBytes = quiet ? bytes : Math.min(quietBytes, bytes);
  }

  Level level() {
    long floor = Math.max(nodeBytes, quietBytes);
    long quarter = (limitBytes - floor) / 4;
    long taken = residentBytes - floor;
    if (taken <= Math.max(0, quarter)) {
      return Level.AMPLE;
    }
    return taken <= 2 * quarter ? Level.CROWDED : Level.EXHAUSTED;
  }

  /** Returns whether the resident size exceeds the node's baseline without queries. */
  boolean isSwollen() {
    return residentBytes > nodeBytes;
  }

  /** Returns the total memory available to queries, assuming a full Java heap. */
  long roomBytes() {
    return Math.max(0, limitBytes - Math.max(nodeBytes, quietBytes));
  }

  /**
   * Returns the sum of all increases in resident size. Decreases are ignored, so that memory freed
   * by one query does not hide another query's growth.
   */
  long grownBytes() {
    return grownBytes;
  }
}
