package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.Clusters;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.TransactionRequest;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
  private final RequestSender sender;
  private final TransactionRunner transactions;
  private final CursorFetcher cursors;
  private final IdleHolder idleHolder;
  private final AdvisoryLocks advisoryLocks = new AdvisoryLocks(this);
  private final CancelScope scope = new CancelScope();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicBoolean released = new AtomicBoolean();

  /**
   * The session to keep alive because it may hold named locks (acquired with the SQL function
   * {@code lockstep_lock}). {@code NONE} until the connection requests such a lock.
   */
  private volatile SessionId lockSession = SessionId.NONE;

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
    this.state = new ClientState(cluster, advisoryLocks::holdsAny);
    this.links = new Links(options, cluster);
    this.sender = new RequestSender(options, state, links, this::abort);
    this.transactions = new TransactionRunner(this, state, links, sender);
    this.cursors = new CursorFetcher(this, state, links, sender);
    this.idleHolder = new IdleHolder(this, lock, state, sender);
  }

  /**
   * Connects to the leader, or to any node if the property {@code targetServerType} allows reads
   * from followers.
   *
   * @throws SQLException 08001 if no node can be reached in time, or the nodes' own error if they
   *     reject the client
   */
  public static ClusterClient connect(ClientOptions options) throws SQLException {
    ClusterClient client = new ClusterClient(options, true);
    try {
      return establish(client);
    } catch (SQLException e) {
      if (!client.cluster().isDropped()) {
        throw e;
      }
      // Older connections knew a database that is gone. Its name may belong to a new one.
      return establish(new ClusterClient(options, true));
    }
  }

  /**
   * Like {@link #connect}, but the new client does not share its view of the cluster, such as the
   * highest log index seen, with the other connections of this process.
   */
  public static ClusterClient connectIsolated(ClientOptions options) throws SQLException {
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
   * Ties the connection to the kind that the database has now. A later switch closes it.
   *
   * @param needsLocalTimes whether it is also closed if the database gets timestamps in UTC, as by
   *     the restore of an old backup
   */
  public void keepKind(boolean needsLocalTimes) {
    links.keepKind(needsLocalTimes);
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
  void onFeedMoved(Consumer<ServerPush.FeedMoved> listener) {
    links.onFeedMoved(listener);
  }

  /** Runs work for a statement, so that {@link #cancel} of that statement ends its requests. */
  public <T> T runFor(Statement statement, CancelScope.Work<T> work) throws SQLException {
    lock.lock();
    try {
      return scope.run(statement, work);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Sets the level of the next transaction or autocommit statement. Call within {@link #runFor}.
   */
  public void setIsolation(Isolation level) {
    state.isolation = level;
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
      Execution execution = executeAtNode(request, follower, advisoryLocks.forWrite());
      state.namedLocks.executed(request, execution);
      return execution;
    } catch (SQLException e) {
      throw closeIfLockIsLost(e);
    } finally {
      lock.unlock();
    }
  }

  /** As in PostgreSQL, a connection does not outlive its advisory locks. */
  private SQLException closeIfLockIsLost(SQLException error) {
    if (error.getErrorCode() == HeldLocks.LOST) {
      close();
    }
    return error;
  }

  /** Sends a request in autocommit mode. An open transaction is not affected. */
  Execution executeAtNode(ExecutionRequest request, boolean follower, HeldLocks locks)
      throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Exchange.Answer answer =
          ConditionalDefinitions.run(
              request,
              () ->
                  sender.exchange(
                      new AutocommitExecute(state, request, options, locks),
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
      return new Execution(request, sender.executed(answer), null, answer.link());
    } finally {
      lock.unlock();
    }
  }

  public AdvisoryLocks advisoryLocks() {
    return advisoryLocks;
  }

  /** Fails with 25P02 if an error has ended the transaction, and no rollback has followed. */
  public void checkTransactionNotEnded() throws SQLException {
    lock.lock();
    try {
      if (state.transaction != null) {
        state.transaction.checkNotEnded();
      }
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
      return transactions.execute(request, follower);
    } finally {
      lock.unlock();
    }
  }

  /** Commits the current transaction, if any. The transaction ends even if the commit fails. */
  public void commit() throws SQLException {
    lock.lock();
    try {
      checkOpen();
      transactions.commit();
    } catch (SQLException e) {
      throw closeIfLockIsLost(e);
    } finally {
      state.transaction = null;
      lock.unlock();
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
      transactions.fail(reason);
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
        transactions.rollback(state.transaction);
      }
    } finally {
      state.transaction = null;
      lock.unlock();
    }
  }

  /**
   * Returns the latest conflict that has ended a transaction without requiring a rollback, or null.
   */
  public SQLException lastConflict() {
    return state.conflict;
  }

  /** Rolls back the open transaction, if any, because the error's SQLSTATE promises that. */
  void loseTransaction(SQLException conflict) throws SQLException {
    lock.lock();
    try {
      if (state.transaction != null) {
        transactions.lose(state.transaction, conflict);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Like {@link #endTransaction}, but statements fail even if no transaction was open. */
  public void requireRollback(SQLException reason) throws SQLException {
    lock.lock();
    try {
      transactions.fail(reason);
      state.transaction = Transaction.failed(state, options(), reason);
    } finally {
      lock.unlock();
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
   *     statements depended on it
   */
  public void setForeignKeys(boolean enforced) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      transactions.setForeignKeys(enforced);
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
   * Describes a statement under the schema that the open read-write transaction sees. Returns null
   * if the statement is invalid, or if no such transaction is running on the leader.
   */
  public Described describeInTransaction(String sql) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Transaction transaction = state.transaction;
      if (transaction == null || transaction.isReadOnly() || transaction.link() == null) {
        return null;
      }
      Exchange.Answer answer = sender.exchange(new DescribeStatement(state, sql, 0), 0, false);
      return transaction.livesAt(answer.link()) && answer.message() instanceof Described described
          ? described
          : null;
    } catch (SQLSyntaxErrorException e) {
      return null;
    } finally {
      lock.unlock();
    }
  }

  /** Describes statements under these settings, since the search path decides what they mean. */
  public void describeWith(Supplier<SessionSettings> settings) {
    state.settings = settings;
  }

  /**
   * Asks a node for a statement's parameter and column types, bypassing the local replica's cache.
   * The caller must hold {@code lock}.
   */
  Described describeAtNode(String sql, int statement, boolean readOnly) throws SQLException {
    ServerMessage answer =
        sender
            .exchange(
                new DescribeStatement(state, sql, statement),
                0,
                readOnly && options.readTarget() != ReadTarget.PRIMARY)
            .message();
    if (answer instanceof Described described) {
      return described;
    }
    throw RequestSender.unexpected(answer);
  }

  /**
   * Runs a query on the leader with linearizable consistency, regardless of the connection's {@code
   * readConsistency}. Returns only the first batch of rows, so the result must be small.
   */
  public RowBatch queryLeader(String sql) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      Exchange.Answer answer =
          sender.exchange(IdempotentRequest.ofLinearizableQuery(sql), 0, false);
      return sender.executed(answer).results().get(0).rows().batch();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the names of the cluster's databases, beginning with the first. Starts no transaction.
   */
  public List<String> databases() throws SQLException {
    Map<String, String> status = status(0, options.readTarget() != ReadTarget.PRIMARY);
    return List.of(status.getOrDefault("database.names", options.database()).split(" "));
  }

  /** Returns the database's data format, or 0 if the leader is too old to tell this user. */
  public int agreedFormat(int timeoutMillis) throws SQLException {
    return Integer.parseInt(status(timeoutMillis, false).getOrDefault("format.agreed", "0"));
  }

  private Map<String, String> status(int timeoutMillis, boolean follower) throws SQLException {
    lock.lock();
    try {
      checkOpen();
      ServerMessage answer =
          sender
              .exchange(
                  new IdempotentRequest(new AdminRequest.GetStatus()), timeoutMillis, follower)
              .message();
      if (!(answer instanceof AdminResponse.StatusReport status)) {
        throw RequestSender.unexpected(answer);
      }
      return status.values();
    } finally {
      lock.unlock();
    }
  }

  public String database() {
    return options.database();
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
      return cursors.fetch(result, fetchSize);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverSqlState.CANCELED.exception("interrupted while waiting for the cluster", e);
    } finally {
      lock.unlock();
    }
  }

  /** Closes a cursor without waiting for the node's response. */
  public void closeCursor(Cursor cursor) {
    lock.lock();
    try {
      cursors.close(cursor);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether a node responds in time, failing over if necessary, and the connection still
   * has its locks.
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
      if (!locked || closed.get()) {
        return !closed.get() && !idleHolder.isConfirming();
      }
      advisoryLocks.confirm(limitMillis);
      return idleHolder.confirmUntil(deadline)
          && LivenessCheck.answersUntil(links, options.readTarget(), deadline);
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

  Optional<Link> openBesideLeader(long deadline) {
    return links.openBesideLeader(deadline);
  }

  Cluster cluster() {
    return links.cluster();
  }

  IdleHolder idleHolder() {
    return idleHolder;
  }

  CursorFetcher cursors() {
    return cursors;
  }

  TransactionRunner transactions() {
    return transactions;
  }

  /** Returns null if the connection has no local replica. */
  ReplicaReads replicaReads() {
    return replicaReads;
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

  /** Returns whether {@link #runFor} is running for the statement. */
  public boolean isWorkingFor(Statement statement) {
    return scope.belongsTo(statement);
  }

  /** Returns the statement for which the connection is working, or null. */
  public Statement runningStatement() {
    return scope.owner();
  }

  /**
   * Cancels the request in progress if it is the statement's. The request then fails with SQLSTATE
   * 57014.
   */
  public void cancel(Statement statement) throws SQLException {
    scope.cancel(
        statement,
        () -> {
          transactions.cancelUpgrade();
          sender.cancel();
        });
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
      Clusters.release(links.cluster());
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
        closeSession();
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

  private void closeSession() {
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
            .call(
                new TransactionRequest.Rollback(state.session, transaction.number()), 0, deadline);
      }
      if (!state.session.isNone()) {
        link.call(new SessionRequest.CloseSession(state.session), 0, deadline);
      }
    } catch (IOException e) {
      // The failure is harmless: the node rolls the transaction back by itself, and the session
      // expires after a day.
      DriverLog.fine("closed without the node's answer", e);
    }
  }

  void checkOpen() throws SQLException {
    if (isClosed()) {
      throw DriverSqlState.CLOSED.exception("the connection is closed");
    }
  }
}
