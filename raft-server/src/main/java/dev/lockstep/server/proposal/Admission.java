package dev.lockstep.server.proposal;

import dev.lockstep.server.share.Share;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number and total size of writes that await consensus. A write stops counting when it
 * is answered. Thread-safe.
 */
public final class Admission {
  private final int countMax;
  private final long bytesMax;
  private final AtomicInteger count = new AtomicInteger();
  private final Share bytes;

  public Admission(int countMax, long bytesMax, Share bytes) {
    this.bytes = bytes;
    this.countMax = countMax;
    this.bytesMax = bytesMax;
  }

  /**
   * Counts a write as pending, or returns false if that would exceed a limit. A write may exceed
   * the byte limit if no other write is pending; otherwise a very large write could never run.
   */
  boolean tryAcquire(long writeBytes) {
    if (count.incrementAndGet() <= countMax) {
      if (bytes.add(writeBytes) <= bytes.limit(bytesMax) || count.get() == 1) {
        return true;
      }
      bytes.add(-writeBytes);
    }
    count.decrementAndGet();
    return false;
  }

  void release(long writeBytes) {
    bytes.add(-writeBytes);
    int left = count.decrementAndGet();
    if (left < 0) {
      throw new IllegalStateException("more writes answered than admitted: " + left);
    }
  }

  public int count() {
    return count.get();
  }

  public long bytes() {
    return bytes.used();
  }
}
