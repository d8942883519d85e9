package dev.lockstep.server.transaction.state;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures a transaction's work on the writer. SQLite cannot tell how much of a statement is left,
 * so only the commit has a percentage, which compares its time with that of the last run.
 * Thread-safe.
 */
public final class RunProgress {
  private final LongSupplier nanoTime;
  private int runs;
  private long workNanos;
  private boolean working;
  private boolean committing;

  /** When the current work or the commit began. */
  private long sinceNanos;

  public RunProgress(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records that the work so far is undone, and that the steps run from the beginning. */
  public synchronized void restart() {
    runs++;
    workNanos = 0;
  }

  public synchronized void beginWork() {
    working = true;
    sinceNanos = nanoTime.getAsLong();
  }

  public synchronized void endWork() {
    workNanos = workNanos();
    working = false;
  }

  public synchronized void beginCommit() {
    committing = true;
    sinceNanos = nanoTime.getAsLong();
  }

  /** Returns the time of the current run, which estimates the cost of a replay. */
  public synchronized long workNanos() {
    return workNanos + (working ? nanoTime.getAsLong() - sinceNanos : 0);
  }

  public synchronized TransactionView.Progress view() {
    long percent = 100 * (nanoTime.getAsLong() - sinceNanos) / Math.max(1, workNanos);
    return new TransactionView.Progress(
        runs,
        TimeUnit.NANOSECONDS.toMillis(workNanos()),
        committing ? Long.valueOf(Math.min(99, percent)) : null);
  }
}
