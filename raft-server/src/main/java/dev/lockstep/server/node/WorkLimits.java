package dev.lockstep.server.node;

import dev.lockstep.server.command.Command;

/**
 * Resource limits for statements, results and the size of the database.
 *
 * @param statementMillisMax the time limit for a read or for a request in a transaction; 0 leaves
 *     the limit to the client
 * @param writeBytesMax the maximum size of a write's log entry
 * @param resultBytesMax the total memory for large results that slow clients have not read yet
 * @param databaseBytesMax the maximum size of the database's content; 0 for no limit
 * @param slowStatementMillis the time after which a request is logged as slow; 0 disables this
 *     logging
 * @param slowStatementParameters whether slow requests are logged with their literals and
 *     parameters
 * @param walBytesMax the size of the WAL above which old snapshots are ended; 0 for half of the
 *     free disk
 * @param temporaryBytesMax the size of all temporary files above which the statement that has
 *     written the most fails; 0 for a size that suits the disk and the memory
 */
public record WorkLimits(
    long statementMillisMax,
    int writeBytesMax,
    long resultBytesMax,
    long databaseBytesMax,
    int slowStatementMillis,
    boolean slowStatementParameters,
    long walBytesMax,
    long temporaryBytesMax) {
  /**
   * The default memory limit for query results that clients have not read yet, rounded down to
   * whole MiB.
   */
  private static final long DEFAULT_RESULT_BYTES = Math.max(1, defaultResultBytesMax() >> 20) << 20;

  public static final WorkLimits DEFAULT =
      new WorkLimits(0, Command.BYTES_MAX, DEFAULT_RESULT_BYTES, 0, 1_000, false);

  public WorkLimits {
    check("statementMillisMax", statementMillisMax, 0, Integer.MAX_VALUE);
    check("writeBytesMax", writeBytesMax, 1 << 10, Command.BYTES_MAX);
    check("resultBytesMax", resultBytesMax, 1, Long.MAX_VALUE);
    check("databaseBytesMax", databaseBytesMax, 0, Long.MAX_VALUE);
    check("slowStatementMillis", slowStatementMillis, 0, Integer.MAX_VALUE);
    check("walBytesMax", walBytesMax, 0, Long.MAX_VALUE);
    check("temporaryBytesMax", temporaryBytesMax, 0, Long.MAX_VALUE);
  }

  /** Creates limits with the default size of temporary files. */
  public WorkLimits(
      long statementMillisMax,
      int writeBytesMax,
      long resultBytesMax,
      long databaseBytesMax,
      int slowStatementMillis,
      boolean slowStatementParameters,
      long walBytesMax) {
    this(
        statementMillisMax,
        writeBytesMax,
        resultBytesMax,
        databaseBytesMax,
        slowStatementMillis,
        slowStatementParameters,
        walBytesMax,
        0);
  }

  /** Creates limits with the default sizes of the WAL and of temporary files. */
  public WorkLimits(
      long statementMillisMax,
      int writeBytesMax,
      long resultBytesMax,
      long databaseBytesMax,
      int slowStatementMillis,
      boolean slowStatementParameters) {
    this(
        statementMillisMax,
        writeBytesMax,
        resultBytesMax,
        databaseBytesMax,
        slowStatementMillis,
        slowStatementParameters,
        0);
  }

  /**
   * Returns the default memory limit for results: an eighth of the heap, raised if necessary to
   * hold two rows of maximum size, but never more than a quarter of the heap.
   */
  private static long defaultResultBytesMax() {
    long heap = Runtime.getRuntime().maxMemory();
    return Math.max(heap / 8, Math.min(64L << 20, heap / 4));
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + " of " + value + ": from " + min + " to " + max + " are allowed");
    }
  }
}
