package dev.lockstep.server.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * The places for queries that may be about to take much memory, and who waits for one. Those that
 * are known to be greedy get half of the places at most, and get them last: a new query of an
 * operator does not wait behind them. Safe for use by several threads.
 */
final class Newcomers {
  private final Deque<Waiter> unknown = new ArrayDeque<>();
  private final Deque<Waiter> greedy = new ArrayDeque<>();
  private long places;
  private boolean greedyOneByOne;
  private int taken;

  private record Waiter(CompletableFuture<Boolean> admitted, long sinceNanos) {}

  Newcomers(long places) {
    this.places = places;
  }

  /**
   * @return true when the caller has a place, which it must {@link #leave}; false if it has waited
   *     too long. May be cancelled
   */
  synchronized CompletableFuture<Boolean> enter(boolean isGreedy, long nanoTime) {
    Waiter waiter = new Waiter(new CompletableFuture<>(), nanoTime);
    (isGreedy ? greedy : unknown).add(waiter);
    admit();
    return waiter.admitted();
  }

  synchronized void leave() {
    taken--;
    admit();
  }

  /**
   * Who has a place keeps it.
   *
   * @param oneByOne whether a greedy query gets a place only if no other place is taken
   */
  synchronized void setPlaces(long count, boolean oneByOne) {
    places = count;
    greedyOneByOne = oneByOne;
    admit();
  }

  private void admit() {
    admit(unknown, places);
    admit(greedy, greedyOneByOne ? Math.min(1, places / 2) : places / 2);
  }

  private void admit(Deque<Waiter> waiters, long takenMax) {
    while (taken < takenMax && !waiters.isEmpty()) {
      if (waiters.poll().admitted().complete(true)) {
        taken++;
      }
    }
  }

  /** Refuses those who have waited since then, or longer. */
  synchronized void refuseSince(long nanoTime) {
    refuseSince(unknown, nanoTime);
    refuseSince(greedy, nanoTime);
  }

  private static void refuseSince(Deque<Waiter> waiters, long nanoTime) {
    while (!waiters.isEmpty() && nanoTime - waiters.peek().sinceNanos() >= 0) {
      waiters.poll().admitted().complete(false);
    }
  }

  synchronized boolean hasWaiters() {
    return !unknown.isEmpty() || !greedy.isEmpty();
  }
}
