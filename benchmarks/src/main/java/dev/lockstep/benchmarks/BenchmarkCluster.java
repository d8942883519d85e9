package dev.lockstep.benchmarks;

import com.google.common.collect.Lists;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.testkit.ProcessNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A local cluster of node processes, usually three. Closing the cluster stops the processes. */
final class BenchmarkCluster implements AutoCloseable {
  static final int NODES = 3;
  private static final int RAFT_PORT_OFFSET = 10;
  private static final int START_SECONDS = 60;
  private static final String HOST = "127.0.0.1";
  static final String DATABASE = "bench";

  /** The options with which {@code bin/lockstep} tunes a node's JVM on every platform. */
  private static final List<String> LAUNCHER_OPTIONS =
      List.of(
          "-XX:MaxInlineLevel=6",
          "-XX:FreqInlineSize=70",
          "-XX:InlineSmallCode=800",
          "-Dio.netty.leakDetection.level=disabled");

  private final int size;
  private final Path base;
  private final int firstPort;
  private final List<String> jvmOptions;
  private final List<String> arguments;
  private final List<ProcessNode> nodes = new ArrayList<>();

  /**
   * Creates a cluster without starting it.
   *
   * @param base the directory for data and logs
   * @param firstPort the first node's client port; the other nodes use the following ports
   */
  BenchmarkCluster(Path base, int firstPort, List<String> jvmOptions) {
    this(base, firstPort, jvmOptions, List.of());
  }

  /** Creates a cluster whose nodes get additional command line {@code arguments}. */
  BenchmarkCluster(Path base, int firstPort, List<String> jvmOptions, List<String> arguments) {
    this(NODES, base, firstPort, jvmOptions, arguments);
  }

  /** Creates a cluster of {@code size} nodes. */
  BenchmarkCluster(
      int size, Path base, int firstPort, List<String> jvmOptions, List<String> arguments) {
    this.size = size;
    this.arguments = List.copyOf(arguments);
    this.base = base;
    this.firstPort = firstPort;
    this.jvmOptions = Stream.concat(LAUNCHER_OPTIONS.stream(), jvmOptions.stream()).toList();
  }

  String url() {
    return IntStream.range(0, size)
        .mapToObj(i -> HOST + ":" + (firstPort + i))
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/" + DATABASE));
  }

  /** Returns a URL that names only one node. */
  String url(int node) {
    return "jdbc:lockstep://" + HOST + ":" + (firstPort + node) + "/" + DATABASE;
  }

  /** Returns the number of the leading node, counted from 0. */
  int leader() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT node_id FROM lockstep.nodes WHERE role = 'leader'")) {
      row.next();
      return Integer.parseInt(row.getString(1).substring(1)) - 1;
    }
  }

  /** Returns a clock for the CPU time of the nodes and of this process. */
  CpuClock cpu() {
    return CpuClock.ofThisAnd(processes());
  }

  CpuClock cpuOfNodes() {
    return CpuClock.of(processes());
  }

  private List<Process> processes() {
    return Lists.transform(nodes, ProcessNode::process);
  }

  /**
   * Starts the nodes and waits until the database accepts a write.
   *
   * @throws IllegalStateException if no write succeeds within a minute
   */
  void start() throws IOException, InterruptedException {
    Files.createDirectories(base);
    for (int i = 0; i < size; i++) {
      nodes.add(startNode(i));
    }
    awaitWritable();
  }

  private String members() {
    return IntStream.range(0, size)
        .mapToObj(i ->
            "n%d=%s:%d:%d".formatted(i + 1, HOST, firstPort + i + RAFT_PORT_OFFSET, firstPort + i))
        .collect(Collectors.joining(","));
  }

  /**
   * Returns a node's database directory, which contains the {@code log} and {@code state}
   * subdirectories.
   */
  Path directory(int node) {
    return base.resolve(id(node)).resolve(DATABASE);
  }

  long pid(int node) {
    return nodes.get(node).process().pid();
  }

  /** Kills a node's process and waits for it to exit. */
  synchronized void kill(int node) throws InterruptedException {
    nodes.get(node).kill();
  }

  /** Starts a node again, with the data it has. */
  synchronized void restart(int node) throws IOException {
    nodes.get(node).start();
  }

  private static String id(int node) {
    return "n" + (node + 1);
  }

  private ProcessNode startNode(int node) throws IOException {
    String id = id(node);
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of(
            "start",
            "--cluster",
            "benchmark",
            "--node",
            id,
            "--members",
            members(),
            "--data",
            base.resolve(id).toString(),
            "--database",
            DATABASE));
    command.addAll(arguments);
    Member member = new Member(id, HOST, firstPort + node + RAFT_PORT_OFFSET, firstPort + node);
    ProcessNode started =
        new ProcessNode(
            member, base.resolve(id + ".log"), Map.of(), ProcessNode.command(jvmOptions, command));
    started.start();
    return started;
  }

  private void awaitWritable() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (true) {
      try (Connection connection = DriverManager.getConnection(url());
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE IF NOT EXISTS bench_ready (id INTEGER PRIMARY KEY)");
        return;
      } catch (SQLException e) {
        boolean ended = !nodes.stream().allMatch(ProcessNode::isRunning);
        if (ended || System.nanoTime() - deadline > 0) {
          throw new IllegalStateException(
              (ended ? "A node has ended" : "The cluster takes no write")
                  + "; the nodes' logs are in "
                  + base,
              e);
        }
        Thread.sleep(100);
      }
    }
  }

  /** Stops all nodes. Called by both the main thread and the shutdown hook. */
  @Override
  public synchronized void close() {
    processes().forEach(Process::destroy);
    for (ProcessNode node : nodes) {
      try {
        node.stop();
      } catch (InterruptedException e) {
        node.process().destroyForcibly();
        Thread.currentThread().interrupt();
      }
    }
  }
}
