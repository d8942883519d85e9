package dev.lockstep.server.log;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits that let a bounded thread pool run another thread during the wait. */
public final class Blocking {
  private Blocking() {}

  /**
   * A pool thread that tells its pool when it blocks, so that the pool can run another thread in
   * the meantime.
   */
  public interface Replaceable {
    void beginWaiting();

    void endWaiting();
  }

  public static <T> T join(CompletableFuture<T> event) {
    if (!event.isDone()) {
      run(event::join);
    }
    return event.join();
  }

  /** Waits until the event has happened or was cancelled, but no longer than the given time. */
  public static void await(CompletableFuture<?> event, long millis) {
    run(() -> {
      try {
        event.get(millis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException | ExecutionException | CancellationException e) {
        // Ignore the exception: the caller inspects the future to learn how the wait ended.
      } catch (InterruptedException e) {
        // Restoring the interrupt flag now would make every later call of this method return at
        // once. So first wait for the event, without a timeout, and only then restore the flag.
        event.handle((result, failure) -> result).join();
        Thread.currentThread().interrupt();
      }
    });
  }

  public static void run(Runnable waiting) {
    if (!(Thread.currentThread() instanceof Replaceable thread)) {
      waiting.run();
      return;
    }
    try {
      thread.beginWaiting();
      waiting.run();
    } finally {
      thread.endWaiting();
    }
  }
}
