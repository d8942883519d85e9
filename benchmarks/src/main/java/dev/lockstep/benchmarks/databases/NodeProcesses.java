package dev.lockstep.benchmarks.databases;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of a local cluster. Reads {@code /proc}, so it needs Linux. */
final class NodeProcesses implements AutoCloseable {
  private final Path directory;
  private final Map<String, NodeConfig.Member> members = new TreeMap<>();
  private final Map<String, Process> processes = new TreeMap<>();

  NodeProcesses(Path directory) {
    this.directory = directory;
  }

  void start(int count, List<String> jvmOptions) throws IOException {
    List<Integer> ports = FreePorts.find(2 * count);
    List<String> addresses =
        IntStream.range(0, count)
            .mapToObj(
                i -> "n%d=127.0.0.1:%d:%d".formatted(i + 1, ports.get(2 * i), ports.get(2 * i + 1)))
            .toList();
    for (String address : addresses) {
      NodeConfig.Member member = NodeConfig.Member.parse(address);
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(jvmOptions);
      command.addAll(
          List.of(
              "-cp",
              System.getProperty("java.class.path"),
              CuttableNode.class.getName(),
              member.id(),
              directory.resolve(member.id()).toString()));
      command.addAll(addresses);
      members.put(member.id(), member);
      processes.put(
          member.id(),
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve(member.id() + ".log").toFile())
              .start());
    }
  }

  Set<String> ids() {
    return members.keySet();
  }

  String url(String database) {
    return members.values().stream()
        .map(member -> member.host() + ":" + member.clientPort())
        .collect(
            Collectors.joining(",", "jdbc:lockstep://", "/" + database + "?failoverTimeout=120"));
  }

  /** Returns the statuses of the nodes that answer, without asking {@code except}. */
  List<Map<String, String>> statuses(String except) {
    List<Map<String, String>> statuses = new ArrayList<>();
    for (NodeConfig.Member member : members.values()) {
      if (!member.id().equals(except)) {
        try (AdminClient client =
            AdminClient.open(member.host(), member.clientPort(), "", 5_000).client()) {
          statuses.add(client.status());
        } catch (IOException e) {
          // The node is still starting.
        }
      }
    }
    return statuses;
  }

  void freeze(String node, boolean frozen) throws IOException, InterruptedException {
    if (new ProcessBuilder(
                "kill", frozen ? "-STOP" : "-CONT", String.valueOf(processes.get(node).pid()))
            .start()
            .waitFor()
        != 0) {
      throw new IOException("no signal was sent to " + node);
    }
  }

  void cutOff(String node, boolean cut) throws IOException {
    for (Process process : processes.values()) {
      process
          .getOutputStream()
          .write(
              ((cut ? members.get(node).raftPort() : 0) + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    }
  }

  /** Watches the nodes for some seconds, and prints what each uses. */
  void printUsage(int seconds) throws IOException, InterruptedException {
    Map<String, Long> millisBefore = new HashMap<>();
    Map<String, Long> writtenBefore = new HashMap<>();
    for (String node : ids()) {
      millisBefore.put(node, processorMillis(node));
      writtenBefore.put(node, number(node, "io", "write_bytes:"));
    }
    TimeUnit.SECONDS.sleep(seconds);
    for (String node : ids()) {
      System.out.printf(
          Locale.ROOT,
          "  %s: %5.1f %% of a core, %d threads, %d MiB resident, %.1f MiB on disk, %d KiB/s"
              + " written%n",
          node,
          (processorMillis(node) - millisBefore.get(node)) / (10.0 * seconds),
          number(node, "status", "Threads:"),
          number(node, "status", "VmRSS:") >> 10,
          bytes(directory.resolve(node).toFile()) / 1048576.0,
          (number(node, "io", "write_bytes:") - writtenBefore.get(node)) / 1024 / seconds);
    }
  }

  private long processorMillis(String node) {
    return processes.get(node).info().totalCpuDuration().orElseThrow().toMillis();
  }

  private long number(String node, String file, String label) throws IOException {
    return Files.readAllLines(Path.of("/proc", String.valueOf(processes.get(node).pid()), file))
        .stream()
        .filter(line -> line.startsWith(label))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  private static long bytes(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(NodeProcesses::bytes).sum();
  }

  @Override
  public void close() {
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
