package dev.lockstep.server.request;

import dev.lockstep.server.log.Blocking;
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
 * The threads of requests, with a bounded queue before them. Quick tasks run on few threads, one
 * after another: waking a thread costs as much as such a task. While one is slow, or waits by
 * {@link Blocking}, another runs in its place: so those who wait never keep back whom they wait
 * for. Safe for use by several threads.
 */
public final class Workers {
  private static final long THREAD_IDLE_SECONDS = 30;

  /** Nobody is to wait behind a task that takes longer. */
  private static final long QUICK_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

  /** So often the queue is looked at while tasks wait for a thread that was quick so far. */
  private static final long LOOK_MILLIS = 2;

  private static final int BACKLOG_MIN = 3;

  private final int quickMax;
  private final int runningMax;
  private final int queueMax;
  private final ScheduledExecutorService timer;
  private final LongSupplier nanoTime;

  /** Has no limit of its own: each connection has one request that runs or waits. */
  private final ThreadPoolExecutor pool;

  // Guarded by this.
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final List<Worker> running = new ArrayList<>();

  /** Whether another one is being woken. */
  private boolean waking;

  private boolean lookScheduled;

  /** Whether a task had to wait for a quick thread since the last look. */
  private boolean keptWaiting;

  /**
   * @param quickMax threads that run quick tasks
   * @param runningMax threads that do not wait
   */
  public Workers(int quickMax, int runningMax, int queueMax, ScheduledExecutorService timer) {
    this(quickMax, runningMax, queueMax, timer, System::nanoTime);
  }

  Workers(
      int quickMax,
      int runningMax,
      int queueMax,
      ScheduledExecutorService timer,
      LongSupplier nanoTime) {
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
    /** How many of its waits are in progress, one inside the other. */
    private int waits;

    // Guarded by the workers.
    private long sinceNanos;
    private boolean wasSlow;

    Worker(Runnable task, int number) {
      super(task, "lockstep-worker-" + number);
      setDaemon(true);
    }

    @Override
    public void beginWaiting() {
      if (waits++ == 0) {
        leave();
      }
    }

    @Override
    public void endWaiting() {
      if (--waits == 0) {
        synchronized (Workers.this) {
          sinceNanos = nanoTime.getAsLong();
          running.add(this);
        }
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
   * Wakes one thread at a time, which wakes the next if tasks are left when it runs. Where all
   * processors are busy, those that run already take the tasks, and nobody is woken in vain.
   *
   * @return false if there is no thread to be had
   */
  private boolean wakeIfWanted() {
    synchronized (this) {
      if (waking || running.size() >= runningMax || queue.isEmpty()) {
        return true;
      }
      if (areEnoughQuick(nanoTime.getAsLong())) {
        keptWaiting = true;
        scheduleLook();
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

  /** Counts those whose present task and the one before it were quick. */
  private boolean areEnoughQuick(long now) {
    int quick = 0;
    for (Worker worker : running) {
      quick += worker.wasSlow || worker.isSlow(now) ? 0 : 1;
    }
    return quick >= quickMax;
  }

  private void scheduleLook() {
    try {
      if (!lookScheduled) {
        var unused = timer.schedule(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        lookScheduled = true;
      }
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      // The next task that comes or ends looks instead.
    }
  }

  /** Goes on by itself under load, so that nobody else has to wake the timer. */
  private void look() {
    synchronized (this) {
      lookScheduled = false;
      if (keptWaiting) {
        keptWaiting = false;
        scheduleLook();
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
        // It has thrown, and this thread ends.
        leave();
      }
    }
  }

  /** The next task for the calling thread; null if it is to stop running. */
  private synchronized Runnable next() {
    Worker worker = (Worker) Thread.currentThread();
    long now = nanoTime.getAsLong();
    worker.wasSlow = running.remove(worker) && worker.isSlow(now);
    if (queue.isEmpty() || running.size() >= runningMax || areEnoughQuick(now)) {
      return null;
    }
    worker.sinceNanos = now;
    running.add(worker);
    return queue.remove();
  }

  /** The calling thread does not run any more: another one takes the next task. */
  private void leave() {
    synchronized (this) {
      running.remove((Worker) Thread.currentThread());
    }
    wakeIfWanted();
  }

  /** Gives something back on a worker, or here if none takes it. */
  public void release(Runnable task) {
    if (!execute(task)) {
      task.run();
    }
  }

  public synchronized int active() {
    return running.size();
  }

  /** Whether so many tasks wait that a worker should leave to others what they can do. */
  public boolean hasBacklog() {
    return queued() >= BACKLOG_MIN;
  }

  public synchronized int queued() {
    return queue.size();
  }

  /** Lets queued work end, up to the time given, then interrupts what is left. */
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
