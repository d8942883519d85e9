package dev.lockstep.sql.runtime.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Checks the version of SQLite on the class path, which the application's build may have chosen
 * instead of Lockstep.
 */
public final class SqliteVersion {

  /**
   * The oldest SQLite version that is safe to use. Older versions can corrupt a file when one
   * connection checkpoints while another writes, as a node does all the time (the "WAL-reset bug"
   * at sqlite.org/wal.html).
   */
  private static final String OLDEST_SAFE = "3.51.3";

  private SqliteVersion() {}

  /**
   * Checks and returns the SQLite version, such as {@code 3.54.1}. Opens no file.
   *
   * @throws SQLException if that version can corrupt databases; the message says how to upgrade
   */
  public static String requireSafe() throws SQLException {
    try (Connection connection = Connections.memory()) {
      String version = connection.getMetaData().getDatabaseProductVersion();
      if (isOlder(version, OLDEST_SAFE)) {
        throw new SQLException(
            "the class path has SQLite "
                + version
                + ", and versions before "
                + OLDEST_SAFE
                + " can corrupt the database: set the version of org.xerial:sqlite-jdbc to"
                + " 3.53.4.0 or newer in the application's build (under Spring Boot, with the"
                + " property sqlite-jdbc.version)");
      }
      return version;
    }
  }

  /** Returns the version that sqlite-jdbc's jar contains, without loading the native library. */
  public static String bundled() {
    // The jar's version is SQLite's, followed by a fourth number.
    return SQLiteJDBCLoader.getVersion().replaceFirst("\\.\\d+$", "");
  }

  /** Compares two versions such as {@code 3.54.1}. */
  public static boolean isOlder(String version, String other) {
    return Arrays.compare(numbers(version), numbers(other)) < 0;
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
