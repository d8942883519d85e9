package dev.lockstep.server.request;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total memory of large requests or answers across all connections, so that they cannot
 * crash the node. Small messages are not counted, because their number is limited elsewhere.
 * Thread-safe.
 */
public final class MemoryBudget {
  /** Requests and answers up to this many bytes are not counted. */
  public static final int SMALL_BYTES = 16 << 10;

  private final long bytesMax;
  private final AtomicLong held = new AtomicLong();

  public MemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Grows a reservation if the budget allows. A sole holder may exceed the budget, so that no
   * request is refused forever.
   *
   * @param from the size of the caller's current reservation in bytes
   * @param to the requested size of the reservation in bytes
   */
  public boolean tryGrow(long from, long to) {
    long before = held.getAndAdd(to - from);
    if (to <= from || before == from || before + to - from <= bytesMax) {
      return true;
    }
    held.addAndGet(from - to);
    return false;
  }

  /** Reserves memory unconditionally. Callers check {@link #isFull} before starting new work. */
  public void take(long bytes) {
    held.addAndGet(bytes);
  }

  public boolean isFull() {
    return held.get() >= bytesMax;
  }

  /** Whether enough is free for speculative work such as read-ahead. */
  public boolean hasPlenty() {
    return held.get() < bytesMax / 4;
  }

  public void release(long bytes) {
    if (held.addAndGet(-bytes) < 0) {
      throw new IllegalStateException("more bytes given back than taken: " + held.get());
    }
  }

  public long held() {
    return held.get();
  }
}
