package dev.lockstep.cli.importer;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets Ctrl-C end an import between two batches. A shutdown hook interrupts the importing thread,
 * and waits until that thread has reported how far it came.
 */
final class ImportShutdownHook implements AutoCloseable {
  private static final int WAIT_SECONDS = 5;

  private final CountDownLatch reported = new CountDownLatch(1);
  private final Thread hook;

  /** Installs a shutdown hook that interrupts the calling thread on Ctrl-C. */
  ImportShutdownHook() {
    Thread importing = Thread.currentThread();
    this.hook =
        new Thread(
            () -> {
              importing.interrupt();
              try {
                reported.await(WAIT_SECONDS, TimeUnit.SECONDS);
              } catch (InterruptedException e) {
                // Nobody interrupts this thread.
              }
            },
            "lockstep-import-stop");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    reported.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down, and the hook is running.
    }
  }
}
