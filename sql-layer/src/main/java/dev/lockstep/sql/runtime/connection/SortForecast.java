package dev.lockstep.sql.runtime.connection;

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
   * The number of bytecode operations that SQLite executes between two calls of {@code update()}.
   * It is small enough that at most one row is added to a sort in between.
   */
  static final int OPERATIONS_PER_CHECK = 8;

  /**
   * The minimum interval between reads of Linux's count of this thread's write calls. SQLite needs
   * longer than this to write one sorted batch of rows, so two batches are not mistaken for one.
   */
  private static final long COUNT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * The most bytes of rows that SQLite sorts in memory before writing them to disk as one batch:
   * the page cache size plus room for row headers. A larger batch must consist of a single row.
   */
  private static final long RUN_BYTES_MAX = Connections.READER_CACHE_KIB * 1_024L * 5 / 4;

  /**
   * How many calls of {@code update()} are assumed to occur while SQLite adds one row to a sort. If
   * there are more, the forecast counts too many rows, and so underestimates the size of each.
   */
  private static final int CHECKS_PER_ROW = 2;

  private static final String WRITES = "syscw:";

  private final long pageBytes;
  private long writes = writesOfThisThread();
  private long countedNanos = System.nanoTime();

  /**
   * How often {@code update()} has been called since SQLite last wrote a sorted batch of rows to
   * disk. This indicates how many rows the next batch holds.
   */
  private long checks;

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
   * #OPERATIONS_PER_CHECK} VM operations.
   */
  boolean update() {
    checks++;
    if (writes < 0 || System.nanoTime() - countedNanos < COUNT_NANOS) {
      return false;
    }
    long now = writesOfThisThread();
    countedNanos = System.nanoTime();
    if (now <= writes) {
      return false;
    }
    long run = (now - writes) * pageBytes;
    bytes += run > RUN_BYTES_MAX ? run : run / Math.max(1, checks / CHECKS_PER_ROW);
    writes = now;
    checks = 0;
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
   * Returns how many write system calls this thread has made according to Linux, or -1 if that is
   * unavailable. SQLite writes one page per call. Counting bytes instead would be less accurate,
   * because Java code on this thread also makes large writes.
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
