package dev.lockstep.sql.connection;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Forecasts the memory that SQLite will need for the merge phase of a large sort. SQLite writes
 * sorted batches of rows ("runs") to a temporary file, then loads the first row of every run in one
 * uninterruptible operation. SQLite does not report the runs, so they are inferred from the number
 * of write calls that Linux counts for the thread. Confined to the sorting thread.
 */
final class SortForecast {
  /**
   * The number of SQLite VM operations between progress callbacks. It is chosen so that a sort
   * cannot add two rows without a callback.
   */
  static final int OPERATIONS_BETWEEN_LOOKS = 8;

  /**
   * How often the thread's write counter is sampled. Writing one sorted batch of rows to disk takes
   * longer than this, so each batch is seen separately.
   */
  private static final long COUNT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * The maximum size of a sorted batch that holds more than one row: the page cache size plus room
   * for row headers.
   */
  private static final long RUN_BYTES_MAX = Connections.READER_CACHE_KIB * 1_024L * 5 / 4;

  /**
   * The number of progress callbacks that adding one row to a sort is assumed to take. If a row
   * takes more callbacks, its size is underestimated.
   */
  private static final int LOOKS_OF_A_ROW = 2;

  private static final String WRITES = "syscw:";

  private final long pageBytes;
  private long writes = writesOfThisThread();
  private long countedNanos = System.nanoTime();

  /** The number of progress callbacks since SQLite last wrote a sorted batch of rows to disk. */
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

  /**
   * Returns the estimated memory needed to hold one row from each sorted batch that SQLite has
   * written to disk so far.
   */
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
