package dev.lockstep.server.disk;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** A blocking rate limiter for bytes. Thread-safe; all callers share the rate. */
public final class TransferThrottle {
  /** How often a waiting thread checks for {@link #end}. */
  private static final long NAP_NANOS = 50_000_000;

  private static final double NANOS_PER_SECOND = 1e9;

  private final long bytesPerSecond;

  /**
   * The earliest {@link System#nanoTime} at which more bytes can be transferred without exceeding
   * the rate limit.
   */
  private long free = System.nanoTime();

  /** The throttle that keeps the schedule. */
  private volatile TransferThrottle scheduler = this;

  private volatile boolean ended;
  private volatile boolean lifted;

  public TransferThrottle(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /**
   * Blocks as needed to keep the transfer within the rate limit. A call waits only for the bytes of
   * earlier calls; its own bytes delay the next call. This keeps sender and receiver from both
   * waiting for the same bytes. Preserves the interrupt status.
   *
   * @throws IOException if {@link #end} has been called
   */
  public void pass(long bytes) throws IOException {
    long until = lifted ? System.nanoTime() : scheduler.reserve(bytes);
    boolean interrupted = false;
    while (!ended) {
      long left = until - System.nanoTime();
      if (left <= 0) {
        break;
      }
      LockSupport.parkNanos(this, Math.min(left, NAP_NANOS));
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (ended) {
      throw new IOException("the node stops");
    }
  }

  private synchronized long reserve(long bytes) {
    long nanos = (long) (bytes * NANOS_PER_SECOND / bytesPerSecond);
    long begin = Math.max(free, System.nanoTime());
    free = begin + nanos;
    return begin;
  }

  /** Counts this throttle's bytes against the rate of another one, which several may share. */
  public void shareRate(TransferThrottle common) {
    scheduler = common;
  }

  /** Allows transfers again after {@link #end}. Called when the log is reopened. */
  public void begin() {
    ended = false;
  }

  /** Makes all waiting and future calls of {@link #pass} fail. */
  public void end() {
    ended = true;
  }

  /** Sets whether bytes pass at full speed. */
  public void lift(boolean now) {
    lifted = now;
  }
}
