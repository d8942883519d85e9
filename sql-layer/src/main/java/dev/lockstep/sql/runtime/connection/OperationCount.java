package dev.lockstep.sql.runtime.connection;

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
  static final int OPERATIONS_PER_CHECK = 1_000;

  private volatile boolean stopRequested;

  /** Whether counting and interruption are suspended. */
  private boolean paused;

  private boolean counting;
  private boolean interrupted;
  private long operations;
  private long operationsMax = Long.MAX_VALUE;

  /** Polled at each progress callback to detect a timeout; null if there is no time limit. */
  private BooleanSupplier timeIsOver;

  /** Resets the count and sets a new limit. */
  void begin(long newOperationsMax) {
    operations = 0;
    operationsMax = newOperationsMax;
  }

  /**
   * Turns the counting of SQLite operations on or off. Callers turn it off while they clean up
   * after a command, so that the command's operation limit cannot interrupt the cleanup.
   */
  void setCounting(boolean newCounting) {
    counting = newCounting;
  }

  /**
   * Pauses or resumes this progress handler. While paused, it neither counts operations nor
   * interrupts statements. Statements such as BEGIN need this: SQLite also calls the handler when a
   * statement ends, so an interrupt could report a failure for a statement that has taken effect.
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

  /** Whether this handler has interrupted SQLite since {@link #forgetInterrupt}. */
  boolean hasInterrupted() {
    return interrupted;
  }

  void forgetInterrupt() {
    interrupted = false;
  }

  /** Whether a stop was requested, or the time is over. False while paused. */
  boolean mustStop() {
    return !paused && (stopRequested || (timeIsOver != null && timeIsOver.getAsBoolean()));
  }

  @Override
  protected int progress() {
    if (paused) {
      return 0;
    }
    if (counting) {
      operations += OPERATIONS_PER_CHECK;
    }
    boolean stops = (counting && isOver()) || mustStop();
    interrupted |= stops;
    return stops ? 1 : 0;
  }
}
