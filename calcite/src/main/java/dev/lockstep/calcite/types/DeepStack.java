package dev.lockstep.calcite.types;

/**
 * Runs deeply recursive work on a thread with a large stack, so that the result does not depend on
 * how much stack the caller has left.
 */
final class DeepStack {
  /** The thread's stack size. Only the part in use consumes memory. */
  private static final long STACK_BYTES = 64L << 20;

  private DeepStack() {}

  /**
   * Runs the task on a new thread with a large stack, and waits for it. The wait is
   * uninterruptible, since the task is short; the caller's interrupt status is preserved.
   */
  static void run(Runnable work) {
    Throwable[] thrown = new Throwable[1];
    Thread thread =
        new Thread(
            null,
            () -> {
              try {
                work.run();
              } catch (RuntimeException | Error e) {
                thrown[0] = e;
              }
            },
            "lockstep-types",
            STACK_BYTES);
    thread.setDaemon(true);
    thread.start();
    boolean interrupted = false;
    while (true) {
      try {
        thread.join();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (thrown[0] instanceof Error error) {
      throw error;
    }
    if (thrown[0] instanceof RuntimeException exception) {
      throw exception;
    }
  }
}
