package dev.lockstep.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The archive, unpacked as an operator does it.
 *
 * @param home the directory that was in it
 * @param environment what the program is started with
 */
record Installation(Path home, Map<String, String> environment) {
  /** What a process said and ended with. */
  record Run(int exitCode, String out, String err) {}

  static Installation unpack(Path directory) throws IOException, InterruptedException {
    Run run = run(directory, Map.of(), "tar", "-xzf", archive().toString());
    if (run.exitCode() != 0) {
      throw new IOException(run.err());
    }
    try (Stream<Path> unpacked = Files.list(directory)) {
      return new Installation(
          unpacked.filter(Files::isDirectory).findFirst().orElseThrow().toRealPath(),
          Map.of("JAVA_OPTS", QuickJava.OPTIONS));
    }
  }

  /** For tests that are neither about the choice of Java nor about the installation's files. */
  Installation withQuickJava() {
    return new Installation(
        home, Map.of("JAVA_OPTS", QuickJava.OPTIONS, "JAVA_HOME", QuickJava.home()));
  }

  /** Prepares a command that goes on running. */
  ProcessBuilder process(String... args) {
    ProcessBuilder builder = new ProcessBuilder(program().toString());
    builder.command().addAll(List.of(args));
    builder.environment().putAll(environment);
    return builder;
  }

  static Path archive() throws IOException {
    try (Stream<Path> built = Files.list(Path.of("target"))) {
      return built
          .filter(file -> file.toString().endsWith(".tar.gz"))
          .findFirst()
          .orElseThrow(() -> new IOException("no archive in target: mvn package makes it"))
          .toAbsolutePath();
    }
  }

  Path program() {
    return home.resolve("bin/lockstep");
  }

  Run lockstep(String... args) throws IOException, InterruptedException {
    return lockstep(Map.of(), args);
  }

  /**
   * @param variables set beside what the test has; an empty value removes the variable
   */
  Run lockstep(Map<String, String> variables, String... args)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program().toString()));
    command.addAll(List.of(args));
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(variables);
    return run(home, all, command.toArray(String[]::new));
  }

  static Run run(Path directory, Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile("run", ".out");
    Path err = Files.createTempFile("run", ".err");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile());
      builder.environment().put("JAVA_OPTS", QuickJava.OPTIONS);
      environment.forEach((name, value) -> {
        if (value.isEmpty()) {
          builder.environment().remove(name);
        } else {
          builder.environment().put(name, value);
        }
      });
      Process process = builder.start();
      try {
        process.getOutputStream().close();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
          throw new IOException(String.join(" ", command) + " goes on after five minutes");
        }
      } finally {
        process.destroyForcibly();
      }
      return new Run(process.exitValue(), text(out), text(err));
    } finally {
      Files.delete(out);
      Files.delete(err);
    }
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.UTF_8);
  }
}
