package dev.lockstep.server.request;

import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.thread.DaemonThreads;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The timer, the workers and the memory with which one database serves requests. No queue is shared
 * with another database, and closing the database ends all its tasks.
 *
 * @param shares the database's part of the node's limits
 * @param queries the node's guard, because memory can be measured only for the whole process
 */
public record DatabasePools(
    ScheduledThreadPoolExecutor timer,
    Workers workers,
    NodeShares.Account shares,
    QueryMemoryGuard queries) {
  /**
   * The limit on workers for short tasks: half of the processors, leaving half for the event loops.
   */
  private static final int QUICK_WORKERS_MAX =
      Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private static final long WORKERS_STOP_MILLIS = 5_000;
  private static final long TIMER_STOP_MILLIS = 2_000;

  public static DatabasePools open(
      ServiceLimits limits, NodeShares.Account shares, QueryMemoryGuard queries) {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-timer"));
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return new DatabasePools(
        timer,
        new Workers(
            QUICK_WORKERS_MAX,
            limits.workersMax(),
            limits.workQueueMax(),
            timer,
            shares.of(Resource.WORKERS)),
        shares,
        queries);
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
