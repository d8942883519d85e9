package dev.lockstep.server.thread;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
  private static final long IDLE_SECONDS = 15;

  private DaemonThreads() {}

  /** Returns a daemon thread that has not been started. Its stack is large enough to run SQL. */
  public static Thread create(String name, Runnable task) {
    return create(name, task, StackSizes.SQL_BYTES);
  }

  /** Like {@link #create(String, Runnable)}, with the given stack size. */
  public static Thread create(String name, Runnable task, long stackBytes) {
    Thread thread = new Thread(null, task, name, stackBytes);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns an executor with one thread, which exists only while there is work. */
  public static ThreadPoolExecutor endingWhenIdle(String name, BlockingQueue<Runnable> queue) {
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, queue, factory(name));
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  /** Returns a factory for an executor; all its threads have the same name. */
  public static ThreadFactory factory(String name) {
    return task -> create(name, task);
  }
}
