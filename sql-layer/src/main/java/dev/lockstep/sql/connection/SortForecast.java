package dev.lockstep.sql.connection;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Foresees the memory of a sort's last step. SQLite writes sorted runs to a temporary file, and
 * then loads the first row of every run in one operation that nobody can interrupt. It tells
 * nothing of that, but Linux counts what a thread writes. For the thread that runs the sort.
 */
final class SortForecast {
  /** Fewer than it takes to put two rows into a sort. */
  static final int OPERATIONS_BETWEEN_LOOKS = 8;

  /** Less than it takes to write a run, so that runs are seen one by one. */
  private static final long COUNT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** A run of several rows is no larger than the cache; this allows for their headers. */
  private static final long RUN_BYTES_MAX = Connections.READER_CACHE_KIB * 1_024L * 5 / 4;

  /** What a row is taken to cost on its way into a sort; with more, rows seem smaller. */
  private static final int LOOKS_OF_A_ROW = 2;

  private static final String WRITES = "syscw:";

  private final long pageBytes;
  private long writes = writesOfThisThread();
  private long countedNanos = System.nanoTime();

  /** Since the last run was written. */
  private long looks;

  private long bytes;

  /**
   * @param pageBytes of the database: SQLite writes a run page by page
   */
  SortForecast(long pageBytes) {
    this.pageBytes = pageBytes;
  }

  /**
   * Called after each {@link #OPERATIONS_BETWEEN_LOOKS}; returns whether the forecast has risen.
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

  /** Of one row of each run so far. */
  long bytes() {
    return bytes;
  }

  /** System calls, not bytes: a file of Java's gets many pages with one. -1 if nobody counts. */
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
