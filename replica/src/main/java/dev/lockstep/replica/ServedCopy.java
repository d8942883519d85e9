package dev.lockstep.replica;

import dev.lockstep.jdbc.Change;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the replica's file and its pool of read connections, and tells the pool when the file
 * changes. Only the thread that polls the feed may call this class, except for {@link #readers},
 * {@link #position} and {@link #copies}.
 */
final class ServedCopy {
  private static final Logger LOG = LoggerFactory.getLogger(ServedCopy.class);

  private final ReplicaDirectory directory;
  private final WalLimit walLimit;
  private final AtomicLong copies = new AtomicLong();
  private ReplicaFile file;
  private volatile ReplicaReaders readers;
  private volatile long position;

  ServedCopy(ReplicaDirectory directory) {
    this.directory = directory;
    this.walLimit = new WalLimit(directory.file());
  }

  /** Returns the pool of read connections, or null while the replica is not ready for queries. */
  ReplicaReaders readers() {
    return readers;
  }

  long position() {
    return position;
  }

  long copies() {
    return copies.get();
  }

  /** Returns the open file, or null. */
  ReplicaFile file() {
    return file;
  }

  /**
   * Opens the replica's existing file, or rolls it back to its last commit if it is already open.
   * Returns whether the file is complete and was copied from {@code origin}.
   *
   * @param origin identifies the source: a cluster, a change feed and a schema
   */
  boolean resume(String origin) throws SQLException {
    if (file != null) {
      file.rollback();
    } else if (Files.exists(directory.file())) {
      file = ReplicaFile.open(directory.file());
      position = file.position();
    }
    return file != null && file.isCopyOf(origin);
  }

  /**
   * Replaces the replica's file with a new one, and copies the feed's tables into it from a node.
   */
  void replace(Connection node, FeedSchema schema, String origin, long feedPosition)
      throws SQLException, IOException {
    close();
    directory.createFile();
    file = ReplicaFile.open(directory.file());
    file.copy(node, schema, origin, feedPosition);
    position = feedPosition;
    copies.incrementAndGet();
    LOG.info("the replica in {} has copied the tables {}", directory, file.tableNames());
  }

  /**
   * Applies a change without committing. Returns false if the tables must be copied again, which is
   * the case after TRUNCATE, or a change of more than indexes and comments.
   */
  boolean apply(Change change, FeedSchema schema) throws SQLException, DamagedCopyException {
    CopiedTable table = file.table(change.table());
    if (table == null) {
      return true;
    }
    if (change.operation() == Change.Operation.TRUNCATE) {
      return false;
    }
    if (change.operation() == Change.Operation.SCHEMA) {
      withdraw();
      return file.redefine(change, schema);
    }
    boolean isComplete = table.canApply(change);
    if (isComplete) {
      file.apply(table, change, schema.withTriggers().contains(SqlNames.lower(change.table())));
    }
    if (!isComplete || file.takeClockUse()) {
      LOG.warn(
          "nodes answer for table {} until the replica's next copy, because a change has a value"
              + " above 1 MiB, NULL in its primary key, or 'now' under a date function",
          change.table());
      withdraw();
      file.drop(table);
    }
    return true;
  }

  /**
   * Commits the applied changes.
   *
   * @param newPosition the feed position of the last applied change
   * @param logIndex the log index at which the node read these changes
   */
  void commit(long newPosition, long logIndex) throws SQLException {
    if (readers != null) {
      readers.beforeCommit(logIndex);
    }
    file.commit(newPosition);
    position = newPosition;
    // Until afterCommit, connections release their snapshots after each use.
    walLimit.enforce();
    if (readers != null) {
      readers.afterCommit(newPosition);
    }
  }

  /**
   * Starts answering queries from the local replica's file, if that has not happened yet. Called
   * each time the replica has caught up with its change feed.
   *
   * @param logIndex the Raft log index up to which the file is current
   * @throws DamagedCopyException if a query has found the file damaged
   */
  void serve(boolean standardMode, long logIndex) throws DamagedCopyException {
    if (readers == null) {
      readers = new ReplicaReaders(directory.file(), file.tableNames(), standardMode, logIndex);
    }
    readers.checkNoFault();
  }

  private void withdraw() {
    ReplicaReaders former = readers;
    readers = null;
    if (former != null) {
      former.close();
    }
  }

  /** Stops serving queries and closes the replica's file. Idempotent. */
  void close() {
    withdraw();
    if (file != null) {
      file.close();
      file = null;
    }
  }

  /** Stops serving queries and deletes the replica's file. */
  void discard() {
    close();
    try {
      directory.deleteFile();
    } catch (IOException e) {
      LOG.warn("the file of the replica in {} cannot be deleted", directory, e);
    }
  }
}
