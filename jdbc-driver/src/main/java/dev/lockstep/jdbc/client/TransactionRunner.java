package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.TransactionRequest;
import java.io.IOException;
import java.sql.SQLException;

/**
 * Runs the statements of a connection's transaction, and commits it or rolls it back. Callers hold
 * the lock of the {@link ClusterClient}, except for {@link #cancelUpgrade}.
 */
final class TransactionRunner {
  private final ClusterClient client;
  private final ClientOptions options;
  private final ClientState state;
  private final Links links;
  private final RequestSender sender;

  /** The conversion from read-only to read-write that is in progress, or null. */
  private volatile TransactionUpgrade upgrade;

  TransactionRunner(ClusterClient client, ClientState state, Links links, RequestSender sender) {
    this.client = client;
    this.options = client.options();
    this.state = state;
    this.links = links;
    this.sender = sender;
  }

  Execution execute(ExecutionRequest request, boolean follower) throws SQLException {
    boolean first = state.transaction == null;
    if (first) {
      // A lock that the commit does not check can expire unnoticed.
      AdvisoryLocks advisory = client.advisoryLocks();
      boolean certifies =
          state.namedLocks.holdsAny() || (advisory.hasLockOfSession() && !advisory.areChecked());
      Isolation level = certifies ? Isolation.SERIALIZABLE : state.isolation;
      state.transaction = new Transaction(state, options, request, level);
    }
    Transaction transaction = state.transaction;
    transaction.checkNotEnded();
    SQLException exceeded = first ? null : transaction.exceededLimit();
    if (exceeded != null) {
      fail(exceeded);
      throw exceeded;
    }
    try {
      return execute(transaction, request, first, follower);
    } finally {
      transaction.used();
      client.idleHolder().used();
    }
  }

  /** Returns the answer of the connection's replica, or null if a node must be asked. */
  private Execution onReplica(
      Transaction transaction, ExecutionRequest request, boolean first, boolean follower)
      throws SQLException {
    ReplicaReads replicaReads = client.replicaReads();
    if (replicaReads == null) {
      return null;
    }
    return transaction.isReadCommitted() && transaction.isReadOnly() && transaction.isEmpty()
        ? replicaReads.execute(request)
        : replicaReads.executeStep(request, first, follower);
  }

  private Execution execute(
      Transaction transaction, ExecutionRequest request, boolean first, boolean follower)
      throws SQLException {
    Execution local = onReplica(transaction, request, first, follower);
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
    upgrade = new TransactionUpgrade(client, state, transaction, request);
    try {
      return upgrade.run();
    } finally {
      upgrade = null;
    }
  }

  /**
   * Executes one request in the transaction, without switching the transaction between read-only
   * and read-write.
   */
  Execution step(Transaction transaction, ExecutionRequest request, boolean follower)
      throws SQLException {
    Exchange.Answer answer =
        sender.exchange(
            new TransactionStep(state, transaction, request, options, RowsSeen.NONE),
            request.timeoutMillis(),
            follower && transaction.isReadOnly());
    if (answer.message() instanceof Stepped step && step.early()) {
      transaction.readEarly(step.receipt());
      Execution read = new Execution(request, sender.executed(answer), null, answer.link());
      read.cursors().forEach(cursor -> cursor.markAsEarlyReadOf(transaction));
      return read;
    }
    Execution execution =
        new Execution(request, sender.executed(answer), transaction, answer.link());
    if (answer.message() instanceof Stepped step) {
      transaction.took(request, step, execution.cursors());
    }
    return execution;
  }

  void commit() throws SQLException {
    Transaction transaction = state.transaction;
    if (transaction == null) {
      return;
    }
    transaction.checkNotEnded();
    if (transaction.isReadOnly() || transaction.isEmpty()) {
      // A read-only or empty transaction has nothing to commit, so end it with a rollback.
      rollback(transaction);
      return;
    }
    if (transaction.isCommitCertain()) {
      // Unlike a Rollback, a Commit leaves the cursors of large results open.
      sendEnd(
          transaction.linkForRollback(),
          new TransactionRequest.Commit(state.session, ++state.lastSequence, transaction.number()));
      return;
    }
    ServerMessage answer = commit(transaction);
    if (!(answer instanceof Done done)) {
      throw RequestSender.unexpected(answer);
    }
    state.applied(done.appliedIndex());
  }

