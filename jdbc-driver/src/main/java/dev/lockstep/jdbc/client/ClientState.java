package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.SessionId;
import java.util.HashSet;
import java.util.Set;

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

  /** Texts whose results were too large for a transaction that may write. */
  private final Set<String> largeResults = new HashSet<>();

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

  /** Whether results may be larger than transactions that may write can show. */
  boolean mayStream(ClientOptions options) {
    return options.transaction().resultBytesMax() >= Transaction.RESULT_BYTES_MAX;
  }

  void hadLargeResult(Request request) {
    if (largeResults.size() >= LARGE_RESULTS_MAX) {
      largeResults.clear();
    }
    largeResults.add(request.calls().get(0).sql());
  }

  void forgetLargeResults() {
    largeResults.clear();
  }

  /** Whether a transaction that begins with the request does better not to write. */
  boolean expectsLargeResult(Request request) {
    return !largeResults.isEmpty() && largeResults.contains(request.calls().get(0).sql());
  }

  /** The transaction is over, if it is the one in progress. */
  void end(Transaction over) {
    if (transaction == over) {
      transaction = null;
    }
  }
}
