package dev.lockstep.examples.shop;

import java.io.IOException;

/**
 * The main class of the demo's nodes. Runs the real node, and exits when the parent process does,
 * so that killing the demo leaves no nodes running.
 */
final class NodeMain {
  private NodeMain() {}

  public static void main(String[] args) throws Exception {
    Thread watch = new Thread(NodeMain::exitWithParent, "parent-watch");
    watch.setDaemon(true);
    watch.start();
    Class.forName("dev.lockstep.server.cli.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) args);
  }

  /**
   * Waits for the parent process to end, and then exits. Standard input is a pipe that only the
   * parent holds open, so the end of input means that the parent is gone.
   */
  private static void exitWithParent() {
    try {
      while (System.in.read() >= 0) {
        // The parent never writes to the pipe, so read() blocks until the pipe is closed.
      }
    } catch (IOException e) {
      // The pipe broke: the parent has gone.
    }
    System.exit(1);
  }
}
