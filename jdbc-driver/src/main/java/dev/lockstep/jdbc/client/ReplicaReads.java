package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.ReadConsistency;
import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.spi.LocalReplica.Requirements;
import dev.lockstep.jdbc.spi.LocalReplica.Snapshot;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerPush.FeedMoved;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Routes a connection's queries to its local replica (a client-side copy of some tables) where
 * possible. Guarded by the client's lock, except for {@link #close}.
 *
 * <p>A query must not miss data that the application has already written or read. The replica may
 * therefore answer only after it has reached a certain Raft log index, called the <em>floor</em>.
 * The floor rises in two ways:
 *
 * <ul>
 *   <li>A connection that uses the replica raises it when a {@link FeedMoved} message reports a
 *       change in the replica's feed. Writes to other tables leave the floor alone.
 *   <li>Other connections get no such messages. They raise the floor to the log index of every
 *       response.
 * </ul>
 */
final class ReplicaReads {
  private final ClusterClient client;
  private final ClientState state;
  private final SharedReplica shared;
  private final LocalReplica replica;
  private final ReadConsistency consistency;
  private final boolean isStandardMode;
  private final SessionSettings initialSettings;

  /**
   * The Raft log index that the local replica must have reached before it may answer this
   * connection's queries under session consistency.
   */
  private long sessionFloor;

  /** The read-only transaction that runs on the replica, or null. */
  private volatile ReplicaTransaction local;

  ReplicaReads(ClusterClient client, ClientState state, ReplicaOptions options) {
    this.client = client;
    this.state = state;
    this.consistency = client.options().consistency();
    this.isStandardMode = client.welcome().standardMode();
    this.initialSettings = SessionSettings.ofProperties(client.options().properties());
    this.shared = SharedReplica.acquire(client.cluster(), client.welcome().clusterId(), options);
    this.replica = shared.replica();
    state.replicaFloor = shared.floor();
    client.onFeedMoved(this::raiseFloors);
  }

  LocalReplica replica() {
    return replica;
  }

  private void raiseFloors(FeedMoved moved) {
    sessionFloor = Math.max(sessionFloor, moved.changeIndex());
    Cluster.raise(shared.floor(), moved.changeIndex());
  }

  /**
   * Tries to run an autocommit request on the local replica. Returns null if the request must be
   * sent to a node instead.
   */
  Execution execute(ExecutionRequest request) {
    // Once its database is dropped or replaced, the connection fails as it looks for a node.
    if (!request.looksLikeQuery() || client.cluster().isDropped()) {
      return null;
    }
    try (Snapshot snapshot = replica.snapshot()) {
      return query(snapshot, request, floor());
    }
  }

  /**
   * Tries to run a request of the current transaction on the local replica. If that is impossible,
   * moves the transaction to a cluster node by replaying its earlier queries there.
   *
   * @param first whether the request begins the transaction
   * @return the results, or null if the caller must send the request to a node
   * @throws SQLException 40001 if a replayed query returns different rows on the node
   */
  Execution executeStep(ExecutionRequest request, boolean first, boolean follower)
      throws SQLException {
    if (first
        && request.readOnly()
        && !client.cluster().isDropped()
        && !shared.moves().beginsAtNode(request.text())) {
      local = new ReplicaTransaction(replica.snapshot());
    }
    ReplicaTransaction transaction = local;
    if (transaction == null) {
      return request.looksLikeQuery() ? remote(RemoteReason.TRANSACTION) : null;
    }
    Execution execution =
        transaction.isFull()
            ? remote(RemoteReason.LIMIT)
            : query(transaction.snapshot(), request, first ? floor() : 0);
    if (execution != null) {
      transaction.record(request, execution);
      return execution;
    }
    long position = transaction.snapshot().position();
    releaseSnapshot();
    if (!transaction.isEmpty()) {
      shared.moves().moved(transaction.firstSql());
      transaction.replay(client, state.transaction, follower, shared.feed(), position);
    }
    return null;
  }

