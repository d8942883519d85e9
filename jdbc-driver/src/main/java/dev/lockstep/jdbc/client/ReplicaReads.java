package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.spi.LocalReplica.Requirements;
import dev.lockstep.jdbc.spi.LocalReplica.Snapshot;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.FeedMoved;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Offers one connection's queries to its replica. Guarded by the client's lock, except for {@link
 * #close}.
 *
 * <p>A read must not miss what the application has written or seen, so the replica must have
 * reached a log index, the <em>floor</em>. Nodes tell this connection by {@link FeedMoved} at which
 * index its feed last changed, so writes to other tables leave the floor alone. Connections without
 * this replica are not told, and raise the floor to the index of each answer.
 */
final class ReplicaReads {
  private final ClusterClient client;
  private final ClientState state;
  private final SharedReplica shared;
  private final LocalReplica replica;
  private final ReadConsistency consistency;
  private final boolean supportsStandardMode;

  /** The floor for session consistency. */
  private long sessionFloor;

  /** The read-only transaction that runs on the replica, or null. */
  private volatile ReplicaTransaction local;

  ReplicaReads(ClusterClient client, ClientState state, ReplicaOptions options) {
    this.client = client;
    this.state = state;
    this.consistency = client.options().consistency();
    this.supportsStandardMode =
        Boolean.parseBoolean(client.options().properties().get(SqlModes.SUPPORTS_STANDARD));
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

  /** Runs a request in autocommit mode, or returns null if a node must run it. */
  Execution execute(Request request) {
    if (!request.onlyReads()) {
      return null;
    }
    try (Snapshot snapshot = replica.snapshot()) {
      return query(snapshot, request, floor());
    }
  }

  /**
   * Runs a request of a transaction, or returns null if the transaction continues at a node.
   *
   * @param first whether the request begins the transaction
   * @throws SQLException 40001 if the transaction's earlier queries have other results at the node
   */
  Execution executeStep(Request request, boolean first, boolean follower) throws SQLException {
    if (first && request.readOnly() && !shared.shouldBeginAtNode(request.text())) {
      local = new ReplicaTransaction(replica.snapshot());
    }
    ReplicaTransaction transaction = local;
    if (transaction == null) {
      return request.onlyReads() ? remote(RemoteReason.TRANSACTION) : null;
    }
    Execution execution =
        transaction.isFull()
            ? remote(RemoteReason.LIMIT)
            : query(transaction.snapshot(), request, first ? floor() : 0);
    if (execution != null) {
      transaction.record(request, execution);
      return execution;
    }
    endTransaction();
    if (!transaction.isEmpty()) {
      shared.movedToNode(transaction.firstSql());
      transaction.replay(client, state.transaction, follower);
    }
    return null;
  }

  /** Releases the snapshot of the transaction, if there is one. */
  void endTransaction() {
    ReplicaTransaction transaction = local;
    if (transaction != null) {
      local = null;
      transaction.snapshot().close();
    }
  }

  /** Describes a text's first statement. For a local query, a node's earlier answer is reused. */
  Described describe(String sql, boolean readOnly) throws SQLException {
    boolean atNode =
        consistency == ReadConsistency.LINEARIZABLE || (state.transaction != null && local == null);
    long schemaId = atNode ? 0 : replica.schemaId(sql, requirements(floor()));
    Described description = shared.description(sql, schemaId);
    if (description == null) {
      description = client.describeAtNode(sql, 0, readOnly);
      if (schemaId != 0) {
        shared.cacheDescription(sql, schemaId, description);
      }
    }
    return description;
  }

  private Execution query(Snapshot snapshot, Request request, long floor) {
    if (consistency == ReadConsistency.LINEARIZABLE) {
      return remote(RemoteReason.LINEARIZABLE);
    }
    // A batch expects counts, so any other request has one call with one row of parameters.
    if (request.expectation() == Expectation.COUNT) {
      return remote(RemoteReason.UNSUPPORTED);
    }
    StatementCall call = request.calls().get(0);
    LocalReplica.Result result =
        snapshot.query(
            call.sql(), call.parameterRows().get(0), request.maxRows(), requirements(floor));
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

  private Execution remote(RemoteReason reason) {
    replica.countRemote(reason);
    return null;
  }

  private long floor() {
    return switch (consistency) {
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
        floor, ageNanosMax, supportsStandardMode && client.welcome().standardMode());
  }

  /** Releases the replica. Call once, from any thread. */
  void close() {
    endTransaction();
    shared.release();
  }
}
