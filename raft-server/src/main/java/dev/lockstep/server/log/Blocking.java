package dev.lockstep.server.log;

import java.util.concurrent.CompletableFuture;

/** Waits so that the thread's pool, if it limits how many run, lets another one run meanwhile. */
public final class Blocking {
  private Blocking() {}

  /** A thread of such a pool. */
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
