package dev.lockstep.server.net;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects a client that stalls in the middle of a large request or answer, for example because its
 * process is suspended. Such a message holds memory that other clients need. Confined to an event
 * loop.
 */
final class StalledClientDetector {
  /**
   * A special value of {@code progress}. It means that the client is no longer sending or receiving
   * a large message, so the detector can stop checking.
   */
  static final long DONE = Long.MIN_VALUE;

  /** The interval between progress checks. A stall is detected after one to two intervals. */
  static final long STILL_MILLIS = 30_000;

  private final EventExecutor executor;
  private final LongSupplier progress;
  private final Runnable stopped;
  private Future<?> next;
  private long before;

  /**
   * Creates an inactive detector.
   *
   * @param progress supplies a number that changes whenever the client makes progress, or {@link
   *     #DONE}
   * @param stopped called if that number did not change between two checks
   */
  StalledClientDetector(EventExecutor executor, LongSupplier progress, Runnable stopped) {
    this.executor = executor;
    this.progress = progress;
    this.stopped = stopped;
  }

  /**
   * Starts checking periodically that the client makes progress. The checks end when the client
   * stalls, or when {@code progress} returns {@link #DONE} because the transfer is complete.
   */
  void begin() {
    if (next == null) {
      goOn(DONE);
    }
  }

  private void goOn(long now) {
    before = now;
    next = executor.schedule(this::check, STILL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    next = null;
    long now = progress.getAsLong();
    if (now == DONE) {
      return;
    }
    if (now == before) {
      stopped.run();
    } else {
      goOn(now);
    }
  }

  void end() {
    if (next != null) {
      next.cancel(false);
    }
  }
}
