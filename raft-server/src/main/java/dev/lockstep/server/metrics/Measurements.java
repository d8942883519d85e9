package dev.lockstep.server.metrics;

/**
 * Receives timings and errors from a node. Event loops and the apply thread call it several times
 * per request, so implementations must be thread-safe and must not lock, allocate or throw.
 *
 * <p>Gauges, such as queue lengths and indexes, are in the node's status instead.
 */
public interface Measurements {
  /** Discards all measurements. */
  Measurements NONE = new Measurements() {};

  /** The categories by which request latency is reported. */
  enum RequestKind {
    /** A query outside of a transaction. */
    READ,
    /** An autocommit write. */
    WRITE,
    /** A request within a transaction, with its waits for locks. */
    STEP,
    COMMIT,
    /** More rows of a result. */
    FETCH,
    /** Sessions, descriptions, status and whatever else. */
    OTHER
  }

  /** Records the latency of a successful request. */
  default void answered(RequestKind kind, long nanos) {}

  /** A request, or a connection, was answered by an error. */
  default void failed(String sqlState) {}

  /**
   * A write of this node's clients was applied.
   *
   * @param consensusNanos from its proposal until this node was given the committed entry
   * @param applyNanos from then until its result was stored
   */
  default void written(long consensusNanos, long applyNanos) {}

  /** Entries of the log were applied in one go. */
  default void applied(int commands, long nanos) {}
}
