package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.SessionId;
import java.util.HashMap;
import java.util.Map;

/** A connection's session, transaction and read position. Guarded by the client's lock. */
final class ClientState {
  private static final int LARGE_RESULTS_MAX = 64;

  /** The session, or none before the first write. */
  SessionId session = SessionId.NONE;

  /** The greatest sequence number used so far. */
  long lastSequence;

  /** The number of the last transaction. */
  long lastTransaction;

  /** The transaction in progress, or null. */
  Transaction transaction;

  /** Whether the next transaction or autocommit statement enforces foreign keys. */
  boolean foreignKeys = true;

  private final Cluster cluster;

  /** The queries that had large results, mapped to whether their transaction wrote afterwards. */
  private final Map<String, Boolean> largeResults = new HashMap<>();

  /** The highest log index seen in any response. */
  private long appliedIndex;

  ClientState(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Records the log index of a response. */
  void applied(long index) {
    appliedIndex = Math.max(appliedIndex, index);
    cluster.applied(index);
  }

  /** Returns the lowest log index that a read with session or process consistency may see. */
  long readFloor(ReadConsistency consistency) {
    return consistency == ReadConsistency.PROCESS ? cluster.appliedIndex() : appliedIndex;
  }

  /**
   * Records that a query had a large result.
   *
   * @param written whether the query's transaction wrote afterwards
   */
  void hadLargeResult(String text, boolean written) {
    if (largeResults.size() >= LARGE_RESULTS_MAX && !largeResults.containsKey(text)) {
      largeResults.clear();
    }
    largeResults.merge(text, written, Boolean::logicalOr);
  }

  /**
   * Returns whether the query had a large result before, with no write after it. A transaction that
   * begins with such a query should start read-only.
   */
  boolean expectsLargeResult(Request request) {
    return !largeResults.isEmpty() && !largeResults.getOrDefault(request.text(), true);
  }

  /**
   * Returns whether a write followed this query's large result before. Streaming the result would
   * then probably mean running the query twice.
   */
  boolean expectsWriteAfter(Request request) {
    return !largeResults.isEmpty() && largeResults.getOrDefault(request.text(), false);
  }

  /** Clears the current transaction if it is the given one. */
  void end(Transaction over) {
    if (transaction == over) {
      transaction = null;
    }
  }
}
