package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The machines db1 to db4, each a directory with a loopback address of its own. A script replaces
 * the commands that would reach other machines or change the system.
 */
final class SimulatedMachines implements AutoCloseable {
  private static final int COUNT = 4;
  private static final Path SCRIPT = Path.of("src/test/sh/simulated-command").toAbsolutePath();
  private static final List<String> COMMANDS =
      List.of("scp", "ssh", "sudo", "id", "useradd", "chown", "systemctl");

  private final Path directory;

  /** A random part of 127.0.0.0/8, so that tests that run side by side can use the same ports. */
  private final String network = "127." + randomOctet() + "." + randomOctet() + ".";

  SimulatedMachines(Path directory) throws IOException {
    this.directory = directory;
    // The shell would skip a script that it cannot run, and find the real commands.
    assertThat(SCRIPT).isExecutable();
    Path bin = Files.createDirectories(directory.resolve("bin"));
    for (String command : COMMANDS) {
      Files.createSymbolicLink(bin.resolve(command), SCRIPT);
    }
    List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
    for (int i = 1; i <= COUNT; i++) {
      Files.createDirectories(file("db" + i, "home"));
      Files.createDirectories(file("db" + i, "etc"));
      hosts.add(network + i + " db" + i);
    }
    Files.write(directory.resolve("hosts"), hosts);
    Files.createFile(directory.resolve("pids"));
  }

  private static int randomOctet() {
    return ThreadLocalRandom.current().nextInt(1, 255);
  }

  /** Throws if another program listens at this port on all addresses. */
  void requireFreePort(int port) throws IOException {
    new ServerSocket(port, 1, InetAddress.getByName(network + 1)).close();
  }

  Path file(String host, String path) {
    return directory.resolve(host).resolve(path);
  }

  /** Returns the variables with which a shell and its Java programs see these machines. */
  Map<String, String> environment() {
    return Map.of(
        "MACHINES",
        directory.toString(),
        "PATH",
        directory.resolve("bin") + ":" + System.getenv("PATH"),
        // On a busy machine, the default causes one election after another.
        "LOCKSTEP_ELECTION_TIMEOUT_MILLIS",
        "3000",
        "JAVA_HOME",
        QuickJava.home(),
        "JAVA_OPTS",
        QuickJava.OPTIONS + " -Xmx256m -Djdk.net.hosts.file=" + directory.resolve("hosts"));
  }

  /** Kills the services that were started. */
  @Override
  public void close() throws IOException {
    for (String pid : Files.readAllLines(directory.resolve("pids"))) {
      ProcessHandle.of(Long.parseLong(pid))
          // The id of a service that has ended may belong to another process by now.
          .filter(this::isService)
          .ifPresent(this::kill);
    }
  }

  private boolean isService(ProcessHandle process) {
    return process.info().commandLine().orElse("").contains(directory.toString());
  }

  private void kill(ProcessHandle service) {
    service.destroyForcibly();
    await().atMost(Duration.ofMinutes(5)).until(() -> !isService(service));
  }
}
