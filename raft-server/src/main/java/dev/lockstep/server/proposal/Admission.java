package dev.lockstep.server.proposal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number and total size of writes that await consensus. A write stops counting when it
 * is answered. Thread-safe.
 */
public final class Admission {
  private final int countMax;
  private final long bytesMax;
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  public Admission(int countMax, long bytesMax) {
    this.countMax = countMax;
    this.bytesMax = bytesMax;
  }

  /**
   * Counts a write as pending, or returns false if that would exceed a limit. A write may exceed
   * the byte limit if no other write is pending; otherwise a very large write could never run.
   */
  boolean tryAcquire(long writeBytes) {
    if (count.incrementAndGet() <= countMax) {
      if (bytes.addAndGet(writeBytes) <= bytesMax || count.get() == 1) {
        return true;
      }
      bytes.addAndGet(-writeBytes);
    }
    count.decrementAndGet();
    return false;
  }

  void release(long writeBytes) {
    bytes.addAndGet(-writeBytes);
    int left = count.decrementAndGet();
    if (left < 0) {
      throw new IllegalStateException("more writes answered than admitted: " + left);
    }
  }

  public int count() {
    return count.get();
  }

  public long bytes() {
    return bytes.get();
  }
}
