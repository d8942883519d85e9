package dev.lockstep.examples.shop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One node of the cluster: a JVM of its own, with its own directory. */
final class ShopNode {
  private static final int STOP_SECONDS = 10;

  private final NodeAddress address;
  private final Path directory;
  private final Path log;
  private final List<String> command;
  private Process process;

  /**
   * Prepares a node without starting it.
   *
   * @param members all nodes, in the format of the {@code --members} option
   * @param base the directory for all nodes' data and logs
   */
  ShopNode(NodeAddress address, String members, Path base) {
    this.address = address;
    this.directory = base.resolve(address.id());
    this.log = base.resolve(address.id() + ".log");
    this.command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            // Three nodes share the machine, and start faster with only the C1 compiler.
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            NodeMain.class.getName(),
            "start",
            "--cluster",
            "shop-demo",
            "--node",
            address.id(),
            "--members",
            members,
            "--data",
            directory.toString(),
            "--database",
            ShopCluster.DATABASE);
  }

  NodeAddress address() {
    return address;
  }

  /** Returns the node's data directory. */
  Path directory() {
    return directory;
  }

  /** Returns the file that receives the node's standard output and error. */
  Path log() {
    return log;
  }

  long pid() {
    return process.pid();
  }

  boolean isRunning() {
    return process != null && process.isAlive();
  }

  void start() throws IOException {
    if (isRunning()) {
      throw new IllegalStateException(address.id() + " is running");
    }
    process =
        new ProcessBuilder(new ArrayList<>(command))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
  }

  /**
   * Returns the process's CPU time in whole seconds. The value indicates progress: it grows while
   * the node starts, but not while the node is idle.
   */
  long cpuSeconds() {
    return process.info().totalCpuDuration().map(Duration::toSeconds).orElse(0L);
  }

  /** Sends SIGKILL and waits for the process to exit. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Sends SIGTERM without waiting. Call on all nodes before {@link #awaitStopped}. */
  void requestStop() {
    if (process != null) {
      process.destroy();
    }
  }

  void awaitStopped() throws InterruptedException {
    if (process != null && !process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
      kill();
    }
  }

  /** Returns the last lines of the node's output, for an error message. */
  String lastLogLines(int count) {
    try {
      List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
      return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
    } catch (IOException e) {
      return "(" + log + " cannot be read: " + e.getMessage() + ")";
    }
  }
}
