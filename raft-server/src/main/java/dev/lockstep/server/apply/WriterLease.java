package dev.lockstep.server.apply;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Briefly reserves the shared SQLite write connection for a long transaction between its requests.
 * If another write used the connection, the transaction's uncommitted changes would be rolled back,
 * and it would have to replay its statements. The reservation lasts at most as long as the last
 * replay took. The aim is that replays take at most half of the time, however often others write.
 * Thread-safe.
 */
public final class WriterLease {
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  private final long untilNanos;
  private final CountDownLatch ended = new CountDownLatch(1);

  public WriterLease(long nanos) {
    this.untilNanos = System.nanoTime() + Math.min(nanos, NANOS_MAX);
  }

  boolean isInForce() {
    return ended.getCount() > 0 && untilNanos - System.nanoTime() > 0;
  }

  /** Waits until the lease ends or the thread is interrupted. Preserves the interrupt status. */
  void await() {
    try {
      var unused = ended.await(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Gives up the reservation of the write connection before it expires, and wakes the threads that
   * wait for it. Idempotent; never blocks.
   */
  public void end() {
    ended.countDown();
  }
}
