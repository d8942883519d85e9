package dev.lockstep.server.node;

import dev.lockstep.server.command.Command;

/**
 * Resource limits for statements, results and the size of the database.
 *
 * @param statementMillisMax time of a read, or of a request in a transaction; 0 for as long as the
 *     client allows
 * @param writeBytesMax size of a write's entry in the log
 * @param resultBytesMax memory for large answers on their way to slow clients, of all connections
 *     together
 * @param databaseBytesMax size of the database's content; 0 for as much as the disk has
 * @param slowStatementMillis time after which a request is logged as slow; 0 for never
 * @param slowStatementParameters whether with its literals and parameters
 */
public record WorkLimits(
    long statementMillisMax,
    int writeBytesMax,
    long resultBytesMax,
    long databaseBytesMax,
    int slowStatementMillis,
    boolean slowStatementParameters) {
  /** The default result memory, rounded down to whole MiB. */
  private static final long DEFAULT_RESULT_BYTES = Math.max(1, defaultResultBytesMax() >> 20) << 20;

  public static final WorkLimits DEFAULT =
      new WorkLimits(0, Command.BYTES_MAX, DEFAULT_RESULT_BYTES, 0, 1_000, false);

  public WorkLimits {
    check("statementMillisMax", statementMillisMax, 0, Integer.MAX_VALUE);
    check("writeBytesMax", writeBytesMax, 1 << 10, Command.BYTES_MAX);
    check("resultBytesMax", resultBytesMax, 1, Long.MAX_VALUE);
    check("databaseBytesMax", databaseBytesMax, 0, Long.MAX_VALUE);
    check("slowStatementMillis", slowStatementMillis, 0, Integer.MAX_VALUE);
  }

  /**
   * An eighth of the heap, but room for two of the largest rows, unless that were more than a
   * quarter.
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
