package dev.lockstep.server.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Chooses where the native libraries of SQLite and Netty are unpacked. Their default, the system's
 * temporary directory, may be read-only or mounted noexec, and killed processes leave files there.
 */
public final class NativeLibraries {
  private static final String SQLITE = "org.sqlite.tmpdir";
  private static final String SQLITE_PATH = "org.sqlite.lib.path";
  private static final String NETTY = "io.netty.native.workdir";
  private static final String SYSTEM = "java.io.tmpdir";

  private NativeLibraries() {}

  /**
   * Loads SQLite's native library once per process, from the given directory if possible.
   *
   * @param directory for this process alone; what a former one has left there is removed
   * @throws IOException if it can be loaded from nowhere; the message says what to do
   */
  public static synchronized void load(Path directory) throws IOException {
    if (!isChosen()) {
      if (Files.exists(directory)) {
        new FileOperations().deleteTree(directory);
      }
      PrivateFiles.createDirectories(directory);
      if (mayRunFrom(directory)) {
        System.setProperty(SQLITE, directory.toString());
        if (!mayRunFrom(system())) {
          // Otherwise Netty would fall back to its slower Java transport.
          System.getProperties().putIfAbsent(NETTY, directory.toString());
        }
      } else if (!mayRunFrom(system())) {
        throw new IOException(notLoaded(directory));
      }
    }
    try {
      if (SQLiteJDBCLoader.initialize()) {
        return;
      }
    } catch (Exception e) {
      throw new IOException(notLoaded(directory), e);
    }
    throw new IOException(notLoaded(directory));
  }

  private static String notLoaded(Path directory) {
    return "SQLite's native library cannot be loaded, neither from "
        + directory
        + " nor from "
        + system()
        + ": one of them must be writable, have 2 MB free, and not be mounted with noexec; or name"
        + " another directory with JAVA_OPTS=-Dorg.sqlite.tmpdir=DIR";
  }

  /**
   * For commands without a data directory: unpacks SQLite's library in the first usable one of
   * these directories if the system's temporary directory is unusable.
   */
  public static synchronized void avoidUnusableDirectory(List<Path> others) {
    if (!isChosen() && !mayRunFrom(system())) {
      others.stream()
          .filter(NativeLibraries::mayRunFrom)
          .findFirst()
          .ifPresent(directory -> System.setProperty(SQLITE, directory.toString()));
    }
  }

  private static boolean isChosen() {
    return Stream.of(SQLITE, SQLITE_PATH).anyMatch(name -> System.getProperty(name) != null);
  }

  private static Path system() {
    return Path.of(System.getProperty(SYSTEM));
  }

  /** Whether files can be made there that the system would run. */
  public static boolean mayRunFrom(Path directory) {
    try {
      Path file = Files.createTempFile(directory, "lockstep-", ".so");
      try {
        // Not allowed for any file on a disk that is mounted with noexec.
        return file.toFile().setExecutable(true) && Files.isExecutable(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      return false;
    }
  }
}
