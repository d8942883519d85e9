package dev.lockstep.cli.shell;

import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A line for whoever waits for a connection: while nobody leads that may take long, and silence
 * looks like a fault of the program. Printed by a thread of its own, which ends with the wait.
 */
final class WaitNotice implements AutoCloseable {
  private final CountDownLatch over = new CountDownLatch(1);

  /**
   * Begins to wait.
   *
   * @param after time after which the line is printed, if the wait is not over
   */
  WaitNotice(PrintStream err, long after, TimeUnit unit) {
    Thread thread =
        new Thread(
            () -> {
              try {
                if (!over.await(after, unit)) {
                  err.println(
                      "lockstep: no node accepts the connection yet; waiting"
                          + " ('lockstep status HOST:PORT' shows the state of the nodes)");
                }
              } catch (InterruptedException e) {
                // Nobody interrupts this thread but the JVM's end.
              }
            },
            "lockstep-wait-notice");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    over.countDown();
  }
}
