package dev.lockstep.server.lock;

/** A timer with which the lock manager periodically rechecks its waiting requests. */
public interface Alarm extends AutoCloseable {
  /** Schedules the task to run once after the given delay. Must not block. */
  void after(long nanos, Runnable task);

  @Override
  void close();
}
