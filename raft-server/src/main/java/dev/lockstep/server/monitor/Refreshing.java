package dev.lockstep.server.monitor;

import dev.lockstep.server.thread.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that takes other nodes to compute, for callers that cannot wait for a dead one. It is
 * computed on demand, by one thread at a time. Thread-safe.
 */
final class Refreshing<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Refreshing.class);

  private final Supplier<T> source;
  private final T unknown;
  private final long pauseNanos;
  private volatile T latest;
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private long nextNanos = System.nanoTime();

  /**
   * Creates the value without computing it.
   *
   * @param unknown the value before the first result, and after a failure
   * @param pauseMillis the least time between the starts of two computations
   */
  Refreshing(Supplier<T> source, T unknown, long pauseMillis) {
    this.source = source;
    this.unknown = unknown;
    this.latest = unknown;
    this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis);
  }

  /** Returns a new value if there is one within the time, and otherwise the previous one. */
  T get(long waitMillis) {
    refresh().copy().completeOnTimeout(null, waitMillis, TimeUnit.MILLISECONDS).join();
    return latest;
  }

  private synchronized CompletableFuture<Void> refresh() {
    if (running.isDone() && System.nanoTime() - nextNanos >= 0) {
      nextNanos = System.nanoTime() + pauseNanos;
      running =
          CompletableFuture.supplyAsync(
                  source, task -> DaemonThreads.create("lockstep-health", task).start())
              .handle((value, failure) -> {
                if (failure != null) {
                  LOG.debug("the cluster's health is not known", failure);
                }
                latest = failure == null ? value : unknown;
                return null;
              });
    }
    return running;
  }
}