  /**
   * Ends the transaction that is running on the local replica, if any, and releases its snapshot.
   */
  void endTransaction() {
    ReplicaTransaction transaction = local;
    if (transaction != null && !transaction.isEmpty()) {
      shared.moves().stayedLocal(transaction.firstSql());
    }
    releaseSnapshot();
  }

  private void releaseSnapshot() {
    ReplicaTransaction transaction = local;
    if (transaction != null) {
      local = null;
      transaction.snapshot().close();
    }
  }

  /**
   * Returns the parameter and column types of the first statement in {@code sql}. The types come
   * from a node, but are cached for queries that the local replica can answer.
   */
  Described describe(String sql, boolean readOnly) throws SQLException {
    boolean atNode =
        consistency == ReadConsistency.LINEARIZABLE
            || hasRole(SessionSettings.NONE)
            || (state.transaction != null && local == null);
    long schemaId = atNode ? 0 : replica.schemaId(sql, requirements(floor()));
    SharedReplica.Text text = new SharedReplica.Text(sql, isStandardMode, searchPath());
    Described description = shared.description(text, schemaId);
    if (description == null) {
      description = client.describeAtNode(sql, 0, readOnly);
      if (schemaId != 0) {
        shared.cacheDescription(text, schemaId, description);
      }
    }
    return description;
  }

  private Execution query(Snapshot snapshot, ExecutionRequest request, long floor) {
    if (consistency == ReadConsistency.LINEARIZABLE) {
      return remote(RemoteReason.LINEARIZABLE);
    }
    if (hasRole(request.settings())) {
      return remote(RemoteReason.UNSUPPORTED);
    }
    // The replica runs one statement with one row of parameters, and so no batch or split text.
    if (request.expectation() == Expectation.COUNT || request.calls().size() > 1) {
      return remote(RemoteReason.UNSUPPORTED);
    }
    StatementCall call = request.calls().get(0);
    LocalReplica.Result result =
        snapshot.query(
            call.sql(),
            call.parameterRows().get(0),
            BoundType.names(call.types()),
            request.maxRows(),
            requirements(floor));
    if (result == null) {
      return null;
    }
    state.applied(result.logIndex());
    List<Column> columns = new ArrayList<>(result.columns().size());
    for (LocalReplica.Column column : result.columns()) {
      columns.add(new Column(column.label(), column.table(), column.declaredType()));
    }
    RowSet rows = new RowSet(false, columns, RowBatch.of(result.rows()), 0);
    Executed answer =
        new Executed(
            result.logIndex(), false, List.of(StatementResult.ofRows(rows)), result.warning());
    return new Execution(request, answer, null, null);
  }

  /** Whether SET ROLE is in force. The replica has what the user of the login may read. */
  private boolean hasRole(SessionSettings ofRequest) {
    String role = ofRequest.get(SessionSettings.ROLE);
    role = role == null ? state.settings.get().get(SessionSettings.ROLE) : role;
    role = role == null ? initialSettings.get(SessionSettings.ROLE) : role;
    return role != null && !role.equals("none");
  }

  private Execution remote(RemoteReason reason) {
    replica.countRemote(reason);
    return null;
  }

  private long floor() {
    return switch (state.consistency(consistency)) {
      case PROCESS, LINEARIZABLE -> shared.floor().get();
      case SESSION -> sessionFloor;
      case BOUNDED, LOCAL -> 0;
    };
  }

  private Requirements requirements(long floor) {
    long ageNanosMax =
        consistency == ReadConsistency.LOCAL
            ? Long.MAX_VALUE
            : TimeUnit.MILLISECONDS.toNanos(client.options().maxStalenessMillis());
    return new Requirements(
        floor, ageNanosMax, isStandardMode, searchPath(), client.options().user());
  }

  /** Returns the path on which a node would look names up. */
  private String searchPath() {
    String path = state.settings.get().get(SessionSettings.SEARCH_PATH);
    path = path == null ? initialSettings.get(SessionSettings.SEARCH_PATH) : path;
    return path == null ? "\"$user\", public" : path;
  }

  /** Releases the replica. Call once, from any thread. */
  void close() {
    releaseSnapshot();
    shared.release();
  }
}
