package dev.lockstep.server.request;

/**
 * What other transactions have cost one request, for the statistics of statements. Thread-safe,
 * because another thread may answer a request while it waits.
 */
public final class Contention {
  private int lockWaits;
  private long endedWaitsNanos;
  private boolean waits;
  private long sinceNanos;
  private String conflictingSql;

  public synchronized void beginLockWait() {
    lockWaits++;
    waits = true;
    sinceNanos = System.nanoTime();
  }

  public synchronized void endLockWait() {
    endedWaitsNanos = lockWaitNanos();
    waits = false;
  }

  public synchronized int lockWaits() {
    return lockWaits;
  }

  public synchronized long lockWaitNanos() {
    return endedWaitsNanos + (waits ? System.nanoTime() - sinceNanos : 0);
  }

  /** Names the statement whose conflict has failed the request. It may be an earlier one. */
  public synchronized void noteConflict(String sql) {
    conflictingSql = sql;
  }

  /** Returns the text from {@link #noteConflict}, or null. */
  public synchronized String conflictingSql() {
    return conflictingSql;
  }
}
