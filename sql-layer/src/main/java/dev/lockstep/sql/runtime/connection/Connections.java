package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.function.StatementContext;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;
import org.sqlite.SQLiteOpenMode;
import org.sqlite.jdbc4.JDBC4Connection;

/**
 * Opens connections to a node's database file, with identical settings wherever these affect
 * results.
 */
public final class Connections {

  /** The greatest parameter number, SQLite's own default (SQLITE_MAX_VARIABLE_NUMBER). */
  static final int PARAMETERS_MAX = 32_766;

  /**
   * The maximum statement size: the 1 MiB that clients may send, plus room for text added by
   * analysis.
   */
  private static final int SQL_BYTES_MAX = 2 << 20;

  /**
   * How long a connection waits for an SQLite file lock. In WAL mode, such waits are brief and
   * occur only during recovery or at the end of a checkpoint.
   */
  private static final int BUSY_TIMEOUT_MILLIS = 2_000;

  /** The size to which a larger WAL file is truncated when the WAL is reset. */
  private static final int WAL_BYTES_KEPT = 64 << 20;

  /** The size of the page cache with which a writer opens. */
  public static final int WRITER_CACHE_KIB = 32_768;

  static final int READER_CACHE_KIB = 4_096;

  private Connections() {}

  static SQLiteConnection writer(Path file) throws SQLException {
    SQLiteConfig config = common();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    config.setCacheSize(-WRITER_CACHE_KIB);
    config.setJournalSizeLimit(WAL_BYTES_KEPT);
    return withoutOwnCommits(open(file, config));
  }

  /** Opens a connection for checkpointing the WAL concurrently with the writer. */
  public static SQLiteConnection checkpointer(Path file) throws SQLException {
    SQLiteConfig config = common();
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    return open(file, config);
  }

  /**
   * Opens a connection to an existing file that shares nothing with others, not even the index of
   * the WAL. Its first statement fails with SQLITE_BUSY if there is another connection.
   */
  public static SQLiteConnection exclusive(Path file) throws SQLException {
    SQLiteConfig config = common();
    config.resetOpenMode(SQLiteOpenMode.CREATE);
    config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
    config.setBusyTimeout(0);
    return open(file, config);
  }

  public static SQLiteConnection reader(Path file) throws SQLException {
    SQLiteConfig config = common();
    config.setReadOnly(true);
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    config.setCacheSize(-READER_CACHE_KIB);
    SQLiteConnection connection = withoutOwnCommits(open(file, config));
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA query_only = ON");
      return connection;
    } catch (SQLException failure) {
      connection.close();
      throw failure;
    }
  }

  /**
   * Opens a database file in SQLite's immutable mode, which also works on a read-only file system.
   * The file must never change.
   */
  public static SQLiteConnection unchanging(Path file) throws SQLException {
    String name = "file:" + file.toAbsolutePath().toUri().getRawPath() + "?mode=ro&immutable=1";
    return limited(new JDBC4Connection("jdbc:sqlite:" + name, name, properties(common())));
  }

  /** Opens an in-memory database for analysis. */
  public static SQLiteConnection memory() throws SQLException {
    return limited(new JDBC4Connection("jdbc:sqlite::memory:", ":memory:", properties(common())));
  }

  /**
   * Returns the settings shared by all connections. Recursive triggers stay off, as is SQLite's
   * default.
   */
  private static SQLiteConfig common() {
    SQLiteConfig config = new SQLiteConfig();
    // SQLite's mutex is not needed, because sqlite-jdbc synchronizes each call itself.
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    config.enforceForeignKeys(true);
    config.enableRecursiveTriggers(false);
    config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
    // With generated keys enabled, sqlite-jdbc would run an extra SELECT after every write.
    config.setGetGeneratedKeys(false);
    return config;
  }

  private static SQLiteConnection open(Path file, SQLiteConfig config) throws SQLException {
    String name = file.toString();
    if (name.indexOf('?') >= 0) {
      throw new SQLException("sqlite-jdbc cannot open a path with a question mark: " + name);
    }
    return limited(new JDBC4Connection("jdbc:sqlite:" + name, name, properties(config)));
  }

  /**
   * Clears sqlite-jdbc's autocommit flag, so that the driver does not try its own BEGIN and COMMIT
   * after each statement. SQLite itself still autocommits statements outside a transaction.
   */
  private static SQLiteConnection withoutOwnCommits(SQLiteConnection connection) {
    connection.getConnectionConfig().setAutoCommit(false);
    return connection;
  }

  private static SQLiteConnection limited(SQLiteConnection connection) throws SQLException {
    try {
      connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, StatementContext.VALUE_BYTES_MAX);
      connection.setLimit(SQLiteLimits.SQLITE_LIMIT_SQL_LENGTH, SQL_BYTES_MAX);
      connection.setLimit(SQLiteLimits.SQLITE_LIMIT_VARIABLE_NUMBER, PARAMETERS_MAX);
      return connection;
    } catch (SQLException failure) {
      connection.close();
      throw failure;
    }
  }

  private static Properties properties(SQLiteConfig config) {
    return config.toProperties();
  }
}
