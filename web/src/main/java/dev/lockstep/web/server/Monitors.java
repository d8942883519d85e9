package dev.lockstep.web.server;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Timed waiting on a monitor. */
public final class Monitors {
  private Monitors() {}

  /**
   * Waits until a condition is true. The caller must hold the monitor.
   *
   * @return false if the wait timed out
   */
  public static boolean await(Object monitor, BooleanSupplier condition, Duration timeout)
      throws HttpException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (!condition.getAsBoolean()) {
        long leftNanos = deadline - System.nanoTime();
        if (leftNanos <= 0) {
          return false;
        }
        TimeUnit.NANOSECONDS.timedWait(monitor, leftNanos);
      }
      return true;
    } catch (InterruptedException e) {
      throw HttpException.interrupted();
    }
  }
}
