package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import java.sql.SQLException;

/**
 * Asks a node for a statement's parameter and column types. After uncommitted DDL, the node answers
 * inside the open transaction, and may then report that the transaction was rolled back.
 */
final class DescribeStatement extends Operation {
  private final ClientState state;
  private final ClientMessage.Describe message;

  DescribeStatement(ClientState state, String sql, int statement) {
    this.state = state;
    this.message = new ClientMessage.Describe(sql, statement);
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return message;
  }

  @Override
  void failed(Link link, NodeFailure reason) throws SQLException {
    SQLException error = reason.toSqlException();
    if (reason.isTransactionLost()
        && state.transaction != null
        && state.transaction.livesAt(link)) {
      // Require a rollback even after a conflict. Libraries often ignore errors of metadata calls,
      // and would otherwise commit only the rest of the transaction.
      state.transaction.endedBy(error);
    }
    throw error;
  }
}
