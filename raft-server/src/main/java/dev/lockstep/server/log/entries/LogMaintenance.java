package dev.lockstep.server.log.entries;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The thread that does a log's background work. */
public final class LogMaintenance implements AutoCloseable {
  private static final long TICK_MILLIS = 100;

  /**
   * The maintenance loop verifies the checksums of one old log segment once in this many
   * iterations. That limits its disk reads to 16 MiB/s.
   */
  private static final int TICKS_PER_SEGMENT = 5;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /**
   * Starts the maintenance thread.
   *
   * @param whenFailed called once if the log is damaged or cannot be written; the thread then exits
   */
  public LogMaintenance(EntryLog log, String name, Consumer<Exception> whenFailed) {
    thread = DaemonThreads.create("lockstep-segments-" + name, () -> run(log, whenFailed));
    thread.start();
  }

  private void run(EntryLog log, Consumer<Exception> whenFailed) {
    for (long tick = 1; closed.getCount() > 0; tick++) {
      try {
        if (Uninterruptibles.awaitUninterruptibly(closed, TICK_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
        log.maintain(System.nanoTime());
        if (tick % TICKS_PER_SEGMENT == 0) {
          log.verifyNext();
        }
      } catch (OutOfMemoryError e) {
        // Keep the thread alive and retry in the next iteration, when memory may be available
        // again.
      } catch (IOException | RuntimeException e) {
        whenFailed.accept(e);
        return;
      }
    }
  }

  /**
   * Stops the thread and waits for it to exit. The thread is not interrupted, because an interrupt
   * during an fsync would close the file.
   */
  @Override
  public void close() {
    closed.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
