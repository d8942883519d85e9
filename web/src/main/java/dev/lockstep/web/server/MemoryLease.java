package dev.lockstep.web.server;

import dev.lockstep.server.request.MemoryBudget;

/**
 * The share of the web server's memory budget reserved by one request or client session. The first
 * 16 KiB are free, so that a small request such as COMMIT succeeds even when large requests have
 * exhausted the budget. Thread-safe.
 */
public final class MemoryLease implements AutoCloseable {
  /** The granularity of reservations, which avoids a call to the shared budget for every value. */
  private static final int STEP_BYTES = MemoryBudget.SMALL_BYTES;

  private final MemoryBudget budget;
  private final long bytesMax;
  private long usedBytes;

  MemoryLease(MemoryBudget budget, long bytesMax) {
    this.budget = budget;
    this.bytesMax = bytesMax;
  }

  /** Returns a new, empty lease on the same memory budget. The caller must close the lease. */
  public MemoryLease newLease() {
    return new MemoryLease(budget, bytesMax);
  }

  /**
   * Reserves additional memory.
   *
   * @throws HttpException 413 if the lease would exceed the whole budget, or 503 if other requests
   *     currently hold the memory
   */
  public synchronized void take(long bytes) throws HttpException {
    checkPossible(usedBytes + bytes);
    long from = counted(usedBytes);
    long to = counted(usedBytes + bytes);
    if (to > from && !budget.tryGrow(from, to)) {
      throw HttpException.unavailable("other requests hold the memory of the web port");
    }
    usedBytes += bytes;
  }

  void checkPossible(long bytes) throws HttpException {
    if (bytes > bytesMax) {
      throw HttpException.tooLarge(
          "the request needs more than the "
              + (bytesMax >> 20)
              + " MiB of memory that the web port has, an eighth of the heap");
    }
  }

  public synchronized void release(long bytes) {
    long freed = counted(usedBytes) - counted(usedBytes - bytes);
    usedBytes -= bytes;
    if (freed > 0) {
      budget.release(freed);
    }
  }

  private static long counted(long bytes) {
    return bytes - bytes % STEP_BYTES;
  }

  @Override
  public synchronized void close() {
    release(usedBytes);
  }
}
