import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Three nodes on this machine, run with the commands and flags that every release has. */
final class Cluster implements AutoCloseable {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String HOST = "127.0.0.1";
  static final String DATABASE = "shop";

  /** The exit code of {@code lockstep verify} if a node cannot be compared yet. */
  private static final int NOT_COMPARED = 2;

  record Result(int exitCode, String output) {}

  private final Map<String, Process> processes = new ConcurrentHashMap<>();
  private final Path work;
  private final int firstPort;

  /** The program that runs the administrator's commands. */
  private final Path commandHome;

  /** How many restored clusters have been started. */
  private int restored;

  private boolean hasWebPorts;

  Cluster(Path work, int firstPort, Path commandHome) {
    this.work = work;
    this.firstPort = firstPort;
    this.commandHome = commandHome;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Lets the nodes that start from now on open a web port, which the oldest releases lack. */
  void openWebPorts() {
    hasWebPorts = true;
  }

  String url() {
    return url(DATABASE);
  }

  String url(String database) {
    return NODES.stream()
        .map(this::address)
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/" + database));
  }

  String versionOf(Path home) throws Exception {
    return String.join("; ", run(home, "--version").output().lines().toList());
  }

  void found(Path home) throws Exception {
    for (String node : NODES) {
      requireFree(port(node));
      requireFree(peerPort(node));
      requireFree(webPort(node));
    }
    for (String node : NODES) {
      launch(node, home);
    }
    for (String node : NODES) {
      awaitPort(node, port(node));
    }
  }

  /** If another cluster had the port, the application would write to it. */
  private static void requireFree(int port) throws IOException {
    try {
      new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
    } catch (IOException e) {
      throw new IOException("port " + port + " is not free; choose others with --port", e);
    }
  }

  void start(String node, Path home) throws Exception {
    launch(node, home);
    awaitPort(node, port(node));
  }

  private void launch(String node, Path home) throws IOException {
    String members =
        NODES.stream()
            .map(each -> each + "=" + HOST + ":" + peerPort(each) + ":" + port(each))
            .collect(Collectors.joining(","));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "start",
                "--cluster=upgrade",
                "--members=" + members,
                "--database=" + DATABASE,
                "--node=" + node,
                "--data=" + work.resolve(node),
                "--archive=" + archive(),
                // New nodes then start from the snapshots of old ones, and old nodes get theirs.
                "--snapshot-entries=200",
                // On a busy machine, a shorter timeout causes one election after another.
                "--election-timeout-millis=3000"));
    if (hasWebPorts) {
      arguments.add("--web-port=" + webPort(node));
    }
    launch(node, program(home, arguments.toArray(String[]::new)));
  }

  private void launch(String node, ProcessBuilder program) throws IOException {
    program.redirectOutput(Redirect.appendTo(work.resolve(node + ".log").toFile()));
    processes.put(node, program.start());
  }

  /** The directory into which all nodes archive. */
  Path archive() {
    return work.resolve("archive");
  }

  void backUp(Path home, Path file) throws Exception {
    require(home, "backup", address(NODES.get(0)), file.toString());
  }

  /**
   * Stops all nodes, starts a restored cluster of one node, and returns its URL. Each gets a port
   * of its own, because a driver refuses another cluster at an address that it knows.
   *
   * @param source the arguments that tell {@code lockstep restore} what to restore
   */
  String replaceByRestored(List<String> source) throws Exception {
    for (String running : List.copyOf(processes.keySet())) {
      stop(running);
    }
    int port = firstPort + 3 * NODES.size() + restored;
    requireFree(port);
    String node = "restored" + ++restored;
    String data = "--data=" + work.resolve(node);
    String address = "--address=" + HOST + ":" + peerPort(NODES.get(0)) + ":" + port;
    List<String> restore = new ArrayList<>(List.of("restore"));
    restore.addAll(source);
    restore.addAll(List.of(data, "--cluster=" + node, "--node=" + node, address));
    require(commandHome, restore.toArray(String[]::new));
    launch(node, program(commandHome, "start", data));
    awaitPort(node, port);
    return "jdbc:lockstep://" + HOST + ":" + port + "/" + DATABASE;
  }

  private void awaitPort(String node, int port) throws Exception {
    Await.until(
        "the port of " + node,
        () -> {
          requireAlive();
          try {
            new Socket(HOST, port).close();
            return true;
          } catch (IOException notYet) {
            return false;
          }
        });
  }

  /** Stops a node with SIGTERM. */
  void stop(String node) throws InterruptedException {
    Process process = processes.get(node);
    process.destroy();
    if (!process.waitFor(Await.TIME_MAX.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError(node + " does not stop");
    }
    processes.remove(node);
  }

  void kill(String node) throws InterruptedException {
    processes.remove(node).destroyForcibly().waitFor();
  }

  /** Returns the term in which the node leads. */
  String makeLeader(String node) throws Exception {
    Map<String, String> status = new HashMap<>();
    Await.until(
        node + " to lead",
        () -> {
          status.putAll(status(node));
          if ("leader".equalsIgnoreCase(status.get("role"))) {
            return true;
          }
          command("member", "transfer", address(node), node);
          return false;
        });
    return status.get("term");
  }

  /** Returns the values of a node's status, or none if it does not answer. */
  Map<String, String> status(String node) throws Exception {
    return command("status", address(node), "--raw")
        .output()
        .lines()
        .map(line -> line.split(": ", 2))
        .filter(pair -> pair.length == 2)
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> first));
  }

  /** Waits until all nodes have caught up, and fails unless they have the same content. */
  void verify() throws Exception {
    Await.until(
        "a comparison of all nodes",
        () -> {
          Result result = command("verify", address(NODES.get(0)));
          if (result.exitCode() == NOT_COMPARED) {
            Progress.print("not compared yet: " + result.output());
          } else if (result.exitCode() != 0) {
            throw new AssertionError("lockstep verify: " + result.output());
          }
          return result.exitCode() == 0;
        });
  }

  boolean hasNewFormat() throws Exception {
    Map<String, String> status = status("n1");
    return status.containsKey("format") && status.get("format").equals(status.get("format.agreed"));
  }

  /** Returns what {@code lockstep status} prints about the cluster, on one line. */
  String report() throws Exception {
    return command("status", address(NODES.get(0))).output().replaceAll("\\s+", " ");
  }

  /** Runs a statement with the new program's shell. */
  Result sql(String url, String sql) throws Exception {
    return command("sql", url, "-c", sql);
  }

  /** Runs a command of either program, which must succeed. */
  void require(Path home, String... arguments) throws Exception {
    Result result = run(home, arguments);
    if (result.exitCode() != 0) {
      throw new AssertionError("lockstep " + String.join(" ", arguments) + ": " + result.output());
    }
  }

  private Result command(String... arguments) throws Exception {
    requireAlive();
    return run(commandHome, arguments);
  }

  private void requireAlive() {
    processes.forEach((node, process) -> {
      if (!process.isAlive()) {
        throw new AssertionError(node + " has ended with code " + process.exitValue());
      }
    });
  }

  Result run(Path home, String... arguments) throws Exception {
    Path output = work.resolve("last-command.log");
    Process process = program(home, arguments).redirectOutput(output.toFile()).start();
    try {
      if (!process.waitFor(Await.TIME_MAX.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError("lockstep " + String.join(" ", arguments) + " does not end");
      }
      return new Result(process.exitValue(), Files.readString(output).strip());
    } finally {
      process.destroyForcibly();
    }
  }

  private ProcessBuilder program(Path home, String... arguments) {
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/lockstep").toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder program = new ProcessBuilder(command).redirectErrorStream(true);
    Map<String, String> environment = program.environment();
    // The user's own settings could name another cluster.
    environment.keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
    environment.put("JAVA_OPTS", "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    // No directory can be made here, so nodes build no archive of classes in the background.
    environment.put("CACHE_DIRECTORY", "/dev/null");
    return program;
  }

  private int port(String node) {
    return firstPort + NODES.indexOf(node);
  }

  private int peerPort(String node) {
    return port(node) + NODES.size();
  }

  private int webPort(String node) {
    return peerPort(node) + NODES.size();
  }

  String webUrl(String node) {
    return "http://" + HOST + ":" + webPort(node);
  }

  private String address(String node) {
    return HOST + ":" + port(node);
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
  }
}
