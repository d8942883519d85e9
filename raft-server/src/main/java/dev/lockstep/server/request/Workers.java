package dev.lockstep.server.request;

import dev.lockstep.server.crash.Run;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.share.Share;
import dev.lockstep.server.thread.StackSizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The thread pool for requests, with a bounded queue. Short tasks share a few threads, because
 * waking a thread costs as much as running such a task. When a worker is slow or waits in {@link
 * Blocking}, an additional worker starts; otherwise all workers could end up waiting for a task
 * that is still queued. Thread-safe.
 */
public final class Workers {
  private static final long THREAD_IDLE_SECONDS = 30;

  /** The run time after which a task counts as slow, so that queued tasks get another thread. */
  private static final long QUICK_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

  /** How often to check for slow workers while tasks are queued. */
  private static final long POLL_MILLIS = 2;

  private static final int BACKLOG_MIN = 3;

  /** With fewer threads, one long query would stall its whole database. */
  private static final int SHARE_MIN = 2;

  private final Share share;
  private final int quickMax;
  private final int runningMax;
  private final int queueMax;
  private final ScheduledExecutorService timer;
  private final LongSupplier nanoTime;

  /**
   * The underlying threads. The pool needs no size limit, because each connection has at most one
   * request running or waiting.
   */
  private final ThreadPoolExecutor pool;

  // The tasks waiting for a worker. Guarded by {@code this}.
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final List<Worker> running = new ArrayList<>();

  /** Whether an additional worker is being woken. */
  private boolean waking;

  private boolean pollScheduled;

  /**
   * Whether a task has had to wait, since the last periodic check, because {@link #quickMax}
   * workers were already running short tasks. If so, the check schedules itself again.
   */
  private boolean keptWaiting;

  /**
   * Creates the pool.
   *
   * @param quickMax the maximum number of threads running short tasks
   * @param runningMax the maximum number of running threads, not counting threads blocked in a wait
   * @param share this database's part of those threads
   */
  public Workers(
      int quickMax, int runningMax, int queueMax, ScheduledExecutorService timer, Share share) {
    this(quickMax, runningMax, queueMax, timer, share, System::nanoTime);
  }

