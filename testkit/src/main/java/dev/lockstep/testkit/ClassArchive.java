package dev.lockstep.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halves the processor time in which a child JVM of Lockstep's own tests starts, by class data
 * sharing. An archive costs as much as ten starts save, so it is made only if the system property
 * {@value #REHEARSAL} names a main class. That class gets a directory as its argument, and the
 * classes that it loads are archived. All test JVMs of a module share the files. Thread-safe.
 */
public final class ClassArchive {
  /** The system property that names the rehearsal's main class. */
  public static final String REHEARSAL = "lockstep.testkit.rehearsal";

  /** Where the archives are, with the output of the programs that made them. */
  public static final Path DIRECTORY = Path.of("target", "class-archives").toAbsolutePath();

  private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);
  private static final Path CLASS_LIST = DIRECTORY.resolve("classes.txt");
  private static final int PROGRAM_MINUTES_MAX = 6;
  private static final Map<String, List<String>> OPTIONS = new HashMap<>();

  private ClassArchive() {}

  /** Returns whether this run of tests uses archives. */
  public static boolean isEnabled() {
    return System.getProperty(REHEARSAL) != null;
  }

  /** Returns the options that give a JVM the class path of this one. */
  public static List<String> options() {
    return options(ownClassPath());
  }

  /** Returns the options that give a JVM this class path, and its archive if there is one. */
  public static synchronized List<String> options(String classPath) {
    return isEnabled()
        ? OPTIONS.computeIfAbsent(classPath, ClassArchive::withArchive)
        : List.of("-cp", classPath);
  }

  private static List<String> withArchive(String classPath) {
    // Only jars can be archived, and they must begin the class path.
    List<String> entries = new ArrayList<>(jarsOf(classPath));
    String jars = String.join(File.pathSeparator, entries);
    entriesOf(classPath).filter(ClassArchive::isDirectory).forEach(entries::add);
    try {
      return List.of(
          "-XX:SharedArchiveFile=" + archiveOf(jars),
          "-Xlog:cds*=off",
          // The test's own JVM verifies the classes.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-cp",
          String.join(File.pathSeparator, entries));
    } catch (IOException e) {
      LOG.warn("child JVMs start without an archive of classes", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.of("-cp", classPath);
  }

  private static Path archiveOf(String jars) throws IOException, InterruptedException {
    Files.createDirectories(DIRECTORY);
    try (FileChannel channel = FileChannel.open(DIRECTORY.resolve("lock"), CREATE, WRITE);
        FileLock lock = channel.lock()) {
      long listedMillis = CLASS_LIST.toFile().lastModified();
      if (listedMillis == 0
          || jarsOf(ownClassPath()).stream()
              .anyMatch(jar -> new File(jar).lastModified() > listedMillis)) {
        deleteArchives();
        rehearse();
      }
      Path archive = DIRECTORY.resolve(Integer.toHexString(jars.hashCode()) + ".jsa");
      if (!Files.exists(archive)) {
        Path unfinished = DIRECTORY.resolve("unfinished.jsa");
        runJava(
            "dump",
            "-Xshare:dump",
            "-XX:ErrorFile=" + DIRECTORY.resolve("crash.log"),
            "-XX:SharedClassListFile=" + CLASS_LIST,
            "-XX:SharedArchiveFile=" + unfinished,
            "-cp",
            jars);
        Files.move(unfinished, archive);
      }
      return archive;
    }
  }

  private static void deleteArchives() throws IOException {
    try (DirectoryStream<Path> archives = Files.newDirectoryStream(DIRECTORY, "*.jsa")) {
      for (Path archive : archives) {
        Files.delete(archive);
      }
    }
  }

  private static void rehearse() throws IOException, InterruptedException {
    Path place = Files.createTempDirectory(DIRECTORY, "rehearsal");
    Path loaded = place.resolve("loaded.txt");
    try {
      runJava(
          "rehearsal",
          "-XX:DumpLoadedClassList=" + loaded,
          "-Djava.io.tmpdir=" + place,
          "-cp",
          ownClassPath(),
          System.getProperty(REHEARSAL),
          place.toString());
    } catch (IOException e) {
      LOG.warn("the archive gets only the classes that were loaded so far", e);
    }
    // The last line may be incomplete.
    List<String> lines = Files.readAllLines(loaded);
    Files.write(
        CLASS_LIST,
        lines.stream()
            .limit(Math.max(0, lines.size() - 1))
            // Classes of signed jars are not archived, and checking their signatures takes long.
            .filter(line -> !line.contains("org/bouncycastle/"))
            .toList());
  }

  private static void runJava(String name, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(arguments));
    Path output = DIRECTORY.resolve(name + ".log");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (!process.waitFor(PROGRAM_MINUTES_MAX, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new IOException("the " + name + " has failed; see " + output);
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static String ownClassPath() {
    return System.getProperty("java.class.path");
  }

  private static List<String> jarsOf(String classPath) {
    return entriesOf(classPath).filter(entry -> !isDirectory(entry)).toList();
  }

  private static Stream<String> entriesOf(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator));
  }

  private static boolean isDirectory(String entry) {
    return !entry.endsWith(".jar") && !entry.endsWith("*");
  }
}
