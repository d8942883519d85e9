package dev.lockstep.sql.connection;

import java.util.function.BooleanSupplier;
import org.sqlite.ProgressHandler;

/**
 * Counts the operations of SQLite's machine that the statements of a command take, and ends the one
 * in progress with SQLITE_INTERRUPT at a limit, or when that is asked for. SQLite calls it on the
 * thread that runs the statement; {@link #requestStop} is for any thread.
 */
final class OperationCount extends ProgressHandler {
  /** Between two looks: some ten microseconds of work. The count is a multiple of it. */
  static final int BETWEEN_LOOKS = 1_000;

  private volatile boolean stopRequested;

  /** Whether what runs must come to its end. */
  private boolean paused;

  private boolean counting;
  private long operations;
  private long operationsMax = Long.MAX_VALUE;

  /** Asked at each look whether to end the statement; null if nobody is asked. */
  private BooleanSupplier timeIsOver;

  /** Begins at 0 again, with another limit. */
  void begin(long newOperationsMax) {
    operations = 0;
    operationsMax = newOperationsMax;
  }

  /** Only what runs while it counts can reach the limit: nothing that clears up after it. */
  void setCounting(boolean newCounting) {
    counting = newCounting;
  }

  /**
   * Nothing is counted or ended until this is taken back. SQLite looks once more at the end of a
   * statement: a BEGIN would be reported as interrupted though the transaction is open.
   */
  void setPaused(boolean newPaused) {
    paused = newPaused;
  }

  void setTimeLimit(BooleanSupplier isOver) {
    timeIsOver = isOver;
  }

  long operations() {
    return operations;
  }

  boolean isOver() {
    return operations >= operationsMax;
  }

  void requestStop(boolean requested) {
    stopRequested = requested;
  }

  boolean isStopRequested() {
    return stopRequested;
  }

  /** Whether what runs now is to end. */
  boolean isStopping() {
    return stopRequested && !paused;
  }

  @Override
  protected int progress() {
    if (paused) {
      return 0;
    }
    if (counting) {
      operations += BETWEEN_LOOKS;
      if (operations >= operationsMax) {
        return 1;
      }
    }
    return stopRequested || (timeIsOver != null && timeIsOver.getAsBoolean()) ? 1 : 0;
  }
}
