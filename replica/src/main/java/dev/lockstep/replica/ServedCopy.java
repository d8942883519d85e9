package dev.lockstep.replica;

import dev.lockstep.jdbc.Change;
import dev.lockstep.sql.text.SqlNames;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the replica's file and its readers, and keeps them in step. Used by the follower's thread,
 * except for {@link #readers}, {@link #position} and {@link #copies}.
 */
final class ServedCopy {
  private static final Logger LOG = LoggerFactory.getLogger(ServedCopy.class);

  private final ReplicaDirectory directory;
  private final AtomicLong copies = new AtomicLong();
  private ReplicaFile file;
  private volatile ReplicaReaders readers;
  private volatile long position;

  ServedCopy(ReplicaDirectory directory) {
    this.directory = directory;
  }

  /** Returns the readers, or null while the file must not answer. */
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
   * Continues at the file's last commit. Returns false if there is no complete copy of this origin.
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

  /** Replaces the file by a new copy; see {@link ReplicaFile#copy}. */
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

  /** Applies a change without committing. Returns false if the change calls for a new copy. */
  boolean apply(Change change, FeedSchema schema) throws SQLException, DamagedCopyException {
    CopiedTable table = file.table(change.table());
    if (table == null) {
      return true;
    }
    if (change.operation() == Change.Operation.SCHEMA
        || change.operation() == Change.Operation.TRUNCATE) {
      return false;
    }
    if (table.canApply(change)) {
      file.apply(table, change, schema.withTriggers().contains(SqlNames.lower(change.table())));
    } else {
      LOG.warn(
          "nodes answer for table {} until the replica's next copy, because a change has a value"
              + " above 1 MiB or NULL in its primary key",
          change.table());
      withdraw();
      file.drop(table);
    }
    return true;
  }

  /** Commits the changes up to a position, which a node has read at the given log index. */
  void commit(long newPosition, long logIndex) throws SQLException {
    if (readers != null) {
      readers.beforeCommit(logIndex);
    }
    file.commit(newPosition);
    if (readers != null) {
      readers.afterCommit(newPosition);
    }
    position = newPosition;
  }

  /** Lets the file answer queries, after a confirmation at the given log index. */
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

  /** Stops answering, and closes the file. Idempotent. */
  void close() {
    withdraw();
    if (file != null) {
      file.close();
      file = null;
    }
  }

  /** Stops answering, and deletes the file. */
  void discard() {
    close();
    try {
      directory.deleteFile();
    } catch (IOException e) {
      LOG.warn("the file of the replica in {} cannot be deleted", directory, e);
    }
  }
}
