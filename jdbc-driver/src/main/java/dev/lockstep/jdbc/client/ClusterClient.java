package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.Clusters;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * One application connection to the cluster, with its sockets to nodes, its session and its
 * transaction. Retries requests at the current leader until they are answered or time out, and
 * never lets a write be applied twice.
 *
 * <p>Requests from several threads are serialized. {@link #cancel}, {@link #abort} and {@link
 * #close} can end a request in progress.
 */
public final class ClusterClient implements AutoCloseable {
  /** The timeout of each phase of {@link #close}: taking the lock, and notifying the node. */
  private static final int CLOSE_MILLIS = 1_000;

  private final ClientOptions options;
  private final Links links;
  private final ReentrantLock lock = new ReentrantLock();
  private final ClientState state;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicBoolean released = new AtomicBoolean();

  /**
   * The session to keep alive because it may hold named locks (acquired with the SQL function
   * {@code lockstep_lock}). {@code NONE} until the connection requests such a lock.
   */
  private volatile SessionId lockSession = SessionId.NONE;

  /**
   * The retry loop of the request in progress, or null. Written only while holding {@code lock}.
   */
  private volatile Exchange current;

  /**
   * The operation that is currently converting the transaction from read-only to read-write, or
   * null. This field is written only while holding {@code lock}.
   */
  private volatile TransactionUpgrade upgrade;

  /**
   * Whether this client shares its {@link Cluster} object (the known leader, members and log index)
   * with the other connections of the process.
   */
  private final boolean sharesCluster;

  /** Routes queries to the connection's local replica. Null if the connection has no replica. */
  private volatile ReplicaReads replicaReads;

  private ClusterClient(ClientOptions options, boolean sharesCluster) {
    this.sharesCluster = sharesCluster;
    this.options = options;
    Cluster cluster =
        sharesCluster
            ? Clusters.acquire(options.seeds(), options.database())
            : new Cluster(options.seeds());
    this.state = new ClientState(cluster);
    this.links = new Links(options, cluster);
  }

  /**
   * Connects to the leader, or to any node if the property {@code targetServerType} allows reads
   * from followers.
   *
   * @throws SQLException 08001 if no node can be reached in time, or the nodes' own error if they
   *     reject the client
   */
  public static ClusterClient connect(ClientOptions options) throws SQLException {
    return establish(new ClusterClient(options, true));
  }

  /**
   * Like {@link #connect}, but the new client does not share its view of the cluster, such as the
   * highest log index seen, with the other connections of this process.
   */
  static ClusterClient connectIsolated(ClientOptions options) throws SQLException {
    return establish(new ClusterClient(options, false));
  }

  private static ClusterClient establish(ClusterClient client) throws SQLException {
    try {
      client.links.establish();
      return client;
    } catch (InterruptedException e) {
      client.abort();
      Thread.currentThread().interrupt();
      throw DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception("interrupted while connecting", e);
    } catch (SQLException | RuntimeException e) {
      client.abort();
      throw e;
    }
  }

  /**
   * Attaches a local replica, which then answers queries instead of the cluster where possible.
   * Call at most once, before the first request.
   */
  public void useReplica(ReplicaOptions replica) {
    replicaReads = new ReplicaReads(this, state, replica);
  }

  /** Returns the connection's replica, or null. */
  public LocalReplica replica() {
    return replicaReads == null ? null : replicaReads.replica();
  }

  /**
   * Sets the listener for {@code FeedMoved} messages, by which a node reports that the replica's
   * change feed has advanced. The listener runs before the response to the current request is
   * returned.
   */
  void onFeedMoved(Consumer<ServerMessage.FeedMoved> listener) {
    links.onFeedMoved(listener);
  }

  /**
   * Executes a request in autocommit mode.
   *
   * @param follower whether a follower may serve the request
   */
  public Execution execute(ExecutionRequest request, boolean follower) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Execution local = replicaReads == null ? null : replicaReads.execute(request);
      if (local != null) {
        return local;
      }
      Exchange.Answer answer =
          ConditionalDefinitions.run(
              request,
              () ->
                  exchange(
                      new AutocommitExecute(state, request, options),
                      request.timeoutMillis(),
                      follower));
      if (request.namesLocks() && !state.session.isNone()) {
        lockSession = state.session;
        LockLeases.shared().hold(this);
        if (isClosed()) {
          // Another thread closed the connection in the meantime.
          LockLeases.shared().drop(this);
        }
      }
      return new Execution(request, executed(answer), null, answer.link());
    } finally {
      lock.unlock();
    }
  }

  /**
   * Executes a request in the current transaction, beginning one if necessary. If the first request
   * is read-only, the transaction reads a snapshot.
   *
   * @param follower whether a follower may serve a read-only transaction
   */
  public Execution executeStep(ExecutionRequest request, boolean follower) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      boolean first = state.transaction == null;
      if (first) {
        state.transaction = new Transaction(state, options, request);
      }
      Transaction transaction = state.transaction;
      transaction.checkNotEnded();
      Execution local =
          replicaReads == null ? null : replicaReads.executeStep(request, first, follower);
      if (local != null) {
        return local;
      }
      if (transaction.streamed() == null) {
        boolean streams = transaction.prefersStreaming(request);
        try {
          return step(transaction, request, follower);
        } catch (SQLException e) {
          if (e.getErrorCode() != Limits.RESULT_TOO_LARGE
              || !(transaction.becomeReadOnly(request) || streams)) {
            throw e;
          }
        }
      }
      return transaction.streamed() == null
          ? step(transaction, request, follower)
          : stepWhileStreaming(transaction, request);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Executes a request after the driver has made the transaction read-only in order to stream a
   * large result. If the request turns out to be a write, the node rejects it. This method then
   * makes the transaction read-write again and resends the request.
   */
  private Execution stepWhileStreaming(Transaction transaction, ExecutionRequest request)
      throws SQLException {
    ExecutionRequest reading = request.forReading();
    try {
      Execution execution = step(transaction, reading, false);
      if (transaction.endsWith(reading)) {
        transaction.streamed().add(request, execution);
      }
      return execution;
    } catch (SQLException e) {
      if (request.readOnly() || !DriverSqlState.READ_ONLY.code().equals(e.getSQLState())) {
        transaction.streamed().add(request, e, transaction.endsWith(reading));
        throw e;
      }
    }
    upgrade = new TransactionUpgrade(this, state, transaction, request);
    try {
      return upgrade.run();
    } finally {
      upgrade = null;
    }
  }

  /**
   * Executes one request in the transaction, without switching the transaction between read-only
   * and read-write. The caller must hold {@code lock}.
   */
  Execution step(Transaction transaction, ExecutionRequest request, boolean follower)
      throws SQLException {
    Exchange.Answer answer =
        exchange(
            new TransactionStep(state, transaction, request, options, RowsSeen.NONE),
            request.timeoutMillis(),
            follower && transaction.isReadOnly());
    Execution execution = new Execution(request, executed(answer), transaction, answer.link());
    if (answer.message() instanceof Stepped step) {
      transaction.took(request, step, execution.cursors());
    }
    return execution;
  }

  /** Commits the current transaction, if any. The transaction ends even if the commit fails. */
  public void commit() throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Transaction transaction = state.transaction;
      if (transaction == null) {
        return;
      }
      transaction.checkNotEnded();
      if (transaction.isReadOnly() || transaction.isEmpty()) {
        // A read-only or empty transaction has nothing to commit, so end it with a rollback.
        giveUp(transaction);
        return;
      }
      ServerMessage answer = commit(transaction);
      if (!(answer instanceof Done done)) {
        throw unexpected(answer);
      }
      state.applied(done.appliedIndex());
    } finally {
      state.transaction = null;
      lock.unlock();
    }
  }

  private ServerMessage commit(Transaction transaction) throws SQLException {
    try {
      return exchange(new CommitTransaction(state, transaction), 0, false).message();
    } catch (SQLException e) {
      try {
        if (!isClosed()) {
          // After a cancelled commit the node may still hold the transaction and its locks.
          giveUp(transaction);
        }
      } catch (SQLException silence) {
        e.addSuppressed(silence);
      }
      throw e;
    }
  }

  /**
   * Rolls the transaction back and marks it as failed. Statements then fail until the application
   * calls {@link #rollback} or {@link #commit}; the commit fails too.
   *
   * @param reason the error that left the transaction with only part of the intended changes
   */
  public void endTransaction(SQLException reason) throws SQLException {
    lock.lock();
    try {
      Transaction transaction = state.transaction;
      if (transaction != null) {
        Link link = transaction.link();
        transaction.endedBy(reason);
        rollback(transaction, link);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Rolls back the current transaction. Sends nothing if the connection to the transaction's node
   * was lost, because that loss already ends the transaction.
   */
  public void rollback() throws SQLException {
    lock.lock();
    try {
      checkOpen();
      if (state.transaction != null) {
        giveUp(state.transaction);
      }
    } finally {
      state.transaction = null;
      lock.unlock();
    }
  }

  /**
   * Rolls the transaction back on the node that runs it, if any. The caller must hold {@code lock}.
   */
  void giveUp(Transaction transaction) throws SQLException {
    rollback(transaction, transaction.link());
  }

  /**
   * Sends a rollback to the node that runs the transaction.
   *
   * @param link the connection to that node, or null if there is none
   */
  private void rollback(Transaction transaction, Link link) throws SQLException {
    if (replicaReads != null) {
      replicaReads.endTransaction();
    }
    if (link == null) {
      return;
    }
    try {
      ClientMessage rollback = new ClientMessage.Rollback(state.session, transaction.number());
      if (!(links.call(link, rollback, 0) instanceof Done)) {
        // The node did not confirm the rollback. Closing the socket ends the transaction anyway.
        links.leave(link);
      }
    } catch (NetworkTimeoutException e) {
      throw silence(e);
    } catch (IOException e) {
      links.lost(link);
    }
  }

  /** Returns whether foreign keys are currently enforced. */
  public boolean foreignKeys() {
    lock.lock();
    try {
      return state.transaction != null ? state.transaction.foreignKeys() : state.foreignKeys;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Turns foreign key enforcement on or off. Turning it off takes effect immediately. Turning it on
   * takes effect with the next transaction or autocommit statement.
   *
   * @throws SQLException 25001 if enforcement is turned off in a transaction whose earlier
   *     statements depended on it; 0AL01 if the nodes cannot turn it off
   */
  public void setForeignKeys(boolean enforced) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      if (enforced || !state.foreignKeys) {
        state.foreignKeys = enforced;
        return;
      }
      Transaction transaction = state.transaction;
      boolean leaves = transaction != null && transaction.foreignKeys();
      if (leaves) {
        ForeignKeysTrial.run(this, state);
      }
      exchange(new SwitchForeignKeysOff(), 0, false);
      // Update the transaction only after the node has accepted the setting, so that a rejection
      // leaves the transaction unchanged.
      if (leaves) {
        transaction.leaveForeignKeys();
      }
      state.foreignKeys = false;
    } finally {
      lock.unlock();
    }
  }

  /** Whether a transaction has begun that the application has not ended. */
  public boolean isInTransaction() {
    lock.lock();
    try {
      return state.transaction != null;
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether a transaction is open and has not failed. */
  public boolean isTransactionAlive() {
    lock.lock();
    try {
      return state.transaction != null && !state.transaction.isEnded();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Describes a statement's parameters and columns without running it.
   *
   * @param statement the zero-based index of the statement in {@code sql}
   */
  public Described describe(String sql, int statement) throws SQLException {
    return describe(sql, statement, false);
  }

  /**
   * Describes a statement, possibly at a follower.
   *
   * @param readOnly whether to ask the node that serves a read-only connection's queries, which
   *     works even while there is no leader
   */
  public Described describe(String sql, int statement, boolean readOnly) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      return replicaReads != null && statement == 0
          ? replicaReads.describe(sql, readOnly)
          : describeAtNode(sql, statement, readOnly);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Asks a node for a statement's parameter and column types, bypassing the local replica's cache.
   * The caller must hold {@code lock}.
   */
  Described describeAtNode(String sql, int statement, boolean readOnly) throws SQLException {
    ServerMessage answer =
        exchange(
                new IdempotentRequest(new ClientMessage.Describe(sql, statement)),
                0,
                readOnly && options.readTarget() != ReadTarget.PRIMARY)
            .message();
    if (answer instanceof Described described) {
      return described;
    }
    throw unexpected(answer);
  }

  /**
   * Runs a query on the leader with linearizable consistency, regardless of the connection's {@code
   * readConsistency}. Returns only the first batch of rows, so the result must be small.
   */
  public RowBatch queryLeader(String sql) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Exchange.Answer answer = exchange(IdempotentRequest.ofLinearizableQuery(sql), 0, false);
      return executed(answer).results().get(0).rows().batch();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Fetches the next rows of a result. If the node that held the result is gone, runs the query
   * again on another node. The new node skips the rows that the client has already received.
   *
   * @throws SQLException 40001 if the skipped rows differ from the rows received
   */
  public Rows fetch(Cursor result, int fetchSize) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Rows pending = result.takePending();
      if (pending != null) {
        return pending;
      }
      Cursor cursor = result.current();
      if (cursor.failure() != null && !cursor.isHeld()) {
        throw DriverSqlState.NO_CURRENT_ROW.exception("the result is closed", cursor.failure());
      }
      Rows rows = cursor.isHeld() ? fetchHere(cursor, fetchSize) : null;
      if (rows == null) {
        rows = fetchElsewhere(cursor, fetchSize);
      }
      cursor.received(rows.batch(), rows.last());
      return rows;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverSqlState.CANCELED.exception("interrupted while waiting for the cluster", e);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Fetches the next rows from the node that holds the server-side cursor. Returns null if that
   * node is unreachable or can no longer serve the query.
   */
  private Rows fetchHere(Cursor cursor, int fetchSize) throws SQLException, InterruptedException {
    Link link = cursor.link();
    ClientMessage fetch = new ClientMessage.Fetch(cursor.id(), fetchSize);
    Retry retry = new Retry(new IdempotentRequest(fetch), options.failoverTimeoutMillis(), 0);
    while (true) {
      ServerMessage answer;
      try {
        answer = links.call(link, fetch, 0);
      } catch (NetworkTimeoutException e) {
        throw silence(e);
      } catch (IOException e) {
        DriverLog.fine("a result was lost with its link", e);
        links.lost(link);
        return null;
      }
      if (answer instanceof Rows rows) {
        return rows;
      }
      if (!(answer instanceof Failure failure)) {
        throw unexpected(answer);
      }
      NodeFailure reason = new NodeFailure(failure);
      switch (failure.kind()) {
        case BUSY -> {
          retry.failed(reason);
          retry.pause(links.cluster());
        }
        case NOT_LEADER, OUTCOME_UNKNOWN, UNAVAILABLE -> {
          links.leave(link);
          return null;
        }
        default -> {
          SQLException error = reason.toSqlException();
          cursor.failed(error);
          throw error;
        }
      }
    }
  }

  private Rows fetchElsewhere(Cursor cursor, int fetchSize) throws SQLException {
    checkOpen();
    if (!cursor.canMove()) {
      throw DriverSqlState.TRANSACTION_LOST.exception(
          "the node with the rest of the result was lost, and a text with several results cannot"
              + " continue elsewhere; run it again");
    }
    ExecutionRequest again = cursor.request().again(fetchSize);
    RowsSeen seen = cursor.seen();
    Transaction transaction = cursor.transaction();
    boolean inTransaction = transaction != null && transaction == state.transaction;
    if (inTransaction) {
      transaction.checkNotEnded();
    } else if (cursor.needsTransaction()) {
      throw DriverSqlState.NO_CURRENT_ROW.exception(
          "the node with the rest of the result was lost after its transaction had ended");
    }
    Exchange.Answer answer =
        exchange(
            inTransaction
                ? new TransactionStep(state, transaction, again, options, seen)
                : new ResumedQuery(state, again, options, seen),
            0,
            again.readOnly() && options.readTarget() != ReadTarget.PRIMARY);
    List<StatementResult> results = executed(answer).results();
    RowSet rows = results.size() == 1 ? results.get(0).rows() : null;
    if (rows == null || !rows.columns().equals(cursor.columns())) {
      throw DriverSqlState.TRANSACTION_LOST.exception(
          "the node of the result was lost, and the result has other columns now");
    }
    cursor.movedTo(answer.link(), rows.cursor());
    return new Rows(rows.batch(), rows.cursor() == 0);
  }

  /** Closes a cursor without waiting for the node's response. */
  public void closeCursor(Cursor cursor) {
    lock.lock();
    try {
      cursor.closed();
      cursor.current().closed();
      release(cursor.current());
    } finally {
      lock.unlock();
    }
  }

  /** Tells the node to close the cursor. The caller holds the lock. */
  void release(Cursor cursor) {
    if (cursor.isHeld()) {
      cursor.detach();
      try {
        cursor.link().send(new ClientMessage.CloseCursor(cursor.id()));
      } catch (IOException e) {
        DriverLog.fine("a cursor was lost with its link", e);
        links.lost(cursor.link());
      }
    }
  }

  /**
   * Returns whether a node responds in time, failing over if necessary.
   *
   * @param timeoutMillis the timeout, or 0 to use the failover timeout
   */
  public boolean ping(int timeoutMillis) {
    int limitMillis = timeoutMillis == 0 ? options.failoverTimeoutMillis() : timeoutMillis;
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
    boolean locked = false;
    try {
      locked = lock.tryLock(limitMillis, TimeUnit.MILLISECONDS);
      // A connection that is busy with another thread's long request counts as alive.
      return !closed.get() && (!locked || answersUntil(deadline));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (SQLException e) {
      DriverLog.fine("no node answers", e);
      return false;
    } finally {
      if (locked) {
        lock.unlock();
      }
    }
  }

  private boolean answersUntil(long deadline) throws SQLException, InterruptedException {
    while (deadline - System.nanoTime() > 0) {
      Optional<Link> link =
          options.readTarget() == ReadTarget.PRIMARY
              ? links.toLeader(deadline, () -> false)
              : links.toReader(deadline, () -> false);
      if (link.isEmpty()) {
        return false;
      }
      try {
        ServerMessage answer = links.call(link.get(), new ClientMessage.Ping(), deadline);
        if (answer instanceof Done) {
          return true;
        }
        if (answer instanceof Failure failure && failure.kind() == FailureKind.STATEMENT) {
          // An administrator has terminated this connection on the node. Report the connection as
          // invalid, and do not reconnect. Reconnecting would resume the open transaction, and the
          // application's next statement would miss the termination error.
          return false;
        }
        links.leave(link.get());
      } catch (NetworkTimeoutException e) {
        links.abort();
        return false;
      } catch (IOException e) {
        DriverLog.fine("a link was lost", e);
        links.lost(link.get());
      }
      if (links.isAborted()) {
        return false;
      }
    }
    return false;
  }

  // ---- callable from any thread

  /**
   * Returns the session that must be renewed periodically to keep this connection's named locks
   * (from the SQL function {@code lockstep_lock}). Returns {@code NONE} if there is no such
   * session.
   */
  SessionId lockSession() {
    return lockSession;
  }

  /** Records that the session has expired and lost its named locks. */
  void lockSessionLost(SessionId session) {
    if (session.equals(lockSession)) {
      lockSession = SessionId.NONE;
    }
  }

  Cluster cluster() {
    return links.cluster();
  }

  ClientOptions options() {
    return options;
  }

  /** Returns the handshake response of the most recently connected node. */
  public Welcome welcome() {
    return links.welcome();
  }

  /** Returns how long to wait for a node's response, or 0 for no limit. */
  public int socketTimeoutMillis() {
    return links.socketTimeoutMillis();
  }

  public void setSocketTimeoutMillis(int millis) {
    links.setSocketTimeoutMillis(millis);
  }

  /** Cancels the request in progress, if any. The request then fails with SQLSTATE 57014. */
  public void cancel() throws SQLException {
    TransactionUpgrade upgrading = upgrade;
    if (upgrading != null) {
      upgrading.cancel();
    }
    Exchange exchange = current;
    if (exchange != null) {
      exchange.cancel();
    }
    links.cancel();
  }

  /**
   * Returns whether the connection is closed, either by the application or because of a fatal
   * error.
   */
  public boolean isClosed() {
    return closed.get() || links.isAborted();
  }

  /**
   * Closes the connection immediately. The node then rolls back any open transaction. Idempotent.
   */
  public void abort() {
    closed.set(true);
    // Do not take the lock: its holder may be blocked reading from a socket that this call closes.
    links.abort();
    LockLeases.shared().drop(this);
    if (sharesCluster && released.compareAndSet(false, true)) {
      if (replicaReads != null) {
        replicaReads.close();
      }
      Clusters.release(options.seeds(), options.database());
    }
  }

  /** Rolls back, closes the session, and closes the connection. Idempotent. */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    boolean locked = false;
    try {
      locked = lock.tryLock(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      if (locked) {
        giveBack();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      abort();
      if (locked) {
        lock.unlock();
      }
    }
  }

  private void giveBack() {
    Link link = links.leaderIfOpen();
    if (link == null) {
      return;
    }
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
    try {
      Transaction transaction = state.transaction;
      if (transaction != null && transaction.link() != null) {
        transaction
            .link()
            .call(new ClientMessage.Rollback(state.session, transaction.number()), 0, deadline);
      }
      if (!state.session.isNone()) {
        link.call(new ClientMessage.CloseSession(state.session), 0, deadline);
      }
    } catch (IOException e) {
      // The failure is harmless: the node rolls the transaction back by itself, and the session
      // expires after a day.
      DriverLog.fine("closed without the node's answer", e);
    }
  }

  // ---- methods that require the caller to hold the lock

  private Exchange.Answer exchange(Operation operation, int timeoutMillis, boolean follower)
      throws SQLException {
    Retry retry = new Retry(operation, options.failoverTimeoutMillis(), timeoutMillis);
    current = new Exchange(links, state, operation, retry, follower);
    try {
      return current.run();
    } catch (SQLException e) {
      if (DriverSqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState())) {
        // Close the connection, so that the application cannot run statements that depend on a
        // write whose outcome is unknown.
        abort();
      }
      throw e;
    } finally {
      current = null;
    }
  }

  private Executed executed(Exchange.Answer answer) throws SQLException {
    Executed executed;
    if (answer.message() instanceof Executed alone) {
      executed = alone;
    } else if (answer.message() instanceof Stepped step && step.executed() != null) {
      executed = step.executed();
    } else {
      throw unexpected(answer.message());
    }
    state.applied(executed.appliedIndex());
    return executed;
  }

  private void checkOpen() throws SQLException {
    if (isClosed()) {
      throw DriverSqlState.CLOSED.exception("the connection is closed");
    }
  }

  private SQLException silence(NetworkTimeoutException e) {
    abort();
    return DriverSqlState.CONNECTION_FAILED.exception(
        "the connection is closed, its network timeout is over: " + e.getMessage(), e);
  }

  private static SQLException unexpected(ServerMessage answer) {
    return DriverSqlState.PROTOCOL_VIOLATION.exception("the node answered with " + answer.type());
  }
}
