package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The command line of Lockstep in a process of its own, with a choice of its libraries. */
record Program(String classPath) {
  /** With the libraries of this build. */
  static final Program CURRENT = new Program(System.getProperty("java.class.path"));

  /** How a process ended, and what it wrote to both of its streams. */
  record Result(int exitCode, String output) {}

  /** With another version of one library: a jar that the module's build has copied. */
  static Program with(String jar) {
    Path file = Path.of("target/other-versions", jar).toAbsolutePath();
    assertThat(file).exists();
    return new Program(file + File.pathSeparator + CURRENT.classPath());
  }

  List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(equals(CURRENT) ? ClassArchive.options() : List.of("-cp", classPath));
    command.add("dev.lockstep.server.cli.Main");
    command.addAll(arguments);
    return command;
  }

  /** Runs a command to its end. */
  Result run(Path directory, List<String> arguments) throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "output", ".txt");
    Process process =
        new ProcessBuilder(command(arguments))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s has ended", arguments).isTrue();
      return new Result(process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
