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
    /** A request within a transaction. Its latency includes the time spent waiting for locks. */
    STEP,
    COMMIT,
    /** A request for more rows of an open result. */
    FETCH,
    /** Any other request, such as session management, describing a statement, or a status query. */
    OTHER
  }

  /**
   * Returns the receiver for a database other than the first. Called when the node gets the
   * database.
   */
  default Measurements of(String database) {
    return this;
  }

  /** Records the latency of a successful request. */
  default void answered(RequestKind kind, long nanos) {}

  /** Records that a request or connection attempt failed with this SQLSTATE. */
  default void failed(String sqlState) {}

  /**
   * Records the timings of an applied write from one of this node's clients.
   *
   * @param consensusNanos the time from proposing the write until this node received the committed
   *     entry
   * @param applyNanos the time from then until the result was stored
   */
  default void written(long consensusNanos, long applyNanos) {}

  /** Records the size and duration of a batch of applied log entries. */
  default void applied(int commands, long nanos) {}
}
