package dev.lockstep.server.cli.common;

import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.server.disk.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Loads SQLite for commands that open a database file, even on a read-only system. */
public final class SqliteLibrary {
  private SqliteLibrary() {}

  /**
   * Sees to it that SQLite can be loaded, and has room for temporary files.
   *
   * @param own where the command writes anyway; used only if the usual directories cannot be
   * @throws IOException if there is no place for the library; the message says what to do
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
