package dev.lockstep.server.log.jraft.storage;

import dev.lockstep.server.thread.DaemonThreads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Set;

/**
 * Runs {@link LogConverter} in a JVM that has RocksDB on its class path. The {@code lockstep}
 * command omits RocksDB from its own class path, and so starts a child process. An application that
 * includes RocksDB converts in its own JVM.
 */
final class ConverterProcess {
  /**
   * Environment variables that the child process must not inherit, because the agents, ports and
   * heap sizes they set are meant for the node.
   */
  private static final Set<String> JAVA_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** The version of RocksDB that the conversion is tested with. */
  static final String ROCKSDB_VERSION = "10.10.1.1";

  private ConverterProcess() {}

  static void convert(Path source, Path target) throws IOException {
    if (ConverterProcess.class.getClassLoader().getResource("org/rocksdb/RocksDB.class") != null) {
      LogConverter.run(source, target);
    } else {
      run(installedRocksDb(), source, target);
    }
  }

  /**
   * Finds the RocksDB jar of an installation. It is in the directory {@code upgrade}, next to the
   * directory that holds this class's jar.
   */
  private static Path installedRocksDb() throws IOException {
    CodeSource own = ConverterProcess.class.getProtectionDomain().getCodeSource();
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(
            Path.of(own.getLocation().toURI()).getParent().resolveSibling("upgrade"),
            "rocksdbjni-*.jar")) {
      return jars.iterator().next();
    } catch (IOException | URISyntaxException | RuntimeException e) {
      throw new IOException(
          "it is a log of Lockstep 0.1.0, whose conversion needs RocksDB. Add the dependency"
              + " org.rocksdb:rocksdbjni:"
              + ROCKSDB_VERSION
              + " to the application for one start, or put its jar into the directory 'upgrade' of"
              + " the installation",
          e);
    }
  }

  private static void run(Path rocksDb, Path source, Path target) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
            "-cp",
            System.getProperty("java.class.path") + File.pathSeparator + rocksDb,
            ConverterProcess.class.getName(),
            source.toString(),
            target.toString());
    builder.environment().keySet().removeAll(JAVA_VARIABLES);
    Process process = builder.redirectErrorStream(true).start();
    try (InputStream output = process.getInputStream()) {
      String said = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new IOException(said + " (exit code " + process.exitValue() + " of the converter)");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  public static void main(String[] arguments) {
    DaemonThreads.create("lockstep-parent", ConverterProcess::endWithParent).start();
    try {
      LogConverter.run(Path.of(arguments[0]), Path.of(arguments[1]));
    } catch (IOException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  /** Halts this JVM when standard input ends, which happens when the parent process exits. */
  private static void endWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // A read error also means that the parent has exited.
    }
    Runtime.getRuntime().halt(1);
  }
}
