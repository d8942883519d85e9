package dev.lockstep.server.thread;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;

/** Runs one task whenever it is woken, on a thread that ends while it is idle. Thread-safe. */
public final class OnDemandThread implements AutoCloseable {
  private final ThreadPoolExecutor executor;
  private final Runnable task;

  public OnDemandThread(String name, Runnable task) {
    this.task = task;
    this.executor = DaemonThreads.endingWhenIdle(name, new ArrayBlockingQueue<>(1));
    executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Makes the task begin once more, unless this object is closed. Does not block. */
  public void wake() {
    try {
      executor.execute(task);
    } catch (OutOfMemoryError noThread) {
      // The next call tries again.
    }
  }

  /** Waits for the runs that were asked for, without interrupting them. Idempotent. */
  @Override
  public void close() {
    executor.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(executor);
  }
}
