package dev.lockstep.cli.importer;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Ctrl-C ends an import between two batches: the thread that imports is interrupted, and the
 * process waits until it has said how far it came.
 */
final class ImportStop implements AutoCloseable {
  private static final int WAIT_SECONDS = 5;

  private final CountDownLatch said = new CountDownLatch(1);
  private final Thread hook;

  /** For the thread that calls it. */
  ImportStop() {
    Thread importing = Thread.currentThread();
    this.hook =
        new Thread(
            () -> {
              importing.interrupt();
              try {
                said.await(WAIT_SECONDS, TimeUnit.SECONDS);
              } catch (InterruptedException e) {
                // Nobody interrupts this thread.
              }
            },
            "lockstep-import-stop");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    said.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process ends already, and this thread was why it waited.
    }
  }
}
