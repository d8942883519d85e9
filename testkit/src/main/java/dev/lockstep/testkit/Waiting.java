package dev.lockstep.testkit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Polls for a condition with a timeout. */
final class Waiting {
  private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The longest polling interval. The interval grows during a wait, because frequent polling puts
   * load on the nodes.
   */
  private static final long POLL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  private Waiting() {}

  /**
   * Polls {@code probe} until it returns a value.
   *
   * @throws IllegalStateException on timeout
   */
  static <T> T until(String what, Duration timeout, Supplier<Optional<T>> probe) {
    long begun = System.nanoTime();
    while (true) {
      Optional<T> found = probe.get();
      if (found.isPresent()) {
        return found.get();
      }
      long waited = System.nanoTime() - begun;
      if (waited > timeout.toNanos() || Thread.currentThread().isInterrupted()) {
        throw new IllegalStateException("no " + what + " within " + timeout);
      }
      LockSupport.parkNanos(Math.min(Math.max(POLL_NANOS_MIN, waited / 10), POLL_NANOS_MAX));
    }
  }
}
