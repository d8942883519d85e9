package dev.lockstep.jdbc.spi;

/**
 * The reasons why a query is sent to a cluster node instead of being answered by the connection's
 * local replica.
 */
public enum RemoteReason {
  /**
   * The local replica has no usable copy of the tables, for example because the initial copy is
   * still running.
   */
  NOT_READY,
  /**
   * More than {@code maxStaleness} has passed since the cluster last confirmed that the local
   * replica was up to date.
   */
  STALE,
  /** The replica lacks a change that the application has written or seen. */
  BEHIND,
  /** The connection has {@code readConsistency=linearizable}. */
  LINEARIZABLE,
  /**
   * The query belongs to a transaction that runs on a cluster node. A transaction runs there if it
   * may write, or if the replica could not answer one of its earlier queries.
   */
  TRANSACTION,
  /** The query uses a table or a feature that the replica does not have. */
  UNSUPPORTED,
  /** The query takes too long, its result is too large, or too many queries run at once. */
  LIMIT,
  /** The query failed on the replica. */
  ERROR
}
