package dev.lockstep.server.request;

import dev.lockstep.server.share.Share;

/**
 * Limits the memory that large requests or responses occupy, summed over all connections, so that
 * the node does not run out of memory. Small messages are not counted, because a separate limit on
 * their number already bounds their memory. Thread-safe.
 */
public final class MemoryBudget {
  /** Requests and answers up to this many bytes are not counted. */
  public static final int SMALL_BYTES = 16 << 10;

  private final long bytesMax;
  private final Share held;

  public MemoryBudget(long bytesMax) {
    this(bytesMax, Share.whole());
  }

  /** Creates one database's part of the node's budget of {@code bytesMax}. */
  public MemoryBudget(long bytesMax, Share share) {
    this.held = share;
    this.bytesMax = bytesMax;
  }

  /**
   * Tries to increase the memory reserved by the caller, and returns false if that would exceed the
   * budget. Always succeeds if nobody else has reserved memory, because a request larger than the
   * whole budget could otherwise never run.
   *
   * @param from the size of the caller's current reservation in bytes
   * @param to the requested size of the reservation in bytes
   */
  public boolean tryGrow(long from, long to) {
    long before = held.add(to - from) - (to - from);
    if (to <= from || before == from || before + to - from <= held.limit(bytesMax)) {
      return true;
    }
    held.add(from - to);
    return false;
  }

  /**
   * Reserves memory even if that exceeds the budget. To limit the excess, callers check {@link
   * #isFull} before they start new work.
   */
  public void take(long bytes) {
    held.add(bytes);
  }

  public boolean isFull() {
    return held.used() >= held.limit(bytesMax);
  }

  /**
   * Whether less than a quarter of the budget is in use, so that memory can be spared for optional
   * work such as prefetching rows.
   */
  public boolean hasPlenty() {
    return held.used() < held.limit(bytesMax) / 4;
  }

  public void release(long bytes) {
    if (held.add(-bytes) < 0) {
      throw new IllegalStateException("more bytes given back than taken: " + held.used());
    }
  }

  public long held() {
    return held.used();
  }
}
