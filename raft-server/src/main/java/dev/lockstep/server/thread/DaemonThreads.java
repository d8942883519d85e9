package dev.lockstep.server.thread;

import java.util.concurrent.ThreadFactory;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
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

  /** Returns a factory for an executor; all its threads have the same name. */
  public static ThreadFactory factory(String name) {
    return task -> create(name, task);
  }
}
