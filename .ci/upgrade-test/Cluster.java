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
  private static final String DATABASE = "shop";

  /** The exit code of {@code lockstep verify} if a node cannot be compared yet. */
  private static final int NOT_COMPARED = 2;

  private record Result(int exitCode, String output) {}

  private final Map<String, Process> processes = new ConcurrentHashMap<>();
  private final Path work;
  private final int firstPort;

  /** The program that runs the administrator's commands. */
  private final Path commandHome;

  Cluster(Path work, int firstPort, Path commandHome) {
    this.work = work;
    this.firstPort = firstPort;
    this.commandHome = commandHome;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  String url() {
    return NODES.stream()
        .map(this::address)
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/" + DATABASE));
  }

  String versionOf(Path home) throws Exception {
    return String.join("; ", run(home, "--version").output().lines().toList());
  }

  void found(Path home) throws Exception {
    // If another cluster had these ports, the application would write to it.
    for (int port = firstPort; port < firstPort + 2 * NODES.size(); port++) {
      try {
        new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
      } catch (IOException e) {
        throw new IOException("port " + port + " is not free; choose others with --port", e);
      }
    }
    for (String node : NODES) {
      launch(node, home);
    }
    for (String node : NODES) {
      awaitPort(node);
    }
  }

  void start(String node, Path home) throws Exception {
    launch(node, home);
    awaitPort(node);
  }

  private void launch(String node, Path home) throws IOException {
    String members =
        NODES.stream()
            .map(each -> each + "=" + HOST + ":" + (port(each) + NODES.size()) + ":" + port(each))
            .collect(Collectors.joining(","));
    ProcessBuilder program =
        program(
            home,
            "start",
            "--cluster=upgrade",
            "--members=" + members,
            "--database=" + DATABASE,
            "--node=" + node,
            "--data=" + work.resolve(node),
            // New nodes then start from the snapshots of old ones, and old nodes get theirs.
            "--snapshot-entries=200",
            // On a busy machine, a shorter timeout causes one election after another.
            "--election-timeout-millis=3000");
    program.redirectOutput(Redirect.appendTo(work.resolve(node + ".log").toFile()));
    processes.put(node, program.start());
  }

  private void awaitPort(String node) throws Exception {
    Await.until(
        "the port of " + node,
        () -> {
          requireAlive();
          try {
            new Socket(HOST, port(node)).close();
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
            UpgradeTest.progress("not compared yet: " + result.output());
          } else if (result.exitCode() != 0) {
            throw new AssertionError("lockstep verify: " + result.output());
          }
          return result.exitCode() == 0;
        });
  }

  private Result command(String... arguments) throws Exception {
    requireAlive();
    return run(commandHome, arguments);
  }

  private void requireAlive() {
    processes.forEach(
        (node, process) -> {
          if (!process.isAlive()) {
            throw new AssertionError(node + " has ended with code " + process.exitValue());
          }
        });
  }

  private Result run(Path home, String... arguments) throws Exception {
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

  private String address(String node) {
    return HOST + ":" + port(node);
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
  }
}
