package dev.lockstep.server.cli.common;

import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.server.disk.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads SQLite's native library for command-line commands that open a database file. Falls back to
 * another directory if the usual temporary directories are unusable, as on a read-only file system.
 */
public final class SqliteLibrary {
  private SqliteLibrary() {}

  /**
   * Ensures that SQLite has usable directories for its native library and its temporary files.
   *
   * @param own a path that the command writes to anyway; the fallback if the usual directories are
   *     unusable
   * @throws IOException if the library cannot be loaded from any directory; the message suggests a
   *     remedy
   */
  public static void require(Path own) throws IOException {
    Path existing = own.toAbsolutePath();
    while (existing.getParent() != null && !existing.toFile().isDirectory()) {
      existing = existing.getParent();
    }
    NativeLibraries.avoidUnusableDirectory(List.of(existing));
    Path system = Path.of(System.getProperty("java.io.tmpdir"));
    if (Stream.of("org.sqlite.tmpdir", "org.sqlite.lib.path")
            .allMatch(chosen -> System.getProperty(chosen) == null)
        && !NativeLibraries.mayRunFrom(system)) {
      throw new IOException(
          "SQLite's native library cannot be loaded, neither from "
              + existing
              + " nor from "
              + system
              + ": name a directory that is writable and not mounted with noexec by"
              + " JAVA_OPTS=-Dorg.sqlite.tmpdir=DIR");
    }
    if (existing.toFile().canWrite()) {
      TemporaryFiles.fallBackTo(existing);
    }
  }
}
