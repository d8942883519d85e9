package dev.lockstep.server.log;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that survives exceptions. A scheduled executor silently cancels a task that
 * throws once, for example on running out of memory. That would disable request timeouts, idle
 * transaction checks or the detection of stalled replication.
 */
public final class RepeatedTask implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedTask.class);

  private final String name;
  private final Runnable task;

  private RepeatedTask(String name, Runnable task) {
    this.name = name;
    this.task = task;
  }

  /**
   * Schedules the task with a fixed delay between runs.
   *
   * @param name describes the task in log messages
   * @return a future for cancelling the task
   */
  public static ScheduledFuture<?> schedule(
      ScheduledExecutorService timer, long millis, String name, Runnable task) {
    return timer.scheduleWithFixedDelay(
        new RepeatedTask(name, task), millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void run() {
    try {
      task.run();
    } catch (RuntimeException | OutOfMemoryError e) {
      logFailure(e);
    }
  }

  private void logFailure(Throwable failure) {
    try {
      LOG.error("{} failed and will be retried", name, failure);
    } catch (OutOfMemoryError e) {
      // There is not even enough memory to log the failure.
    }
  }
}
