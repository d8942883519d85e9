package dev.lockstep.jdbc.spi;

import java.util.List;

/**
 * A copy of a feed's tables in this process. Thread-safe. Values are those that SQLite stores:
 * null, {@link Long}, {@link Double}, {@link String} and {@code byte[]}.
 */
public interface LocalReplica extends AutoCloseable {
  /** Returns a snapshot, which its first query pins. */
  Snapshot snapshot();

  /**
   * Identifies the schema under which the replica would answer a query now; 0 if a node must
   * answer.
   */
  long schemaId(String sql, Requirements requirements);

  /** Counts a read that the driver sends to a node without asking the replica. */
  void countRemote(RemoteReason reason);

  /** Stops the replica and releases its directory. */
  @Override
  void close();

  /** One state of the replica. Any thread may close a snapshot. */
  interface Snapshot extends AutoCloseable {
    /**
     * Runs a query on the caller's thread.
     *
     * @param rowsMax 0 for all rows
     * @return the whole result, or null if a node must answer. Then close the snapshot
     */
    Result query(String sql, Object[] parameters, long rowsMax, Requirements requirements);

    @Override
    void close();
  }

  /**
   * What a connection demands of the replica.
   *
   * @param logIndexMin the replica must have all changes up to this log index
   * @param ageNanosMax how long ago the cluster may last have confirmed the replica
   * @param standardMode the SQL mode for which the driver has converted the parameters
   */
  record Requirements(long logIndexMin, long ageNanosMax, boolean standardMode) {}

  /** A result column. Table and declared type are empty if there is none. */
  record Column(String label, String table, String declaredType) {}

  /**
   * The answer to a query.
   *
   * @param warning empty if there is none
   * @param logIndex a node that has applied this index has all changes that the rows show
   */
  record Result(List<Column> columns, List<Object[]> rows, String warning, long logIndex) {}
}
