package dev.lockstep.server.request;

import dev.lockstep.server.log.Blocking;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads of requests, with a bounded queue before them. As many run as the machine has use
 * for. While one waits by {@link Blocking}, another runs in its place: so those who wait never keep
 * back whom they wait for. Safe for use by several threads.
 */
public final class Workers {
  private static final long THREAD_IDLE_SECONDS = 30;

  private final int runningMax;
  private final int queueMax;

  /** Has no limit of its own: each connection has one request that runs or waits. */
  private final ThreadPoolExecutor pool;

  // Guarded by this.
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private int running;

  /** Whether one of those that count as running is still being woken. */
  private boolean waking;

  /**
   * @param runningMax threads that do not wait
   */
  public Workers(int runningMax, int queueMax) {
    AtomicInteger number = new AtomicInteger();
    this.runningMax = runningMax;
    this.queueMax = queueMax;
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
          running++;
        }
      }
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
      queue.add(task);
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
      if (waking || running >= runningMax || queue.isEmpty()) {
        return true;
      }
      waking = true;
      running++;
    }
    try {
      pool.execute(this::work);
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      synchronized (this) {
        waking = false;
        running--;
      }
      return false;
    }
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
      }
    } finally {
      if (task != null) {
        // It has thrown, and this thread ends.
        leave();
      }
    }
  }

  /** The next task for a thread that runs; null if it is to stop running. */
  private synchronized Runnable next() {
    Runnable task = running <= runningMax ? queue.poll() : null;
    if (task == null) {
      running--;
    }
    return task;
  }

  /** The calling thread does not run any more: another one takes the next task. */
  private void leave() {
    synchronized (this) {
      running--;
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
    return waking ? running - 1 : running;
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
