package dev.lockstep.server.request;

/**
 * Judges how much of the process's memory is left for queries. Theirs is the room between the limit
 * and what the node needs without them, so that a large heap, or an application around an embedded
 * node, is not held against them. For one thread at a time.
 */
final class MemoryGauge {
  /** How much of the room is taken. The second half is for queries on their way to their end. */
  enum Level {
    AMPLE,
    /** More than a quarter. */
    CROWDED,
    /** More than half. */
    EXHAUSTED
  }

  private final long limitBytes;

  /**
   * With a full heap: it may grow at any time, whatever queries have taken. But a heap that cannot
   * be full within the limit counts less, or the process would be killed before anything is judged.
   */
  private final long nodeBytes;

  private long residentBytes;

  /** What the process has had when it was quiet, or less since. */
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
   * @param quiet whether none of it is that of queries, also not of those that have just ended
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

  /** Whether the process has more than a node needs by itself. */
  boolean isSwollen() {
    return residentBytes > nodeBytes;
  }

  /** What queries may take together, however full the heap is. */
  long roomBytes() {
    return Math.max(0, limitBytes - Math.max(nodeBytes, quietBytes));
  }

  /** The sum of all increases so far: what one query frees does not hide what another takes. */
  long grownBytes() {
    return grownBytes;
  }
}