  private ServerMessage commit(Transaction transaction) throws SQLException {
    try {
      Operation commit =
          new CommitTransaction(state, transaction, client.advisoryLocks().forWrite());
      return sender.exchange(commit, 0, false).message();
    } catch (SQLException e) {
      try {
        if (!client.isClosed()) {
          // After a cancelled commit the node may still hold the transaction and its locks.
          rollback(transaction);
        }
      } catch (SQLException silence) {
        e.addSuppressed(silence);
      }
      throw e;
    }
  }

  /** Rolls back the current transaction, if any, and marks it as failed. */
  void fail(SQLException reason) throws SQLException {
    Transaction transaction = state.transaction;
    if (transaction != null) {
      Link link = transaction.linkForRollback();
      transaction.endedBy(reason);
      rollback(transaction, link);
    }
  }

  /**
   * Rolls a transaction back after a conflict outside its steps, such as the loss of an early
   * read's result, since the SQLSTATE promises a rollback. Does nothing if the transaction is over.
   */
  void lose(Transaction transaction, SQLException conflict) throws SQLException {
    if (transaction == state.transaction && !transaction.isEnded()) {
      Link link = transaction.linkForRollback();
      transaction.lostTo(conflict);
      rollback(transaction, link);
    }
  }

  /** Frees what a node still has of a lost transaction, without waiting for the answer. */
  void rollbackInBackground(Transaction transaction) {
    sendEnd(
        transaction.linkForRollback(),
        new TransactionRequest.Rollback(state.session, transaction.number()));
  }

  /** Rolls the transaction back on the node that runs it, if any. */
  void rollback(Transaction transaction) throws SQLException {
    rollback(transaction, transaction.linkForRollback());
  }

  /**
   * Sends a rollback to the node that runs the transaction.
   *
   * @param link the connection to that node, or null if there is none
   */
  private void rollback(Transaction transaction, Link link) throws SQLException {
    ReplicaReads replicaReads = client.replicaReads();
    if (replicaReads != null) {
      replicaReads.endTransaction();
    }
    if (link == null) {
      return;
    }
    ClientMessage rollback = new TransactionRequest.Rollback(state.session, transaction.number());
    if (transaction.isCommitCertain()) {
      sendEnd(link, rollback);
      return;
    }
    try {
      if (!(links.call(link, rollback, 0) instanceof Done)) {
        // The node did not confirm the rollback. Closing the socket ends the transaction anyway.
        links.leave(link);
      }
    } catch (NetworkTimeoutException e) {
      throw sender.networkTimeout(e);
    } catch (IOException e) {
      links.lost(link);
    }
  }

  /**
   * Lets the node release a transaction whose commit is certain. The link's next call skips the
   * answer. If the link is lost, the node releases the transaction by itself.
   *
   * @param link the connection to that node, or null if there is none
   */
  private void sendEnd(Link link, ClientMessage end) {
    if (link == null) {
      return;
    }
    try {
      link.send(end);
    } catch (IOException e) {
      links.lost(link);
    }
  }

  void setForeignKeys(boolean enforced) throws SQLException {
    if (enforced || !state.foreignKeys) {
      state.foreignKeys = enforced;
      return;
    }
    Transaction transaction = state.transaction;
    boolean leaves = transaction != null && transaction.foreignKeys();
    if (leaves) {
      ForeignKeysTrial.run(client, state);
    }
    sender.exchange(new SwitchForeignKeysOff(), 0, false);
    // The node has agreed to turn foreign keys off. Only now record that in the open transaction,
    // which must stay unchanged if the node refuses.
    if (leaves) {
      transaction.leaveForeignKeys();
    }
    state.foreignKeys = false;
  }

  void cancelUpgrade() {
    TransactionUpgrade upgrading = upgrade;
    if (upgrading != null) {
      upgrading.cancel();
    }
  }
}
