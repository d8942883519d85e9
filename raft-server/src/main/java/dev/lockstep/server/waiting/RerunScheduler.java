package dev.lockstep.server.waiting;

import dev.lockstep.server.request.Workers;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reruns queries with a WAIT clause on the worker pool after a write has woken them. At most one
 * rerun is in the pool's queue at a time, so a write that wakes thousands of queries does not crowd
 * out other requests. Thread-safe.
 */
final class RerunScheduler {
  /**
   * Limits the CPU time for rerunning queries with a WAIT clause to 1/n of one processor, where n
   * is this value. Only reruns that leave the query still waiting count towards the limit.
   */
  private static final int PROCESSOR_PARTS = 4;

  private static final long FULL_QUEUE_RETRY_MILLIS = 10;

  private final Workers workers;
  private final ScheduledExecutorService timer;

  /**
   * The queries that are ready to run again. A worker thread has already been requested for the
   * head of the queue. Guarded by {@code this}.
   */
  private final Queue<Runnable> due = new ArrayDeque<>();

  RerunScheduler(Workers workers, ScheduledExecutorService timer) {
    this.workers = workers;
    this.timer = timer;
  }

  /**
   * Returns how long a query with a WAIT clause must pause before it runs again. The pause is
   * proportional to the query's cost, so that all queries get an equal share of CPU time and an
   * expensive query does not delay a cheap query.
   *
   * @param costNanos the CPU time of the query's last rerun
   * @param woken the number of queries that wait for a rerun, including this query
   */
  static long backoffNanos(long costNanos, int woken) {
    return costNanos * ((long) PROCESSOR_PARTS * woken - 1);
  }

  /**
   * Schedules another run of a query with a WAIT clause, without blocking. Returns the timer task,
   * or null if there is no delay.
   */
  Future<?> schedule(Runnable rerun, long delayNanos) {
    if (delayNanos > 0) {
      return timer.schedule(() -> enqueue(rerun), delayNanos, TimeUnit.NANOSECONDS);
    }
    enqueue(rerun);
    return null;
  }

  private void enqueue(Runnable rerun) {
    synchronized (this) {
      due.add(rerun);
      if (due.size() > 1) {
        return;
      }
    }
    requestWorker();
  }

  private void requestWorker() {
    if (!workers.execute(this::runNext) && !timer.isShutdown()) {
      var unused =
          timer.schedule(this::requestWorker, FULL_QUEUE_RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void runNext() {
    Runnable rerun;
    boolean more;
    synchronized (this) {
      rerun = due.remove();
      more = !due.isEmpty();
    }
    if (more) {
      requestWorker();
    }
    rerun.run();
  }
}
