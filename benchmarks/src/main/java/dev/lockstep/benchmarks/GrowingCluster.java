package dev.lockstep.benchmarks;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.testkit.ProcessNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A local cluster of up to two node processes, and the commands that work on it. Closing the
 * cluster kills the processes.
 */
final class GrowingCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final String DATABASE = "bench";
  private static final int RAFT_PORT_OFFSET = 10;
  private static final int HTTP_PORT_OFFSET = 20;
  private static final long PATIENCE_MINUTES = 60;
  private static final int LOOK_MILLIS = 250;
  private static final int ANSWER_MILLIS = 10_000;

  private final Path base;
  private final int firstPort;
  private final List<String> jvmOptions;
  private final List<String> nodeOptions;
  private final Map<Integer, Process> processes = new TreeMap<>();

  GrowingCluster(Path base, int firstPort, List<String> jvmOptions, List<String> nodeOptions)
      throws IOException {
    this.base = Files.createDirectories(base);
    this.firstPort = firstPort;
    this.jvmOptions = List.copyOf(jvmOptions);
    this.nodeOptions = List.copyOf(nodeOptions);
  }

  /** Returns a JDBC URL that lists both nodes, whether or not they are members. */
  String url() {
    return "jdbc:lockstep://%s,%s/%s".formatted(clientAddress(1), clientAddress(2), DATABASE);
  }

  private String clientAddress(int node) {
    return HOST + ":" + (firstPort + node);
  }

  private String address(int node) {
    return HOST + ":" + (firstPort + RAFT_PORT_OFFSET + node) + ":" + (firstPort + node);
  }

  private String httpPort(int node) {
    return String.valueOf(firstPort + HTTP_PORT_OFFSET + node);
  }

  /** Creates the first node, without starting it. */
  void create(NewCluster.Content content) throws Exception {
    NodeConfig.Member self = NodeConfig.Member.parse("n1=" + address(1));
    NewCluster.create(
        new NodeConfig("benchmark", "n1", List.of(self), data(1)).withDatabase(DATABASE), content);
  }

  /** Creates the first node from a backup, without starting it. */
  void restore(Path backup) throws IOException, InterruptedException {
    complete(
        "restore",
        backup.toString(),
        "--data",
        data(1).toString(),
        "--cluster",
        "restored",
        "--node",
        "n1",
        "--address",
        address(1));
  }

  void backUp(int node, Path backup) throws IOException, InterruptedException {
    complete("backup", clientAddress(node), backup.toString());
  }

  /** Starts the first node, and waits until it serves. */
  void start() throws IOException, InterruptedException {
    launch(1);
    await(1, "/health/ready");
  }

  /** Lets the second node join, and waits until it votes and has applied the log. */
  void join() throws IOException, InterruptedException {
    launch(2, "--join", clientAddress(1), "--node", "n2", "--address", address(2));
    await(2, "/health/ready");
    await(2, "/health/caught-up");
  }

  /** Leaves the second node alone, and deletes the data of the first. */
  void removeFirst() throws IOException, InterruptedException {
    complete("member", "remove", clientAddress(2), "n1");
    kill(1);
    delete(data(1));
    await(2, "/health/ready");
  }

  private void launch(int node, String... more) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("start", "--data", data(node).toString()));
    arguments.addAll(List.of("--http-port", httpPort(node)));
    arguments.addAll(List.of(more));
    arguments.addAll(nodeOptions);
    processes.put(node, run("n" + node, arguments));
  }

  private void complete(String... arguments) throws IOException, InterruptedException {
    Process process = run("commands", List.of(arguments));
    try {
      if (process.waitFor() != 0) {
        throw new IllegalStateException("'lockstep " + arguments[0] + "' failed; see " + base);
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private Process run(String logName, List<String> arguments) throws IOException {
    return new ProcessBuilder(ProcessNode.command(jvmOptions, arguments))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(base.resolve(logName + ".log").toFile()))
        .start();
  }

  private Path data(int node) {
    return base.resolve("n" + node);
  }

  void kill(int node) throws InterruptedException {
    processes.remove(node).destroyForcibly().waitFor();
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

  /** Asks over HTTP, since the driver could connect to a different node. */
  private void await(int node, String healthCheck) throws InterruptedException {
    long begin = System.nanoTime();
    while (get(node, healthCheck).isEmpty()) {
      if (!processes.get(node).isAlive()
          || System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES)) {
        throw new IllegalStateException("n" + node + " does not serve; see " + base);
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** Returns the page, or nothing if the node answers with an error or not at all. */
  private Optional<String> get(int node, String path) {
    try {
      URLConnection asked =
          URI.create("http://" + HOST + ":" + httpPort(node) + path).toURL().openConnection();
      asked.setConnectTimeout(ANSWER_MILLIS);
      asked.setReadTimeout(ANSWER_MILLIS);
      try (InputStream page = asked.getInputStream()) {
        return Optional.of(new String(page.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the highest term of the running nodes, or 0 if none runs. */
  long term() {
    return processes.keySet().stream()
        .flatMap(node -> get(node, "/metrics").orElse("").lines())
        .filter(line -> line.matches("lockstep_term[ {].*"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .max()
        .orElse(0);
  }

  /** Returns the most resident memory that a running node has had, in MiB, or 0 if unknown. */
  long memoryMib() {
    return processes.values().stream().mapToLong(GrowingCluster::memoryMib).max().orElse(0);
  }

  private static long memoryMib(Process process) {
    Path status = Path.of("/proc", String.valueOf(process.pid()), "status");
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
      process.destroyForcibly().onExit().join();
    }
  }
}
