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

  /** The room that SQLite's unpacked library needs. */
  private static final long LIBRARY_BYTES = 2_000_000;

  private NativeLibraries() {}

  /**
   * Loads SQLite's native library once per process, from the given directory if possible.
   *
   * @param directory a directory used only by this process; files left by an earlier process are
   *     deleted
   * @throws IOException if the library cannot be loaded from any directory; the message explains
   *     the remedy
   */
  public static synchronized void load(Path directory) throws IOException {
    if (!isChosen()) {
      if (Files.exists(directory)) {
        new FileOperations().deleteTree(directory);
      }
      PrivateFiles.createDirectories(directory);
      if (mayRunFrom(directory) && directory.toFile().getUsableSpace() >= LIBRARY_BYTES) {
        System.setProperty(SQLITE, directory.toString());
        if (!mayRunFrom(system())) {
          // Unpack Netty's native library here too, or Netty would fall back to its slower Java
          // transport.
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
   * If the system's temporary directory is unusable, makes SQLite unpack its native library into
   * the first usable one of the given directories. Meant for commands that have no data directory.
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

  /** Whether executable files can be created in the directory. */
  public static boolean mayRunFrom(Path directory) {
    try {
      Path file = Files.createTempFile(directory, "lockstep-", ".so");
      try {
        // On a file system mounted with noexec, a file is not executable even with the permission
        // set.
        return file.toFile().setExecutable(true) && Files.isExecutable(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      return false;
    }
  }
}
