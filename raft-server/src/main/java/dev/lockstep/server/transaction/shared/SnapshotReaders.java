package dev.lockstep.server.transaction.shared;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The pool of connections on which transactions read. Safe for use by several threads. */
public final class SnapshotReaders implements AutoCloseable {
  /**
   * The maximum number of transactions that may keep a snapshot open between requests. The second
   * half is reserved for readers of changing rows.
   */
  public static final int PINS_MAX = 128;

  private static final long UNUSED_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private final Replica replica;
  private final Deque<SnapshotReader> unused = new ArrayDeque<>();
  private volatile int lent;
  private boolean closed;

  SnapshotReaders(Replica replica) {
    this.replica = replica;
  }

  /**
   * Borrows a read-only connection with a snapshot of the latest commit. The caller must return it
   * with {@link #giveBack}.
   */
  public SnapshotReader take() throws SQLException {
    return take(false);
  }

  /** Like {@link #take}, but cheaper. An interrupt lasts until the connection is given back. */
  public SnapshotReader takeForOneRequest() throws SQLException {
    return take(true);
  }

  private SnapshotReader take(boolean isForOneRequest) throws SQLException {
    Path file = replica.currentFile();
    SnapshotReader reader;
    synchronized (this) {
      lent++;
      reader = unused.poll();
    }
    try {
      if (reader != null && !reader.file().equals(file)) {
        reader.close();
        reader = null;
      }
      reader = reader == null ? new SnapshotReader(file, replica.readerCaches()) : reader;
      reader.pin(isForOneRequest);
      return reader;
    } catch (SQLException | RuntimeException | Error e) {
      end(reader, false);
      throw e;
    }
  }

  public void giveBack(SnapshotReader reader) {
    SqliteReader connection = reader.connection();
    end(reader, !connection.showsSystem() && !connection.isWorn() && reader.unpin());
  }

  private void end(SnapshotReader reader, boolean reusable) {
    synchronized (this) {
      lent--;
      if (reusable && !closed && unused.size() < PINS_MAX / 2) {
        reader.unusedSinceNanos = System.nanoTime();
        unused.push(reader);
        return;
      }
    }
    if (reader != null) {
      reader.close();
    }
  }

  /**
   * Whether transactions should release their snapshots. True if many snapshots are open, or if
   * they keep SQLite from resetting a long write-ahead log.
   */
  public boolean areScarce() {
    return lent > PINS_MAX / 2 || replica.storage().isWalLong();
  }

  /** Whether even readers of changing rows must release their snapshots. */
  public boolean areExhausted() {
    return lent > PINS_MAX || replica.storage().isResetOverdue();
  }

  /** Closes the pooled connections that have not been used for a while. */
  public void sweep() {
    long now = System.nanoTime();
    closeUnused(reader -> now - reader.unusedSinceNanos > UNUSED_NANOS_MAX);
  }

  public void closeUnused(Predicate<SnapshotReader> filter) {
    List<SnapshotReader> found;
    synchronized (this) {
      found = unused.stream().filter(filter).toList();
      unused.removeAll(found);
    }
    found.forEach(SnapshotReader::close);
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    closeUnused(reader -> true);
  }
}
