package dev.lockstep.jdbc.spi;

/** Why a node answered a read, although the connection has a replica. */
public enum RemoteReason {
  /** The replica has no usable copy. */
  NOT_READY,
  /** The cluster has not confirmed the replica within {@code maxStaleness}. */
  STALE,
  /** The replica lacks a change that the application has written or seen. */
  BEHIND,
  /** The connection has {@code readConsistency=linearizable}. */
  LINEARIZABLE,
  /** The read belongs to a transaction that may write, or that needs a node for another query. */
  TRANSACTION,
  /** The query uses a table or a feature that the replica does not have. */
  UNSUPPORTED,
  /** The query takes too long, its result is too large, or too many queries run at once. */
  LIMIT,
  /** The query failed on the replica. */
  ERROR
}
