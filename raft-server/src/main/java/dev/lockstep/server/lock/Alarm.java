package dev.lockstep.server.lock;

/** Makes the lock manager look at its waiters again after a while. */
public interface Alarm extends AutoCloseable {
  /** Calls the task once, after the time; must not block. */
  void after(long nanos, Runnable task);

  @Override
  void close();
}