  Workers(
      int quickMax,
      int runningMax,
      int queueMax,
      ScheduledExecutorService timer,
      Share share,
      LongSupplier nanoTime) {
    this.share = share;
    AtomicInteger number = new AtomicInteger();
    this.quickMax = quickMax;
    this.runningMax = runningMax;
    this.queueMax = queueMax;
    this.timer = timer;
    this.nanoTime = nanoTime;
    this.pool =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> new Worker(task, number.incrementAndGet()));
  }

  private final class Worker extends Thread implements Blocking.Replaceable {
    /** The nesting depth of this worker's blocking waits. */
    private int waits;

    // When the current task started or resumed. Guarded by the enclosing {@link Workers}.
    private long sinceNanos;
    private boolean wasSlow;

    Worker(Runnable task, int number) {
      super(null, task, "lockstep-worker-" + number, StackSizes.SQL_BYTES);
      setDaemon(true);
    }

    @Override
    public void beginWaiting() {
      if (waits++ == 0) {
        Run.beginWaiting();
        leave();
      }
    }

    @Override
    public void endWaiting() {
      if (--waits == 0) {
        synchronized (Workers.this) {
          sinceNanos = nanoTime.getAsLong();
          running.add(this);
          share.set(running.size());
        }
        Run.endWaiting();
      }
    }

    private boolean isSlow(long now) {
      return now - sinceNanos > QUICK_NANOS;
    }
  }

  /**
   * Runs the task on a worker.
   *
   * @return false if the queue is full or the workers are stopped: the task will not run
   */
  public boolean execute(Runnable task) {
    synchronized (this) {
      int free = Math.max(0, runningMax - active());
      if (pool.isShutdown() || queue.size() >= queueMax + free) {
        return false;
      }
      queue.addLast(task);
    }
    if (wakeIfWanted()) {
      return true;
    }
    synchronized (this) {
      return !queue.removeLastOccurrence(task);
    }
  }

  /**
   * Wakes one additional worker if queued tasks need it. That worker in turn wakes another if tasks
   * remain. Waking them one by one avoids useless wakeups when all cores are busy, because the
   * running workers then empty the queue first.
   *
   * @return false if no thread could be started
   */
  private boolean wakeIfWanted() {
    synchronized (this) {
      if (waking || running.size() >= runningMax || queue.isEmpty()) {
        return true;
      }
      // Other databases do not report that they have freed a thread, so the poll finds out.
      if (isShareUsedUp() || areEnoughQuick(nanoTime.getAsLong())) {
        keptWaiting = true;
        schedulePoll();
        return true;
      }
      waking = true;
    }
    try {
      pool.execute(this::work);
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      synchronized (this) {
        waking = false;
      }
      return false;
    }
  }

  /**
   * Returns whether at least {@code quickMax} workers are running short tasks, in which case no
   * further worker is needed. Workers whose current or previous task was slow are not counted.
   */
  private boolean areEnoughQuick(long now) {
    int quick = 0;
    for (Worker worker : running) {
      quick += worker.wasSlow || worker.isSlow(now) ? 0 : 1;
    }
    return quick >= quickMax;
  }

  private boolean isShareUsedUp() {
    return running.size() >= SHARE_MIN && running.size() >= share.limit(runningMax);
  }

  private void schedulePoll() {
    try {
      if (!pollScheduled) {
        var unused = timer.schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
        pollScheduled = true;
      }
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      // Ignore the failure to start the timer. Whether another worker is needed is also checked
      // whenever a task arrives or ends.
    }
  }

  /**
   * The timer task that wakes another worker if queued tasks are stuck behind slow ones. Under load
   * it reschedules itself, which saves the threads that submit tasks the cost of waking the timer
   * thread.
   */
  private void poll() {
    synchronized (this) {
      pollScheduled = false;
      if (keptWaiting) {
        keptWaiting = false;
        schedulePoll();
      }
    }
    wakeIfWanted();
  }

  private void work() {
    Runnable task;
    synchronized (this) {
      waking = false;
      task = next();
    }
    try {
      wakeIfWanted();
      while (task != null) {
        task.run();
        task = next();
        wakeIfWanted();
      }
    } finally {
      if (task != null) {
        // The task threw an exception, which will end this thread. Stop counting it as a running
        // worker.
        leave();
      }
    }
  }

  /**
   * Removes and returns the next task for the calling worker. Returns null if the worker should go
   * idle, because the queue is empty or enough other workers are running.
   */
  private synchronized Runnable next() {
    Worker worker = (Worker) Thread.currentThread();
    long now = nanoTime.getAsLong();
    worker.wasSlow = running.remove(worker) && worker.isSlow(now);
    if (queue.isEmpty() || running.size() >= runningMax || isShareUsedUp() || areEnoughQuick(now)) {
      share.set(running.size());
      return null;
    }
    worker.sinceNanos = now;
    running.add(worker);
    share.set(running.size());
    return queue.remove();
  }

  /**
   * Marks the calling worker as no longer running, and wakes another worker if tasks are queued.
   */
  private void leave() {
    synchronized (this) {
      running.remove((Worker) Thread.currentThread());
      share.set(running.size());
    }
    wakeIfWanted();
  }

  /** Runs a cleanup task on a worker, or on the calling thread if the pool rejects it. */
  public void release(Runnable task) {
    if (!execute(task)) {
      task.run();
    }
  }

  public synchronized int active() {
    return running.size();
  }

  /**
   * Returns whether the queue is so long that workers should leave sending answers to the event
   * loop.
   */
  public boolean hasBacklog() {
    return queued() >= BACKLOG_MIN;
  }

  public synchronized int queued() {
    return queue.size();
  }

  /**
   * Shuts down the pool. Waits up to the timeout for tasks to finish, then interrupts the workers.
   */
  public void close(long millis) {
    pool.shutdown();
    try {
      if (pool.awaitTermination(millis, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    pool.shutdownNow();
  }
}
