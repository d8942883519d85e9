package dev.lockstep.server.request;

/**
 * Estimates how much process memory is left for queries: the limit minus the node's baseline. A
 * large heap or a host application thus does not count as query memory. Not thread-safe.
 */
final class MemoryGauge {
  /**
   * The levels of memory use by queries. The highest level begins at only half of the available
   * memory, to leave headroom for the time that it takes to stop queries.
   */
  enum Level {
    AMPLE,
    /** Queries use between a quarter and half of the memory available to them. */
    CROWDED,
    /** Queries use more than half of the memory available to them. */
    EXHAUSTED
  }

  private final long limitBytes;

  /**
   * An estimate of the memory that the node needs when no queries run. It includes the maximum Java
   * heap, because the heap may grow at any time. It is capped below {@code limitBytes}, so that a
   * shortage is reported before the process reaches that limit and is killed.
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
   * Records a measurement of the process's resident memory (RSS).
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

  /**
   * Returns whether the process uses more resident memory than the node is estimated to need when
   * no queries run.
   */
  boolean isSwollen() {
    return residentBytes > nodeBytes;
  }

  /** Returns the total memory available to queries, assuming a full Java heap. */
  long roomBytes() {
    return Math.max(0, limitBytes - Math.max(nodeBytes, quietBytes));
  }

  /**
   * Returns the total growth of the process's resident memory over all measurements. Decreases are
   * not subtracted, so that one query freeing memory cannot hide that another query is growing.
   */
  long grownBytes() {
    return grownBytes;
  }
}
