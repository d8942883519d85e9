package dev.lockstep.server.lock;

import dev.lockstep.server.thread.DaemonThreads;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The production {@link Alarm}. Its timer thread starts on demand, and exits when no lock request
 * has waited for a while.
 */
public final class AlarmThread implements Alarm {
  private static final Logger LOG = LoggerFactory.getLogger(AlarmThread.class);
  private static final long THREAD_IDLE_SECONDS = 30;

  private final ScheduledThreadPoolExecutor timer;

  public AlarmThread(String database) {
    timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-locks-" + database));
    timer.setKeepAliveTime(THREAD_IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public void after(long nanos, Runnable task) {
    try {
      timer.schedule(() -> run(task), nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node stops: nobody waits for a lock any more", e);
    }
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("the waits for locks could not be looked after", e);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
