package dev.lockstep.web.server;

import dev.lockstep.server.request.MemoryBudget;

/**
 * The share of the port's memory that one request or stream holds. The first 16 KiB are not
 * counted, so large requests cannot keep a COMMIT out. Safe for use by several threads.
 */
public final class MemoryLease implements AutoCloseable {
  /** The budget is asked in steps of this size, and not for each value. */
  private static final int STEP_BYTES = MemoryBudget.SMALL_BYTES;

  private final MemoryBudget budget;
  private final long bytesMax;
  private long usedBytes;

  MemoryLease(MemoryBudget budget, long bytesMax) {
    this.budget = budget;
    this.bytesMax = bytesMax;
  }

  /** An empty lease on the same memory, which the caller must close. */
  public MemoryLease newLease() {
    return new MemoryLease(budget, bytesMax);
  }

  /**
   * Takes more memory.
   *
   * @throws HttpException 413 if the port never has so much, 503 if others hold it now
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
