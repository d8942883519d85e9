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

  /** Exits at the end of standard input, a pipe that only the parent process holds open. */
  private static void exitWithParent() {
    try {
      while (System.in.read() >= 0) {
        // Nothing is ever sent.
      }
    } catch (IOException e) {
      // The pipe broke: the parent has gone.
    }
    System.exit(1);
  }
}
