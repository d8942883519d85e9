package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.testkit.ClassArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Starts {@code lockstep} in child JVMs with as little processor time as possible. */
public final class QuickJava {
  /** What runs for seconds needs half the processor time with the quick compiler. */
  static final String OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** Null until it is needed. */
  private static Path home;

  private QuickJava() {}

  /** Returns the command that runs the program from the test's class path. */
  public static List<String> command(String... javaOptions) {
    List<String> command = new ArrayList<>(List.of(JAVA.toString()));
    command.addAll(List.of(OPTIONS.split(" ")));
    command.addAll(List.of(javaOptions));
    command.addAll(ClassArchive.options());
    command.add(Main.class.getName());
    return command;
  }

  /** Returns words as a shell must be given them. */
  static String quoted(List<String> words) {
    return words.stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns a JAVA_HOME for {@code bin/lockstep}. A {@link ClassArchive} fits only the files that
   * it was made from, so this Java runs those in place of an installation's identical copies.
   */
  static synchronized String home() {
    if (!ClassArchive.isEnabled()) {
      return System.getProperty("java.home");
    }
    try {
      if (home == null) {
        home = writeHome(sharedLibraries());
      }
      return home.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static Path writeHome(Path libraries) throws IOException {
    String script =
        """
        #!/usr/bin/env bash
        arguments=()
        while [ $# -gt 0 ]; do
          if [[ $1 = -cp && $2 = */lib/\\* ]] && diff -rq "${2%%/*}" %s >/dev/null 2>&1; then
            arguments+=(%s)
            shift
          else
            arguments+=("$1")
          fi
          shift
        done
        exec %s "${arguments[@]}"
        """
            .formatted(
                quoted(List.of(libraries.toString())),
                quoted(ClassArchive.options(libraries + "/*")),
                quoted(List.of(JAVA.toString())));
    Path directory = Files.createTempDirectory(ClassArchive.DIRECTORY, "java");
    Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
    Files.writeString(java, script);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return directory;
  }

  /** Unpacks the distribution once for all test JVMs. */
  private static Path sharedLibraries() throws IOException, InterruptedException {
    long builtMillis = Files.getLastModifiedTime(Installation.archive()).toMillis();
    Path shared = Files.createDirectories(ClassArchive.DIRECTORY).resolve("home-" + builtMillis);
    if (!Files.exists(shared)) {
      Path own = Installation.unpack(Files.createTempDirectory(shared.getParent(), "new")).home();
      // The renaming fails if another JVM was faster.
      if (!own.toFile().renameTo(shared.toFile())) {
        assertThat(shared).isDirectory();
      }
      StateCopy.remove(own.getParent());
    }
    return shared.resolve("lib");
  }
}
