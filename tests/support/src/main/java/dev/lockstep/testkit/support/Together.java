package dev.lockstep.testkit.support;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs test tasks concurrently. */
public final class Together {
  private static final int MINUTES_MAX = 5;

  private Together() {}

  /**
   * Runs each task on its own thread, and waits for all tasks to finish. If a task fails, throws an
   * ExecutionException with that failure as its cause.
   */
  public static void all(List<Callable<Void>> tasks) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      List<Future<Void>> results = new ArrayList<>();
      tasks.forEach(task -> results.add(threads.submit(task)));
      for (Future<Void> result : results) {
        result.get(MINUTES_MAX, TimeUnit.MINUTES);
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
