package dev.lockstep.server.request;

import dev.lockstep.server.thread.DaemonThreads;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The timer, worker threads and memory budget with which a node serves database requests. The node
 * owns them.
 *
 * @param results the memory budget for large answers that clients have not read yet
 */
public record NodePools(ScheduledThreadPoolExecutor timer, Workers workers, MemoryBudget results) {
  /**
   * The limit on workers for short tasks: half of the processors, leaving half for the event loops.
   */
  private static final int QUICK_WORKERS_MAX =
      Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private static final long WORKERS_STOP_MILLIS = 5_000;
  private static final long TIMER_STOP_MILLIS = 2_000;

  public static NodePools open(ServiceLimits limits) {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-timer"));
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return new NodePools(
        timer,
        new Workers(QUICK_WORKERS_MAX, limits.workersMax(), limits.workQueueMax(), timer),
        new MemoryBudget(limits.resultBytesMax()));
  }

  /** Stops the workers, after a bounded wait for the requests that are running. */
  public void stopWorkers() {
    workers.close(WORKERS_STOP_MILLIS);
  }

  /** Stops the timer, after a bounded wait for the task that is running. */
  public void stopTimer() throws InterruptedException {
    timer.shutdown();
    if (!timer.awaitTermination(TIMER_STOP_MILLIS, TimeUnit.MILLISECONDS)) {
      timer.shutdownNow();
    }
  }
}
