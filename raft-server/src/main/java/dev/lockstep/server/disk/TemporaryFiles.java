package dev.lockstep.server.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;

/**
 * Ensures that SQLite has a directory for temporary files (sorts, index builds and statement
 * journals). Without one, a large query causes an I/O error that stops each node it is sent to.
 */
public final class TemporaryFiles {
  private TemporaryFiles() {}

  /**
   * Makes all SQLite connections of this process keep temporary files in the directory, if none of
   * SQLite's default directories is writable. The files are not visible there, because SQLite
   * unlinks them right after opening.
   */
  public static synchronized void fallBackTo(Path directory) throws IOException {
    if (isAnyWritable()) {
      return;
    }
    String quoted = directory.toAbsolutePath().toString().replace("'", "''");
    try (Connection connection = new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA temp_store_directory = '" + quoted + "'");
    } catch (SQLException e) {
      throw new IOException(
          "SQLite can keep temporary files neither in /tmp nor in "
              + directory
              + ": name a writable directory by the variable SQLITE_TMPDIR",
          e);
    }
  }

  /** Whether any of SQLite's default temporary directories on Unix is writable. */
  private static boolean isAnyWritable() {
    return Stream.of(
            System.getenv("SQLITE_TMPDIR"),
            System.getenv("TMPDIR"),
            "/var/tmp",
            "/usr/tmp",
            "/tmp",
            ".")
        .filter(Objects::nonNull)
        .map(File::new)
        .anyMatch(each -> each.isDirectory() && each.canWrite());
  }
}
