package dev.lockstep.server.thread;

import java.util.concurrent.ThreadFactory;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
  private DaemonThreads() {}

  /** Returns a daemon thread that has not been started. */
  public static Thread create(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns a factory for an executor; all its threads have the same name. */
  public static ThreadFactory factory(String name) {
    return task -> create(name, task);
  }
}
