package dev.lockstep.sql.runtime.connection;

/**
 * The memory that the readers of a node share for their page caches, beyond the 4 MiB that each
 * has. Every open reader is due an equal part. Thread-safe.
 */
public final class CacheBudget {
  /** SQLite also sorts this much at once, and cannot be interrupted meanwhile. */
  private static final int READER_KIB_MAX = 128 << 10;

  private final long kibMax;
  private long grantedKib;
  private int readers;
  private volatile int dueKib;

  public CacheBudget(long bytes) {
    this.kibMax = Math.max(0, bytes >> 10);
  }

  /** Returns a budget that gives nothing. */
  public static CacheBudget none() {
    return new CacheBudget(0);
  }

  synchronized void join() {
    readers++;
    divide();
  }

  synchronized void leave(int heldKib) {
    grantedKib -= heldKib;
    readers--;
    divide();
  }

  /** A sole reader gets half, so that others find something while it runs a long query. */
  private void divide() {
    dueKib = (int) Math.min(READER_KIB_MAX, kibMax / Math.max(2, readers));
  }

  int dueKib() {
    return dueKib;
  }

  /**
   * Takes back what a reader holds, and returns its new part: less than is due if others hold it.
   */
  synchronized int exchange(int heldKib) {
    grantedKib -= heldKib;
    int part = (int) Math.min(dueKib, kibMax - grantedKib);
    grantedKib += part;
    return part;
  }
}
