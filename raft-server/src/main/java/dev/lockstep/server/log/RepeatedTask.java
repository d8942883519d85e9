package dev.lockstep.server.log;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a timer does again and again. Java's timers forget a task for good that throws once, for
 * want of memory for example, and say nothing: from then on nobody would look after requests that
 * are late, transactions that are idle, or members that are sent nothing.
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
   * Runs the task so long after the end of each run before.
   *
   * @param name what it does, for the log
   * @return ends it when it is cancelled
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
      tell(e);
    }
  }

  private void tell(Throwable failure) {
    try {
      LOG.error("{} failed, and is tried again", name, failure);
    } catch (OutOfMemoryError e) {
      // There is no memory even for that.
    }
  }
}
