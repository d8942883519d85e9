package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.RowsSeen;
import java.sql.SQLException;

/**
 * A request in autocommit mode. All its retries carry the same sequence number, which lets the
 * cluster detect duplicates and apply the request at most once.
 *
 * <p>The text cannot prove that a request changes nothing, because a query may call a function that
 * writes. So what looks like a query is first sent with the read-only flag, which nodes enforce. If
 * the node refuses that, the request continues as a write.
 */
final class AutocommitExecute extends Write {
  private final ClientState state;
  private final ExecutionRequest request;
  private final ClientOptions options;
  private final HeldLocks locks;

  /** Whether the attempts carry the read-only flag although the application may write. */
  private boolean presumedQuery;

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
  ClientMessage attempt(Link link, int timeoutMillis) {
    return presumedQuery
        ? request.forReading().message(state, 0, timeoutMillis, options, RowsSeen.NONE, locks)
        : request.message(state, sequence(), timeoutMillis, options, RowsSeen.NONE, locks);
  }

  @Override
  void refused(NodeFailure reason) throws SQLException {
    if (presumedQuery && reason.isWriteForbidden()) {
      presumedQuery = false;
      state.addWritingQuery(request);
    } else {
      super.refused(reason);
    }
  }

  @Override
  boolean foreignKeys(Link link) {
    return isAttempted() && !isResolvingOutcome() ? state.foreignKeys : link.foreignKeys();
  }

  @Override
  boolean isAttempted() {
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
