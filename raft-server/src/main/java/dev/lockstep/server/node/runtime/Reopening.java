package dev.lockstep.server.node.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.thread.OnDemandThread;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Closes and opens a copy that an I/O error has stopped, with exponential backoff. The opening
 * recovers from the files as a restart does. Thread-safe.
 */
final class Reopening implements AutoCloseable {
  private static final long POLL_MILLIS = 500;

  /** Longer than the interval of the disk's probe, which thus has a say. */
  static final long PAUSE_MILLIS_MIN = 3_000;

  static final long PAUSE_MILLIS_MAX = 60_000;

  /** The backoff begins anew if a copy has stayed open for this long. */
  static final long STABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** What is reopened. */
  interface Copy {
    /** Whether the copy is open, and has stopped for a reason that may pass. Must not block. */
    boolean hasPassingFault();

    /**
     * Whether an attempt should wait for the disk. The stopped copy stays open meanwhile, and can
     * thus report its status.
     */
    boolean awaitsDisk();

    /** Returns false if another attempt is needed. */
    boolean tryReopen();
  }

  private final Copy copy;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final OnDemandThread thread;
  private Future<?> polling;

  // Confined to the thread.
  private long pauseMillis = PAUSE_MILLIS_MIN;
  private long openedNanos = System.nanoTime();

  Reopening(String database, Copy copy) {
    this.copy = copy;
    this.thread = new OnDemandThread("lockstep-reopen-" + database, this::run);
  }

  /** Begins to look for faults, unless that has been done. */
  synchronized void start(ScheduledExecutorService timer) {
    if (polling == null && closed.getCount() > 0) {
      polling = RepeatedTask.schedule(timer, POLL_MILLIS, "the check for faults", this::poll);
    }
  }

  private void poll() {
    if (copy.hasPassingFault()) {
      thread.wake();
    }
  }

  private void run() {
    if (!copy.hasPassingFault()) {
      return;
    }
    if (System.nanoTime() - openedNanos > STABLE_NANOS) {
      pauseMillis = PAUSE_MILLIS_MIN;
    }
    while (awaitAttempt() && !copy.tryReopen()) {
      // The copy has logged why it does not open.
    }
    openedNanos = System.nanoTime();
  }

  /** Returns false if this object has been closed. */
  private boolean awaitAttempt() {
    boolean ends = pause(pauseMillis);
    pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
    while (!ends && copy.awaitsDisk()) {
      ends = pause(POLL_MILLIS);
    }
    return !ends;
  }

  private boolean pause(long millis) {
    return Uninterruptibles.awaitUninterruptibly(closed, millis, TimeUnit.MILLISECONDS);
  }

  /** Waits for an attempt that is under way. Idempotent. */
  @Override
  public void close() {
    synchronized (this) {
      closed.countDown();
      if (polling != null) {
        polling.cancel(false);
      }
    }
    thread.close();
  }
}
