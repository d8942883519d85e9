package dev.lockstep.server.metrics;

/**
 * Is told by a node's parts how long things took, and what went wrong. Called by event loops and by
 * the thread that applies, up to some times for each request: an implementation takes no lock and
 * no memory, and does not throw. Safe for use by several threads.
 *
 * <p>What can be looked at when somebody asks (queues, indexes, open things) is not told here: it
 * stands in the node's status.
 */
public interface Measurements {
  /** Forgets everything. */
  Measurements NONE = new Measurements() {};

  /** What a request was, as far as its time depends on it. */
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

  /** A request was answered without an error, so long after it had come. */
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
