package dev.lockstep.sql.file;

import dev.lockstep.sql.runtime.connection.Connections;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * Makes a page-for-page copy of a database snapshot while the writer keeps running. {@code VACUUM
 * INTO} is unsuitable because it may renumber rowids.
 *
 * <p>The copy proceeds in steps of {@link #STEP_BYTES} so that it can be throttled. SQLite normally
 * restarts a backup when the source changes between steps; the open read transaction prevents that.
 *
 * <p>Created on one thread and then handed to one other thread.
 */
public final class SqliteBackup implements AutoCloseable {
  /** Where a database file keeps its schema cookie (sqlite.org/fileformat2.html, section 1.3). */
  private static final int SCHEMA_COOKIE_OFFSET = 40;

  /**
   * The number of bytes that one step of the backup copies. {@link Progress} is called between
   * steps.
   */
  public static final int STEP_BYTES = 1 << 20;

  private static final int RETRY_MILLIS = 10;
  private static final int RETRIES = 100;

  private final SQLiteConnection connection;
  private final int schemaVersion;
  private final int pageBytes;
  private final long sizeBytes;

  private SqliteBackup(SQLiteConnection connection) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");
      // BEGIN alone does not take a snapshot; SQLite takes the snapshot at the first read.
      schemaVersion = (int) number(statement, "PRAGMA schema_version");
      pageBytes = (int) number(statement, "PRAGMA page_size");
      sizeBytes = pageBytes * number(statement, "PRAGMA page_count");
    }
  }

  private static long number(Statement statement, String sql) throws SQLException {
    try (ResultSet result = statement.executeQuery(sql)) {
      result.next();
      return result.getLong(1);
    }
  }

  /** A listener called between the steps of a copy. It may block to throttle the copy. */
  public interface Progress {
    /**
     * Reports the bytes copied since the last call.
     *
     * @throws IOException to fail the copy, which may still run to its end first
     */
    void copied(long bytes) throws IOException;
  }

  /**
   * Starts a backup by taking a snapshot of the file's last committed state. Does not wait for the
   * writer.
   *
   * @param file a database in WAL mode
   */
  public static SqliteBackup begin(Path file) throws SQLException {
    SQLiteConnection connection = Connections.reader(file);
    try {
      return new SqliteBackup(connection);
    } catch (SQLException | RuntimeException | Error failure) {
      connection.close();
      throw failure;
    }
  }

  /** Returns the size that the copy will have, in bytes. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /** Writes the snapshot to a new file like {@link #copyTo(Path, Progress)}, without throttling. */
  public void copyTo(Path target) throws SQLException, IOException {
    copyTo(target, bytes -> {});
  }

  /**
   * Writes the snapshot to a new file and fsyncs the file. On failure, the file is deleted.
   *
   * @param target must not exist
   */
  public void copyTo(Path target, Progress progress) throws SQLException, IOException {
    if (Files.exists(target)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    boolean complete = false;
    try {
      copyPages(target, progress);
      finish(target);
      complete = true;
    } finally {
      if (!complete) {
        Files.deleteIfExists(target);
        Files.deleteIfExists(target.resolveSibling(target.getFileName() + "-journal"));
      }
    }
  }

  private void copyPages(Path target, Progress progress) throws SQLException, IOException {
    DB database = connection.getDatabase();
    int pagesPerStep = Math.max(1, STEP_BYTES / pageBytes);
    Steps steps = new Steps(progress);
    int code =
        database.backup("main", target.toString(), steps, RETRY_MILLIS, RETRIES, pagesPerStep);
    if (steps.failure != null) {
      throw new IOException("the copy to " + target + " was ended", steps.failure);
    }
    if (code != DB.SQLITE_OK) {
      database.throwex(code);
    }
  }

  /**
   * Forwards SQLite's backup progress to a listener. The listener's exception is stored rather than
   * thrown, because the caller is native code.
   */
  private final class Steps implements DB.ProgressObserver {
    private final Progress progress;
    private Exception failure;
    private int last = -1;

    Steps(Progress progress) {
      this.progress = progress;
    }

    @Override
    public void progress(int remaining, int pageCount) {
      int copied = (last < 0 ? pageCount : last) - remaining;
      last = remaining;
      if (failure == null) {
        try {
          progress.copied((long) copied * pageBytes);
        } catch (IOException | RuntimeException e) {
          failure = e;
        }
      }
    }
  }

  /**
   * Writes the source's schema version (the schema cookie) into the copy's header, and fsyncs the
   * copy. SQLite's backup API gives the copy a different version, but replicas must agree on it.
   */
  private void finish(Path target) throws IOException {
    try (FileChannel channel = FileChannel.open(target, StandardOpenOption.WRITE)) {
      ByteBuffer cookie = ByteBuffer.allocate(Integer.BYTES).putInt(0, schemaVersion);
      long position = SCHEMA_COOKIE_OFFSET;
      while (cookie.hasRemaining()) {
        position += channel.write(cookie, position);
      }
      channel.force(true);
    }
  }

  /** Releases the snapshot. Idempotent. */
  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
