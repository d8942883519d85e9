package dev.lockstep.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs containers as plain processes. Each has a loopback address in place of 0.0.0.0, and the
 * paths in its variables and arguments lead to the directories behind its mounts.
 */
final class SimulatedContainers implements AutoCloseable {
  private static final Path COMMANDS = Path.of("src/test/sh/container-commands").toAbsolutePath();

  private final Path directory;
  private final Map<String, Process> running = new HashMap<>();

  /** A random part of 127.0.0.0/8, so that tests that run side by side can use the same ports. */
  private final String network = "127." + randomOctet() + "." + randomOctet() + ".";

  SimulatedContainers(Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(Files.createDirectories(directory).resolve("hosts"), "");
    String java =
        QuickJava.quoted(
            QuickJava.command("-Xmx256m", "-Djdk.net.hosts.file=" + directory.resolve("hosts")));
    writeScript(directory.resolve("bin/lockstep"), List.of("exec " + java + " \"$@\""));
  }

  private static int randomOctet() {
    return ThreadLocalRandom.current().nextInt(1, 255);
  }

  /** Returns the commands after which {@code kubectl} and {@code docker} mean these containers. */
  String shellSetup() {
    return "CONTAINERS=%s\nsource %s\n"
        .formatted(quoted(directory.toString()), quoted(COMMANDS.toString()));
  }

  Path secrets() {
    return directory.resolve("secrets");
  }

  Path volumes() {
    return directory.resolve("volumes");
  }

  /** Gives the containers their addresses and volumes, and starts them. */
  void start(List<ContainerSpec> containers) throws IOException {
    List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
    for (ContainerSpec container : containers) {
      String address = network + hosts.size();
      hosts.add(address + " " + container.host());
      create(container, address);
    }
    Files.write(directory.resolve("hosts"), hosts);
    for (ContainerSpec container : containers) {
      start(container.name());
    }
  }

  private void create(ContainerSpec container, String address) throws IOException {
    List<String> script = new ArrayList<>();
    script.add("export POD_IP=" + address);
    // On a busy machine, the default causes one election after another.
    script.add("export LOCKSTEP_ELECTION_TIMEOUT_MILLIS=3000");
    script.add("export PATH=" + quoted(directory.resolve("bin").toString()) + ":$PATH");
    container
        .environment()
        .forEach((name, value) -> {
          String simulated = value.equals("0.0.0.0") ? address : outside(container, value);
          script.add("export " + name + "=" + quoted(simulated));
        });
    for (Map.Entry<String, Path> mount : container.mounts().entrySet()) {
      Files.createDirectories(mount.getValue());
    }
    Path secrets = container.mounts().get("/secrets");
    script.add("exec \"${@/#'/secrets'/" + quoted(secrets.toString()) + "}\"");
    Path exec = directory.resolve(container.name()).resolve("exec");
    writeScript(exec, script);
    writeScript(
        exec.resolveSibling("ready"),
        List.of(quoted(exec.toString()) + " " + QuickJava.quoted(container.readiness())));
  }

  /** Translates a path in the container. A bucket becomes a volume, and other text stays. */
  private String outside(ContainerSpec container, String value) {
    if (value.startsWith("s3://")) {
      return volumes().resolve("archive").toString();
    }
    if (!value.startsWith("/")) {
      return value;
    }
    Path path = Path.of(value);
    return container.mounts().entrySet().stream()
        .filter(mount -> path.startsWith(mount.getKey()))
        .map(mount -> mount.getValue().resolve(Path.of(mount.getKey()).relativize(path)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(value + " is on no volume"))
        .toString();
  }

  void start(String name) throws IOException {
    running.put(
        name,
        new ProcessBuilder(directory.resolve(name).resolve("exec").toString(), "lockstep", "start")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()))
            .start());
  }

  Path log(String name) {
    return directory.resolve(name).resolve("log");
  }

  void kill(String name) {
    running.remove(name).destroyForcibly().onExit().join();
  }

  private static void writeScript(Path file, List<String> lines) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/usr/bin/env bash\n" + String.join("\n", lines) + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static String quoted(String word) {
    return QuickJava.quoted(List.of(word));
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }
}
