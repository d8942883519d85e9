package dev.lockstep.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The program {@code lockstep} in a process with a small heap. */
final class LockstepProcess implements AutoCloseable {
  private static final Pattern WEB_PORT = Pattern.compile("the web port is at (\\S+/)\\R");

  private final Process process;
  private final Path output;

  LockstepProcess(Path directory, String... arguments) throws IOException {
    this(directory, 256, arguments);
  }

  LockstepProcess(Path directory, int heapMib, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMib + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.lockstep.server.cli.Main"));
    command.addAll(List.of(arguments));
    output = Files.createTempFile(directory, "lockstep", ".log");
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  URI awaitWebPort() throws IOException {
    await()
        .atMost(TestPorts.PATIENCE)
        .until(() -> !process.isAlive() || WEB_PORT.matcher(output()).find());
    Matcher line = WEB_PORT.matcher(output());
    assertThat(line.find()).as(output()).isTrue();
    return URI.create(line.group(1));
  }

  int awaitExit() throws InterruptedException {
    return process.waitFor();
  }

  String output() throws IOException {
    return new String(Files.readAllBytes(output), UTF_8);
  }

  /** Kills the process. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
