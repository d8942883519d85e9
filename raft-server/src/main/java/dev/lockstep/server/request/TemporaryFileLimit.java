package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps SQLite's temporary files within their limit, and out of the disk's reserve, by aborting the
 * statement that has written the most. SQLite does not say whose a file is, so this class goes by
 * the bytes that each statement's thread writes. The thread that applies the log is never watched.
 *
 * <p>One thread at a time calls {@link #enforce}. The other methods are thread-safe.
 */
final class TemporaryFileLimit {
  /** A statement that has written less may only have sent its answer, and is never aborted. */
  private static final long WRITTEN_BYTES_MIN = 4L << 20;

  /** How often the files are measured while no statement writes much. */
  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The default limit, as a multiple of the memory for queries. At its end, a sort of rows that
   * need no permit holds up to a sixteenth of its file in memory, and cannot be interrupted.
   */
  private static final long TIMES_MEMORY = 8;

  private final TemporarySpace space;
  private final long bytesMax;

  /** The size of the files as last measured, or -1 if it is unknown. */
  private long fileBytes;

  private long measuredNanos;
  private volatile boolean reached;

  /** What one statement has written since {@link #enforce} first saw it. */
  static final class Usage {
    private final LongSupplier counter;
    private final Consumer<Failure> abort;
    private boolean seen;
    private long counted;
    private long bytes;

    /**
     * Whether the statement may sort rows of many MB without a forecast. At its end, such a sort
     * holds all its rows in memory at once.
     */
    volatile boolean sortsUnforeseen;

    private Usage(LongSupplier counter, Consumer<Failure> abort) {
      this.counter = counter;
      this.abort = abort;
    }

    /** Returns whether the statement has written much, and is still writing. */
    private boolean update() {
      long now = counter.getAsLong();
      long more = seen ? Math.max(0, now - counted) : 0;
      seen = true;
      counted = now;
      bytes += more;
      return more > 0 && bytes >= WRITTEN_BYTES_MIN;
    }
  }

  /**
   * @param bytesMax the limit for all temporary files together, or 0 for the default
   */
  TemporaryFileLimit(TemporarySpace space, long bytesMax) {
    this.space = space;
    this.bytesMax = bytesMax;
  }

  /** Returns the usage of a statement that the calling thread runs. */
  Usage usage(Consumer<Failure> abort) {
    return new Usage(space.writesOfThisThread(), abort);
  }

  /** Whether the sorts of the calling thread can be forecast. */
  boolean countsByThread() {
    return space.countsByThread();
  }

  /**
   * Returns a test of whether the calling thread has written since this call, or null unless the
   * limit is reached.
   */
  BooleanSupplier watchIfReached() {
    if (!reached) {
      return null;
    }
    LongSupplier counter = space.writesOfThisThread();
    long before = counter.getAsLong();
    return () -> counter.getAsLong() > before;
  }

  /**
   * Measures, and aborts statements if necessary. Call periodically.
   *
   * @param memoryBytes the memory for queries
   */
  void enforce(List<Usage> running, long memoryBytes, long nanoTime) {
    boolean growing = false;
    for (Usage usage : running) {
      growing |= usage.update();
    }
    if (growing || (reached && fileBytes > 0) || nanoTime - measuredNanos >= MEASURE_NANOS) {
      fileBytes = space.fileBytes();
      measuredNanos = nanoTime;
    }
    Usage largest = running.stream().max(Comparator.comparingLong(each -> each.bytes)).orElse(null);
    long bytes = fileBytes < 0 && largest != null ? largest.bytes : Math.max(0, fileBytes);
    long spare = space.spareBytes();
    long memory = Math.max(memoryBytes, ProcessMemory.ROOM_BYTES_MIN);
    reached = spare < 0 || bytes > limit(bytes + spare, memory);
    if (growing && reached && largest != null) {
      largest.abort.accept(Failures.NO_TEMPORARY_ROOM);
    }
    for (Usage usage : running) {
      if (usage.sortsUnforeseen && Math.min(usage.bytes, bytes) > memory / 2) {
        usage.abort.accept(QueryMemoryGuard.TOO_LARGE);
      }
    }
  }

  private long limit(long diskBytes, long memoryBytes) {
    if (bytesMax > 0) {
      return bytesMax;
    }
    long half = diskBytes / 2;
    return space.isInMemory()
        ? Math.min(half, memoryBytes / 2)
        : Math.min(half / TIMES_MEMORY, memoryBytes) * TIMES_MEMORY;
  }
}
