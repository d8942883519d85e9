package dev.lockstep.jdbc.spi;

import java.util.List;

/**
 * A client-side copy of some tables, kept up to date through a change feed. The replica answers
 * queries without contacting the cluster. Thread-safe. Parameters and results have SQLite's storage
 * types: null, {@link Long}, {@link Double}, {@link String} and {@code byte[]}.
 */
public interface LocalReplica extends AutoCloseable {
  /** Opens a snapshot. All its queries see the data as it was when the first of them ran. */
  Snapshot snapshot();

  /**
   * Returns an ID of the replica's current schema, for use as a cache key. Returns 0 if the replica
   * cannot answer the given query now.
   */
  long schemaId(String sql, Requirements requirements);

  /**
   * Records in the replica's statistics that the driver sent a query directly to a cluster node,
   * and why.
   */
  void countRemote(RemoteReason reason);

  /** Stops the replica and releases its directory. */
  @Override
  void close();

  /**
   * A consistent view of the replica's data at one point in time. Any thread may close a snapshot.
   */
  interface Snapshot extends AutoCloseable {
    /**
     * Runs a query on the caller's thread.
     *
     * @param types the SQL name of each parameter's bound type, or null where it has none; empty if
     *     no parameter has one
     * @param rowsMax the maximum number of rows, or 0 for no limit
     * @return the complete result, or null if the query must be sent to a cluster node instead.
     *     After a null result the caller must close this snapshot
     */
    Result query(
        String sql,
        Object[] parameters,
        List<String> types,
        long rowsMax,
        Requirements requirements);

    /** Returns the feed's position in this snapshot, or 0 if that is unknown. */
    long position();

    @Override
    void close();
  }

  /**
   * The conditions that the replica must meet to answer a connection's query.
   *
   * @param logIndexMin the replica must have all changes up to this Raft log index
   * @param ageNanosMax the maximum time since the cluster last confirmed that the replica was up to
   *     date
   * @param standardMode whether the connection is to a database of PostgreSQL's kind
   * @param searchPath the session's setting {@code search_path}
   * @param user the name that the connection has logged in with
   */
  record Requirements(
      long logIndexMin, long ageNanosMax, boolean standardMode, String searchPath, String user) {}

  /**
   * A result column. {@code table} and {@code declaredType} are empty strings if they do not apply,
   * as for an expression.
   */
  record Column(String label, String table, String declaredType) {}

  /**
   * The result of a query on the replica.
   *
   * @param warning a warning message, or an empty string
   * @param logIndex the Raft log index that a node must have applied to be at least as up to date
   *     as these rows
   */
  record Result(List<Column> columns, List<Object[]> rows, String warning, long logIndex) {}
}
