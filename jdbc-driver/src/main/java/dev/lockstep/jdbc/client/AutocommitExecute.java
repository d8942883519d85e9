package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import java.sql.SQLException;

/**
 * A request in autocommit mode. All its retries carry the same sequence number, which lets the
 * cluster detect duplicates and apply the request at most once.
 *
 * <p>The text cannot prove that a request changes nothing, because a query may call a function that
 * writes. So what looks like a query is first sent with the read-only flag, which nodes enforce. If
 * the node refuses that, the request continues as a write.
 *
 * <p>A request for an advisory lock can wait for long beside an open transaction. So at a new
 * leader, it first resumes that transaction, whose row locks would otherwise go to others.
 */
final class AutocommitExecute extends Write {
  private final ClientState state;
  private final ExecutionRequest request;
  private final ClientOptions options;
  private final HeldLocks locks;

  /** Whether the attempts carry the read-only flag although the application may write. */
  private boolean presumedQuery;

  /** What the latest attempt has sent in place of the request, or null. */
  private ConfirmTransaction resumption;

  AutocommitExecute(
      ClientState state, ExecutionRequest request, ClientOptions options, HeldLocks locks) {
    super(state);
    this.state = state;
    this.request = request;
    this.options = options;
    this.locks = locks;
    this.presumedQuery =
        !request.readOnly() && request.looksLikeQuery() && !state.isWritingQuery(request);
  }

  @Override
  ClientMessage attempt(Link link, int timeoutMillis) throws SQLException {
    resumption = needsResumption(link) ? new ConfirmTransaction(state.holder()) : null;
    if (resumption != null) {
      return resumption.message(link, timeoutMillis);
    }
    boolean reliesOnRowLocks =
        !options.transaction().certifiesQueries()
            && link.welcome().version() >= Execute.ROW_LOCKS_VERSION;
    return presumedQuery
        ? request
            .forReading()
            .message(state, 0, timeoutMillis, options, RowsSeen.NONE, locks, false)
        : request.message(
            state, sequence(), timeoutMillis, options, RowsSeen.NONE, locks, reliesOnRowLocks);
  }

  private boolean needsResumption(Link link) {
    Transaction holder = state.holder();
    return holder != null && holder.isKept() && !holder.livesAt(link) && request.namesLocks();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) {
    if (resumption == null || isResolvingOutcome()) {
      return true;
    }
    resumption.answered(link, answer);
    return false;
  }

  @Override
  void refused(NodeFailure reason) throws SQLException {
    if (resumption != null && reason.isTransactionLost()) {
      state.holder().lostWhileIdle(reason.toSqlException());
    } else if (presumedQuery && reason.isWriteForbidden()) {
      presumedQuery = false;
      state.addWritingQuery(request);
    } else {
      super.refused(reason);
    }
  }

  @Override
  boolean foreignKeys(Link link) {
    if (isResolvingOutcome()) {
      return link.foreignKeys();
    } else if (needsResumption(link)) {
      return state.holder().foreignKeys();
    }
    return mayWrite() ? state.foreignKeys : link.foreignKeys();
  }

  @Override
  boolean isAttempted() {
    return resumption == null && mayWrite();
  }

  private boolean mayWrite() {
    return !presumedQuery && !request.readOnly();
  }

  @Override
  boolean waits() {
    return !isAttempted() && request.hasWaitClause();
  }

  @Override
  void lost() {
    if (isAttempted()) {
      mayHaveArrived();
    }
  }
}
