package dev.lockstep.cli.shell;

import dev.lockstep.server.thread.DaemonThreads;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Prints a notice from a background thread when connecting takes long, as it can without a leader,
 * so that the shell does not appear to hang.
 */
final class WaitNotice implements AutoCloseable {
  private final CountDownLatch finished = new CountDownLatch(1);

  /**
   * Starts the timer.
   *
   * @param after the delay after which the notice is printed, unless this object is closed first
   */
  WaitNotice(PrintStream err, long after, TimeUnit unit) {
    Runnable notice =
        () -> {
          try {
            if (!finished.await(after, unit)) {
              err.println(
                  "lockstep: no node accepts the connection yet; waiting"
                      + " ('lockstep status HOST:PORT' shows the state of the nodes)");
            }
          } catch (InterruptedException e) {
            // Only a JVM shutdown interrupts this thread, and then no notice is needed.
          }
        };
    DaemonThreads.create("lockstep-wait-notice", notice).start();
  }

  @Override
  public void close() {
    finished.countDown();
  }
}
