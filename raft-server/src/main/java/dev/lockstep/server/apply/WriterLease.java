package dev.lockstep.server.apply;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reserves the write connection between the requests of a long transaction, so that other writes do
 * not force the transaction to replay its statements. The lease lasts at most as long as the last
 * replay took. The aim is to spend at most half of the time on replays, however often others write.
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

  /** Ends the lease early. Idempotent; never blocks. */
  public void end() {
    ended.countDown();
  }
}
