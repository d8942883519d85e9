package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.SessionId;
import java.util.HashMap;
import java.util.Map;

/** What a connection holds at the cluster. Guarded by the client's lock. */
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

  /** Whether what begins next runs with foreign keys. */
  boolean foreignKeys = true;

  private final Cluster cluster;

  /** Texts that have had large results, and whether their transaction wrote afterwards. */
  private final Map<String, Boolean> largeResults = new HashMap<>();

  /** The greatest log index that an answer came from. */
  private long appliedIndex;

  ClientState(Cluster cluster) {
    this.cluster = cluster;
  }

  /** An answer came from the state at this log index. */
  void applied(long index) {
    appliedIndex = Math.max(appliedIndex, index);
    cluster.applied(index);
  }

  /** The log index that the state of a read must not be behind, if it asks for a session's. */
  long readFloor(ReadConsistency consistency) {
    return consistency == ReadConsistency.PROCESS ? cluster.appliedIndex() : appliedIndex;
  }

  /**
   * @param written whether its transaction went on to write
   */
  void hadLargeResult(String text, boolean written) {
    if (largeResults.size() >= LARGE_RESULTS_MAX && !largeResults.containsKey(text)) {
      largeResults.clear();
    }
    largeResults.merge(text, written, Boolean::logicalOr);
  }

  /** Whether a transaction that begins with the request does better to be read-only at once. */
  boolean expectsLargeResult(Request request) {
    return !largeResults.isEmpty() && !largeResults.getOrDefault(request.text(), true);
  }

  /** Whether to stream its result would probably mean to run it twice. */
  boolean expectsWriteAfter(Request request) {
    return !largeResults.isEmpty() && largeResults.getOrDefault(request.text(), false);
  }

  /** The transaction is over, if it is the one in progress. */
  void end(Transaction over) {
    if (transaction == over) {
      transaction = null;
    }
  }
}
