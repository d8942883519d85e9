package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import java.sql.SQLException;

/**
 * Asks a node for a statement's parameter and column types. After uncommitted DDL, the node answers
 * inside the open transaction, which is resumed first if its node was lost. The node may then
 * report that the transaction was rolled back.
 */
final class DescribeStatement extends Operation {
  private final ClientState state;
  private final ClientMessage.Describe message;
  private boolean resuming;

  DescribeStatement(ClientState state, String sql, int statement) {
    this.state = state;
    this.message = new ClientMessage.Describe(sql, statement, state.settings.get());
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) throws SQLException {
    resuming = needsResume(link);
    return resuming ? state.transaction.resume(timeoutMillis) : message;
  }

  private boolean needsResume(Link link) {
    Transaction transaction = state.transaction;
    return transaction != null
        && !transaction.isEnded()
        && !transaction.isReadOnly()
        && !transaction.hasOnlyRead()
        && !transaction.livesAt(link)
        && transaction.hasExecuted(SqlTraits::changesSchema);
  }

  @Override
  Link link() {
    return state.transaction == null ? null : state.transaction.link();
  }

  @Override
  boolean foreignKeys(Link link) {
    return needsResume(link) ? state.transaction.foreignKeys() : link.foreignKeys();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) {
    if (resuming) {
      state.transaction.livesAtNow(link);
    }
    return !resuming;
  }

  @Override
  void failed(Link link, NodeFailure reason) throws SQLException {
    SQLException error = reason.toSqlException();
    if (reason.isTransactionLost()
        && state.transaction != null
        && (resuming || state.transaction.livesAt(link))) {
      // Require a rollback even after a conflict. Libraries often ignore errors of metadata calls,
      // and would otherwise commit only the rest of the transaction.
      state.transaction.endedBy(error);
    }
    throw error;
  }
}
