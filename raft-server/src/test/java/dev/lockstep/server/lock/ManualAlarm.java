package dev.lockstep.server.lock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A clock that tests move by hand, and an alarm that rings by it. For any thread. */
public final class ManualAlarm implements Alarm {
  private record Due(long nanos, Runnable task) {}

  private final List<Due> tasks = new ArrayList<>();
  private volatile long now;

  public long nanoTime() {
    return now;
  }

  /** Lets time pass, and runs each task at the moment at which it is due. */
  public void pass(long millis) {
    long end = now + TimeUnit.MILLISECONDS.toNanos(millis);
    for (Runnable task = advance(end); task != null; task = advance(end)) {
      task.run();
    }
  }

  private synchronized Runnable advance(long end) {
    Due next = tasks.stream().min(Comparator.comparingLong(Due::nanos)).orElse(null);
    if (next == null || next.nanos() > end) {
      now = end;
      return null;
    }
    tasks.remove(next);
    now = Math.max(now, next.nanos());
    return next.task();
  }

  @Override
  public synchronized void after(long nanos, Runnable task) {
    tasks.add(new Due(now + Math.max(1, nanos), task));
  }

  @Override
  public synchronized void close() {
    tasks.clear();
  }
}
