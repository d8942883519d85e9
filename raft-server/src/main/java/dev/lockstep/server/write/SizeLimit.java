package dev.lockstep.server.write;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the maximum database size. Free pages do not count, so deleting rows helps without a
 * VACUUM. A worker polls the size twice a second, so writes between two polls can exceed the limit.
 * Thread-safe.
 */
public final class SizeLimit {
  private static final Logger LOG = LoggerFactory.getLogger(SizeLimit.class);
  private static final String USED_BYTES =
      "SELECT (page_count - freelist_count) * page_size"
          + " FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
  private static final long MIB = 1 << 20;

  private final long bytesMax;
  private final ReaderPool readers;
  private final Workers workers;
  private final AtomicBoolean pollScheduled = new AtomicBoolean();
  private volatile long usedBytes;

  /**
   * @param bytesMax the maximum size in bytes, or 0 for no limit
   */
  public SizeLimit(long bytesMax, ReaderPool readers, Workers workers) {
    this.bytesMax = bytesMax;
    this.readers = readers;
    this.workers = workers;
  }

  /**
   * Returns a "database is full" error if the database has reached its maximum size, and otherwise
   * null. The error is meant for writes that would add data.
   */
  public Failure refusal() {
    long used = usedBytes;
    if (bytesMax == 0 || used < bytesMax) {
      return null;
    }
    return Failures.statement(
        SqlState.DISK_FULL,
        "the database is full: it holds "
            + used / MIB
            + " MiB, and "
            + bytesMax / MIB
            + " MiB are allowed; delete something, or raise the limit");
  }

  /** Refreshes the size asynchronously. Call periodically. */
  public void sweep() {
    if (bytesMax == 0 || !pollScheduled.compareAndSet(false, true)) {
      return;
    }
    if (!workers.execute(this::poll)) {
      pollScheduled.set(false);
    }
  }

  private void poll() {
    ReaderPool.Lease lease = readers.take();
    if (lease == null) {
      pollScheduled.set(false);
      return;
    }
    try {
      usedBytes = usedBytesIn(lease.reader());
    } catch (SQLException e) {
      LOG.warn("the size of the database is not known", e);
      lease.spoil();
    } finally {
      pollScheduled.set(false);
      lease.release();
    }
  }

  /** Returns the present size of the database's content. Blocks. */
  long measure(Request request) throws RefusedException {
    ReaderPool.Lease lease = readers.take(request);
    try {
      return usedBytesIn(lease.reader());
    } catch (SQLException e) {
      lease.spoil();
      throw new RefusedException(
          Failures.unavailable("the size of the database is not known: " + e.getMessage()));
    } finally {
      lease.release();
    }
  }

  private static long usedBytesIn(SqliteReader reader) throws SQLException {
    try (Statement statement = reader.connection().createStatement();
        ResultSet size = statement.executeQuery(USED_BYTES)) {
      return size.next() ? size.getLong(1) : 0;
    }
  }
}
