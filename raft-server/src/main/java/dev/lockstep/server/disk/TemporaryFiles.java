package dev.lockstep.server.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;

/**
 * Chooses the directory for SQLite's temporary files (sorts, index builds and statement journals),
 * and measures them. The files are not visible there, because SQLite unlinks them right after
 * opening.
 *
 * <p>SQLite has one such directory for the whole process. It is {@code SQLITE_TMPDIR}, or else a
 * running node's data directory. The system's temporary directory is avoided, because it is often
 * small or kept in memory. Thread-safe.
 */
public final class TemporaryFiles {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryFiles.class);
  private static final String VARIABLE = "SQLITE_TMPDIR";

  /** How SQLite's names for temporary files begin. */
  private static final String PREFIX = "/etilqs_";

  /** The data directories of the nodes that run in this process. */
  private static final List<Path> OFFERED = new ArrayList<>();

  /** SQLite's setting before the first node started, which may be the application's. */
  private static String former = "";

  private static volatile Place place;

  /**
   * A directory for temporary files.
   *
   * @param isInMemory whether its files count against the memory of the machine or container
   */
  public record Place(Path directory, boolean isInMemory) {}

  private TemporaryFiles() {}

  /**
   * Offers a node's data directory until {@link #withdraw}. Of several nodes' directories, the one
   * with the most free space is used.
   */
  public static synchronized void offer(Path dataDirectory) throws IOException {
    try {
      if (OFFERED.isEmpty()) {
        former = setting();
      }
      OFFERED.add(dataDirectory);
      choose();
    } catch (SQLException e) {
      throw unusable(dataDirectory, e);
    }
  }

  /** Stops using a node's data directory. Does nothing if it has not been offered. */
  public static synchronized void withdraw(Path dataDirectory) {
    try {
      if (OFFERED.remove(dataDirectory)) {
        choose();
      }
    } catch (SQLException e) {
      LOG.warn("SQLite's temporary files stay in {}", dataDirectory, e);
    }
  }

  private static void choose() throws SQLException {
    Optional<File> named = OFFERED.isEmpty() ? Optional.empty() : named();
    Optional<Path> chosen =
        named
            .or(() ->
                OFFERED.stream()
                    .map(Path::toFile)
                    .filter(TemporaryFiles::isWritable)
                    .max(Comparator.comparingLong(File::getUsableSpace)))
            .map(directory -> directory.toPath().toAbsolutePath());
    place = chosen.map(directory -> new Place(directory, isInMemory(directory))).orElse(null);
    set(chosen.map(Path::toString).orElse(former));
  }

  private static Optional<File> named() {
    String name = System.getenv(VARIABLE);
    if (name == null || name.isEmpty()) {
      return Optional.empty();
    }
    if (!isWritable(new File(name))) {
      LOG.warn("{} is ignored, because {} is not a writable directory", VARIABLE, name);
      return Optional.empty();
    }
    return Optional.of(new File(name));
  }

  private static boolean isInMemory(Path directory) {
    try {
      return List.of("tmpfs", "ramfs").contains(Files.getFileStore(directory).type());
    } catch (IOException e) {
      LOG.debug("the file system of {} is not known", directory, e);
      return false;
    }
  }

  /** Returns where the temporary files go; empty if no node runs in this process. */
  public static Optional<Place> place() {
    return Optional.ofNullable(place);
  }

  /**
   * Returns the size of this process's temporary files, or -1 if it is unknown, as outside Linux.
   * Looks at every open file and socket.
   */
  public static long bytes() {
    long bytes = 0;
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        bytes += bytesIfTemporary(descriptor);
      }
      return bytes;
    } catch (IOException | DirectoryIteratorException e) {
      return -1;
    }
  }

  private static long bytesIfTemporary(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().contains(PREFIX)
          ? Files.size(descriptor)
          : 0;
    } catch (IOException e) {
      // The file has been closed meanwhile.
      return 0;
    }
  }

  /**
   * Makes a command without a node keep temporary files in the directory, if none of SQLite's
   * default directories is writable.
   */
  public static synchronized void fallBackTo(Path directory) throws IOException {
    boolean hasDefault =
        Stream.of(System.getenv(VARIABLE), System.getenv("TMPDIR"), "/var/tmp", "/usr/tmp", "/tmp")
            .anyMatch(name -> name != null && isWritable(new File(name)));
    try {
      if (OFFERED.isEmpty() && !hasDefault && !isWritable(new File("."))) {
        set(directory.toAbsolutePath().toString());
      }
    } catch (SQLException e) {
      throw unusable(directory, e);
    }
  }

  private static boolean isWritable(File directory) {
    return directory.isDirectory() && directory.canWrite();
  }

  private static IOException unusable(Path directory, SQLException cause) {
    return new IOException(
        "SQLite cannot keep temporary files in "
            + directory
            + ": name a writable directory by the variable "
            + VARIABLE,
        cause);
  }

  private static String setting() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      if (!statement.execute("PRAGMA temp_store_directory")) {
        return "";
      }
      try (ResultSet row = statement.getResultSet()) {
        return row.next() ? row.getString(1) : "";
      }
    }
  }

  /** Sets the directory for all connections. An empty name restores SQLite's default. */
  private static void set(String directory) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA temp_store_directory = '" + directory.replace("'", "''") + "'");
    }
  }

  private static Connection connect() throws SQLException {
    return new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
  }
}
