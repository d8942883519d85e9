package dev.lockstep.sql.connection;

import java.util.function.BooleanSupplier;
import org.sqlite.ProgressHandler;

/**
 * Counts the SQLite VM operations of a command, and interrupts the running statement at a limit or
 * on request. Runs on the statement's thread; only {@link #requestStop} may be called from any
 * thread.
 */
final class OperationCount extends ProgressHandler {
  /**
   * The number of VM operations between progress callbacks, which is some tens of microseconds of
   * work. The operation count grows in steps of this size.
   */
  static final int BETWEEN_LOOKS = 1_000;

  private volatile boolean stopRequested;

  /** Whether counting and interruption are suspended. */
  private boolean paused;

  private boolean counting;
  private long operations;
  private long operationsMax = Long.MAX_VALUE;

  /** Polled at each progress callback to detect a timeout; null if there is no time limit. */
  private BooleanSupplier timeIsOver;

  /** Resets the count and sets a new limit. */
  void begin(long newOperationsMax) {
    operations = 0;
    operationsMax = newOperationsMax;
  }

  /** Turns counting on or off. Cleanup runs with counting off, so that it cannot hit the limit. */
  void setCounting(boolean newCounting) {
    counting = newCounting;
  }

  /**
   * Suspends or resumes counting and interruption. SQLite also calls the handler at the end of a
   * statement, so a BEGIN could otherwise be reported as interrupted although it succeeded.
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

  /** Whether the running statement should stop. */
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
