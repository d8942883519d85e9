package dev.lockstep.server.execute;

import java.util.function.LongConsumer;

/** Limits the values and rows that a running program holds. The count is the same on all nodes. */
final class ProgramMemory {

  /** Part of the log format. */
  static final int BYTES_MAX = 128 << 20;

  /** The size of the rows of one statement or routine. Part of the log format. */
  static final int ROWS_BYTES_MAX = 33 << 20;

  private final LongConsumer watcher;
  private long bytes;

  /**
   * @param watcher is told the count whenever it grows
   */
  ProgramMemory(LongConsumer watcher) {
    this.watcher = watcher;
  }

  void take(long more) throws StatementRefused {
    bytes += more;
    if (bytes > BYTES_MAX) {
      throw exceeded();
    }
    watcher.accept(bytes);
  }

  void release(long fewer) {
    bytes -= fewer;
  }

  static StatementRefused exceeded() {
    return new StatementRefused(
        StatementRefused.TOO_LARGE,
        "the call holds too many rows or too large values in memory: work on fewer at once");
  }
}
