package dev.lockstep.benchmarks;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The phase of a run (warm-up, measurement or end), shared by its threads. Thread-safe. */
final class LoadPhase {
  /** A measurement with fewer operations says nothing, so it is prolonged. */
  static final int OPERATIONS_MIN = 10;

  private final CountDownLatch missing = new CountDownLatch(OPERATIONS_MIN);
  private volatile boolean measuring;
  private volatile boolean ended;

  void measure() {
    measuring = true;
  }

  void countOperation() {
    missing.countDown();
  }

  /** Waits briefly, and returns whether enough operations have been measured. */
  boolean awaitEnoughOperations() throws InterruptedException {
    return missing.await(100, TimeUnit.MILLISECONDS);
  }

  void end() {
    ended = true;
  }

  boolean isMeasuring() {
    return measuring && !ended;
  }

  boolean hasEnded() {
    return ended;
  }
}
