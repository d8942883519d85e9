package dev.lockstep.server.node;

/**
 * Settings for checkpoints, the log entries at which replicas compare digests of their data. A
 * one-node cluster makes no checkpoints.
 *
 * @param commands the number of log entries after which the leader adds a checkpoint
 * @param millis the time after which the leader adds a checkpoint despite fewer entries, provided
 *     that data has changed since the whole database was last compared
 * @param millisMin the minimum time between checkpoints
 * @param rows the approximate number of rows that one checkpoint compares
 * @param bytes the approximate number of bytes that one checkpoint compares
 */
public record CheckOptions(int commands, int millis, int millisMin, int rows, int bytes) {
  public static final int DEFAULT_COMMANDS = 10_000;
  public static final int DEFAULT_MILLIS = 10_000;
  private static final int DEFAULT_MILLIS_MIN = 1_000;
  private static final int DEFAULT_ROWS = 20_000;
  private static final int DEFAULT_BYTES = 4 << 20;

  public static final CheckOptions DEFAULT = of(DEFAULT_COMMANDS, DEFAULT_MILLIS);

  /**
   * Returns options that compare the replicas after the given number of commands or milliseconds.
   * The minimum time between comparisons is one second, or {@code millis} if that is shorter.
   */
  public static CheckOptions of(int commands, int millis) {
    return new CheckOptions(
        commands, millis, Math.min(millis, DEFAULT_MILLIS_MIN), DEFAULT_ROWS, DEFAULT_BYTES);
  }

  public CheckOptions {
    check("commands", commands);
    check("millis", millis);
    check("millisMin", millisMin);
    check("rows", rows);
    check("bytes", bytes);
  }

  private static void check(String name, int value) {
    if (value < 1) {
      throw new IllegalArgumentException(
          "checkpoints: " + name + " of " + value + ": at least 1 is needed");
    }
  }
}
