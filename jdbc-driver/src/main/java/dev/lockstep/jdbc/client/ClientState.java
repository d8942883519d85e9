package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.ReadConsistency;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionSettings;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The mutable state of a connection: its session, its transaction, and the highest log index it has
 * seen. Guarded by the lock of {@link ClusterClient}.
 */
final class ClientState {
  private static final int LARGE_RESULTS_MAX = 64;
  private static final int WRITING_QUERIES_MAX = 64;

  /** The id of this connection's session, or {@code NONE} before the first write. */
  SessionId session = SessionId.NONE;

  /**
   * The highest request sequence number used so far. Nodes detect retried writes by this number.
   */
  long lastSequence;

  /** The number most recently assigned to a transaction of this connection. */
  long lastTransaction;

  /** The transaction in progress, or null. */
  Transaction transaction;

  /** The latest conflict that has ended a transaction without requiring a rollback, or null. */
  volatile SQLException conflict;

  /** Whether the next transaction or autocommit statement enforces foreign keys. */
  boolean foreignKeys = true;

  /** Gives the settings that the session has changed, for the requests that only describe. */
  Supplier<SessionSettings> settings = () -> SessionSettings.NONE;

  /** The level of the next transaction or autocommit statement. */
  Isolation isolation = Isolation.SERIALIZABLE;

  final NamedLockCount namedLocks = new NamedLockCount();

  /**
   * The Raft log index that this connection's local replica must have reached before it may answer
   * a query. Null if the connection has no replica. See {@link ReplicaReads}.
   */
  AtomicLong replicaFloor;

  private final Cluster cluster;
  private final BooleanSupplier holdsAdvisoryLock;

  /**
   * The queries that have returned a large result, keyed by their SQL. The value is true if the
   * query's transaction went on to write. Used to decide whether to stream the result next time.
   */
  private final Map<String, Boolean> largeResults = new HashMap<>();

  /** The SQL of queries that have turned out to write. Knowing them saves a round trip. */
  private final Set<String> writingQueries = new HashSet<>();

  /** The highest log index seen in any response. */
  private long appliedIndex;

  ClientState(Cluster cluster, BooleanSupplier holdsAdvisoryLock) {
    this.cluster = cluster;
    this.holdsAdvisoryLock = holdsAdvisoryLock;
  }

  /**
   * Returns how fresh a read must be. Under an advisory lock, it must at least see the entry that
   * took the lock, and with it all that the previous holder committed.
   */
  ReadConsistency consistency(ReadConsistency configured) {
    boolean mayLag = configured == ReadConsistency.BOUNDED || configured == ReadConsistency.LOCAL;
    return mayLag && holdsAdvisoryLock.getAsBoolean() ? ReadConsistency.SESSION : configured;
  }

  /**
   * Records the Raft log index that a response reported, so that later reads can ask for data that
   * is at least as recent.
   */
  void applied(long index) {
    appliedIndex = Math.max(appliedIndex, index);
    cluster.applied(index, replicaFloor);
  }

  /**
   * Returns the Raft log index that a node must have applied before it serves a read. With {@code
   * readConsistency=process}, this is the highest index seen by any connection to the cluster.
   * Otherwise it is the highest index seen by this connection.
   */
  long readFloor(ReadConsistency consistency) {
    return consistency == ReadConsistency.PROCESS ? cluster.appliedIndex() : appliedIndex;
  }

  /**
   * Remembers that a query had a large result, so that the driver can decide whether to stream the
   * result next time.
   *
   * @param text the query's SQL
   * @param written whether the query's transaction executed a write afterwards
   */
  void hadLargeResult(String text, boolean written) {
    if (largeResults.size() >= LARGE_RESULTS_MAX && !largeResults.containsKey(text)) {
      largeResults.clear();
    }
    largeResults.merge(text, written, Boolean::logicalOr);
  }

  /**
   * Returns whether a transaction that begins with this query should start read-only, so that the
   * result can be streamed. That is the case if the query returned a large result in earlier
   * transactions, none of which went on to write.
   */
  boolean expectsLargeResult(ExecutionRequest request) {
    return !largeResults.isEmpty() && !largeResults.getOrDefault(request.text(), true);
  }

  /**
   * Returns whether an earlier transaction got a large result from this query and then executed a
   * write. Streaming such a result is probably wasteful, because a write after streaming makes the
   * driver run the query again.
   */
  boolean expectsWriteAfter(ExecutionRequest request) {
    return !largeResults.isEmpty() && largeResults.getOrDefault(request.text(), false);
  }

  boolean isWritingQuery(ExecutionRequest request) {
    return !writingQueries.isEmpty() && writingQueries.contains(request.text());
  }

  void addWritingQuery(ExecutionRequest request) {
    if (writingQueries.size() >= WRITING_QUERIES_MAX) {
      writingQueries.clear();
    }
    writingQueries.add(request.text());
  }

  /** Returns the open transaction if it may have row locks, or else null. */
  Transaction holder() {
    return transaction != null && transaction.mayHaveRowLocks() ? transaction : null;
  }

  /** Clears the current transaction if it is the given one. */
  void end(Transaction over) {
    if (transaction == over) {
      transaction = null;
    }
  }
}
