package dev.lockstep.testkit.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the soak test in a child JVM, and ends it if its heartbeat stops. The test's own time limits
 * cannot do that, because they freeze with their JVM.
 */
public final class Watchdog {
  private static final String HEARTBEAT_PROPERTY = "lockstep.soak.heartbeat";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Duration silenceMax;
  private final Duration dumpTimeMax;
  private final Path stacks;

  /**
   * Creates a watchdog.
   *
   * @param dumpTimeMax how long each JVM may take to tell its stacks
   * @param stacks the directory for the stacks, which is created only after a freeze
   */
  Watchdog(Duration silenceMax, Duration dumpTimeMax, Path stacks) {
    this.silenceMax = silenceMax;
    this.dumpTimeMax = dumpTimeMax;
    this.stacks = stacks;
  }

  /** Takes the arguments of {@link Soak}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path stacks = Path.of("target", "soak-stacks-" + System.currentTimeMillis());
    System.exit(
        new Watchdog(Duration.ofMinutes(5), Duration.ofSeconds(20), stacks)
            .run(Soak.class, arguments));
  }

  /** Tells the watchdog of this JVM, if it has one, that it still runs. */
  static void beat() {
    String heartbeat = System.getProperty(HEARTBEAT_PROPERTY);
    if (heartbeat == null) {
      return;
    }
    try {
      Files.setLastModifiedTime(Path.of(heartbeat), FileTime.from(Instant.now()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the program's exit code, or 1 if it has frozen. */
  int run(Class<?> program, String... arguments) throws IOException, InterruptedException {
    Path heartbeat = Files.createTempFile("lockstep-soak", ".heartbeat");
    heartbeat.toFile().deleteOnExit();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("-D" + HEARTBEAT_PROPERTY + "=" + heartbeat);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
    command.addAll(List.of(arguments));
    Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
    Thread output = Thread.ofPlatform().daemon().start(() -> forwardOutput(child));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(child)));
    try {
      if (endsWithoutFreezing(child, heartbeat)) {
        output.join(dumpTimeMax);
        return child.exitValue();
      }
      dumpStacks(child);
      System.out.printf(
          "FAILED: the test has stood still for %d s. The stacks are in %s%n",
          silenceMax.toSeconds(), stacks);
      return 1;
    } finally {
      kill(child);
    }
  }

  /** Counts polls and not time, so that a suspended machine does not look like a freeze. */
  private boolean endsWithoutFreezing(Process child, Path heartbeat)
      throws IOException, InterruptedException {
    FileTime lastBeat = Files.getLastModifiedTime(heartbeat);
    long silentPolls = 0;
    while (!child.waitFor(POLL_INTERVAL)) {
      FileTime beat = Files.getLastModifiedTime(heartbeat);
      silentPolls = beat.equals(lastBeat) ? silentPolls + 1 : 0;
      lastBeat = beat;
      if (silentPolls > silenceMax.dividedBy(POLL_INTERVAL)) {
        return false;
      }
    }
    return true;
  }

  private static void forwardOutput(Process child) {
    child.inputReader().lines().forEach(System.out::println);
  }

  private void dumpStacks(Process child) throws IOException, InterruptedException {
    Files.createDirectories(stacks);
    for (ProcessHandle process : withDescendants(child)) {
      // A JVM that is stuck at a safepoint does not answer, but the kernel knows where it waits.
      Files.write(stacks.resolve(process.pid() + ".kernel"), waitsOf(process));
      if (process.info().command().orElse("").endsWith("/java")) {
        Jcmd.run(process, "Thread.print", stacks.resolve(process.pid() + ".java"), dumpTimeMax);
      }
    }
  }

  /** Returns the command line, and for each thread the kernel's function in which it waits. */
  private static List<String> waitsOf(ProcessHandle process) {
    List<String> lines = new ArrayList<>(List.of(process.info().commandLine().orElse("")));
    try (Stream<Path> threads = Files.list(Path.of("/proc", process.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        String name = Files.readString(thread.resolve("comm")).strip();
        lines.add(name + ": " + Files.readString(thread.resolve("wchan")));
      }
    } catch (IOException | UncheckedIOException ended) {
      lines.add(ended.toString());
    }
    return lines;
  }

  private static void kill(Process child) {
    if (child.isAlive()) {
      withDescendants(child).forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static List<ProcessHandle> withDescendants(Process child) {
    return Stream.concat(Stream.of(child.toHandle()), child.descendants()).toList();
  }
}
