package dev.lockstep.sql.connection;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Forecasts the memory needed by a sort's merge phase. SQLite spills sorted runs to a temporary
 * file, then loads the first row of every run in one uninterruptible operation. SQLite does not
 * report this, so the forecast uses Linux's per-thread write counter. Confined to the sorting
 * thread.
 */
final class SortForecast {
  /** VM operations between progress callbacks: fewer than it takes to add two rows to a sort. */
  static final int OPERATIONS_BETWEEN_LOOKS = 8;

  /**
   * The sampling interval. Shorter than writing one run takes, so that each run is seen separately.
   */
  private static final long COUNT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** The maximum size of a run of several rows: the page cache size plus room for row headers. */
  private static final long RUN_BYTES_MAX = Connections.READER_CACHE_KIB * 1_024L * 5 / 4;

  /**
   * The assumed progress callbacks per sorted row. If a row takes more, its size is underestimated.
   */
  private static final int LOOKS_OF_A_ROW = 2;

  private static final String WRITES = "syscw:";

  private final long pageBytes;
  private long writes = writesOfThisThread();
  private long countedNanos = System.nanoTime();

  /** Progress callbacks since the last run was written. */
  private long looks;

  private long bytes;

  /**
   * Creates a forecast. The database's page size is needed because SQLite writes sorted rows to its
   * temporary file one page at a time.
   */
  SortForecast(long pageBytes) {
    this.pageBytes = pageBytes;
  }

  /**
   * Updates the forecast and returns whether it has risen. Must be called every {@link
   * #OPERATIONS_BETWEEN_LOOKS} VM operations.
   */
  boolean look() {
    looks++;
    if (writes < 0 || System.nanoTime() - countedNanos < COUNT_NANOS) {
      return false;
    }
    long now = writesOfThisThread();
    countedNanos = System.nanoTime();
    if (now <= writes) {
      return false;
    }
    long run = (now - writes) * pageBytes;
    bytes += run > RUN_BYTES_MAX ? run : run / Math.max(1, looks / LOOKS_OF_A_ROW);
    writes = now;
    looks = 0;
    return true;
  }

  /** Returns the estimated memory needed to hold one row of each run written so far. */
  long bytes() {
    return bytes;
  }

  /**
   * Returns this thread's number of write system calls, or -1 if unavailable. A byte count would be
   * distorted by Java's own large writes.
   */
  private static long writesOfThisThread() {
    try (InputStream in = new FileInputStream("/proc/thread-self/io")) {
      String counts = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
      int line = counts.indexOf(WRITES);
      int end = line < 0 ? -1 : counts.indexOf('\n', line);
      return end < 0 ? -1 : Long.parseLong(counts.substring(line + WRITES.length(), end).strip());
    } catch (IOException e) {
      return -1;
    }
  }
}
