package dev.lockstep.benchmarks;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.testkit.ProcessNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A local cluster of node processes that join one after another. Closing the cluster kills the
 * processes.
 */
final class GrowingCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final String DATABASE = "bench";
  private static final int RAFT_PORT_OFFSET = 10;
  private static final int HTTP_PORT_OFFSET = 20;
  private static final long PATIENCE_MINUTES = 60;
  private static final int LOOK_MILLIS = 100;
  private static final int ANSWER_MILLIS = 10_000;

  private final Path base;
  private final int firstPort;
  private final List<String> jvmOptions;
  private final Map<Integer, Process> processes = new TreeMap<>();

  GrowingCluster(Path base, int firstPort, List<String> jvmOptions) {
    this.base = base;
    this.firstPort = firstPort;
    this.jvmOptions = List.copyOf(jvmOptions);
  }

  /** Returns a JDBC URL that lists all three nodes, whether or not they have joined. */
  String url() {
    return "jdbc:lockstep://%s:%d,%s:%d,%s:%d/%s"
        .formatted(HOST, firstPort + 1, HOST, firstPort + 2, HOST, firstPort + 3, DATABASE);
  }

  private String address(int node) {
    return HOST + ":" + (firstPort + RAFT_PORT_OFFSET + node) + ":" + (firstPort + node);
  }

  private String httpPort(int node) {
    return String.valueOf(firstPort + HTTP_PORT_OFFSET + node);
  }

  /** Creates the first node from a SQLite file, without starting it. */
  void create(Path file) throws Exception {
    NodeConfig.Member self = NodeConfig.Member.parse("n1=" + address(1));
    NewCluster.create(
        new NodeConfig("benchmark", "n1", List.of(self), base.resolve("n1")).withDatabase(DATABASE),
        target -> Files.copy(file, target));
  }

  void start(int node) throws IOException {
    processes.put(
        node, run("start", "--data", data(node).toString(), "--http-port", httpPort(node)));
  }

  void join(int node) throws IOException {
    processes.put(
        node,
        run(
            "start",
            "--join",
            HOST + ":" + (firstPort + 1),
            "--node",
            "n" + node,
            "--address",
            address(node),
            "--data",
            data(node).toString(),
            "--http-port",
            httpPort(node)));
  }

  /** Removes a dead node from the cluster. */
  void remove(int node) throws IOException, InterruptedException {
    Process process = run("member", "remove", HOST + ":" + (firstPort + 1), "n" + node);
    if (process.waitFor() != 0) {
      throw new IllegalStateException("n" + node + " is not removed; see " + base);
    }
  }

  /** Waits until the cluster can tolerate the loss of one node. */
  void awaitSpareNode() throws IOException, InterruptedException {
    String status;
    do {
      Thread.sleep(LOOK_MILLIS);
      Process process = command("status", HOST + ":" + (firstPort + 1)).start();
      status = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } while (!status.contains("one node may fail"));
  }

  private Process run(String... arguments) throws IOException {
    return command(arguments)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(base.resolve("nodes.log").toFile()))
        .start();
  }

  private ProcessBuilder command(String... arguments) {
    return new ProcessBuilder(ProcessNode.command(jvmOptions, List.of(arguments)))
        .redirectErrorStream(true);
  }

  private Path data(int node) {
    return base.resolve("n" + node);
  }

  void kill(int node) throws InterruptedException {
    processes.get(node).destroyForcibly().waitFor();
  }

  void wipe(int node) throws IOException {
    delete(data(node));
  }

  static void delete(Path directory) throws IOException {
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(directory)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.delete(path);
    }
  }

  /** Waits until a node can serve up-to-date reads, and returns the seconds waited. */
  double awaitAnswer(int node) throws InterruptedException {
    long begin = System.nanoTime();
    while (!answers(node)) {
      if (!processes.get(node).isAlive()
          || System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES)) {
        throw new IllegalStateException("n" + node + " does not serve; see " + base);
      }
      Thread.sleep(LOOK_MILLIS);
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  /** Checks this node's readiness over HTTP, since the driver could connect to a different node. */
  private boolean answers(int node) {
    try {
      HttpURLConnection asked =
          (HttpURLConnection)
              URI.create("http://" + HOST + ":" + httpPort(node) + "/health/ready")
                  .toURL()
                  .openConnection();
      asked.setConnectTimeout(ANSWER_MILLIS);
      asked.setReadTimeout(ANSWER_MILLIS);
      return asked.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the peak resident memory of a node's process in MiB, or 0 if unavailable. */
  long memoryMib(int node) {
    Path status = Path.of("/proc", String.valueOf(processes.get(node).pid()), "status");
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) >> 10)
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      return 0;
    }
  }

  @Override
  public void close() {
    for (Process process : processes.values()) {
      process.destroyForcibly();
    }
  }
}
