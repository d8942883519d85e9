package dev.lockstep.server.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * A fair, asynchronous semaphore that limits how many queries may handle large text or blob values
 * at once. A permit allows values up to a fixed size. Thread-safe.
 */
final class Permits {
  private final int valueBytesMax;
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private long count;
  private int taken;

  private record Waiter(CompletableFuture<Boolean> admitted, long sinceNanos) {}

  Permits(int valueBytesMax) {
    this.valueBytesMax = valueBytesMax;
  }

  int valueBytesMax() {
    return valueBytesMax;
  }

  /**
   * Requests a permit.
   *
   * @return a cancellable future that yields true when a permit is granted, or false on timeout.
   *     The caller must release a granted permit with {@link #giveBack}
   */
  synchronized CompletableFuture<Boolean> take(long nanoTime) {
    Waiter waiter = new Waiter(new CompletableFuture<>(), nanoTime);
    waiters.add(waiter);
    admit();
    return waiter.admitted();
  }

  synchronized void giveBack() {
    taken--;
    admit();
  }

  /** Sets the number of permits. Permits that are already granted are not revoked. */
  synchronized void setCount(long newCount) {
    count = newCount;
    admit();
  }

  private void admit() {
    while (taken < count && !waiters.isEmpty()) {
      if (waiters.poll().admitted().complete(true)) {
        taken++;
      }
    }
  }

  /** Times out the waiters that started waiting at or before the given time. */
  synchronized void refuseSince(long nanoTime) {
    while (!waiters.isEmpty() && nanoTime - waiters.peek().sinceNanos() >= 0) {
      waiters.poll().admitted().complete(false);
    }
  }

  synchronized boolean hasWaiters() {
    return !waiters.isEmpty();
  }
}
