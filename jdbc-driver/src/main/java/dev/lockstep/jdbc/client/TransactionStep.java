package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Stepped;
import java.sql.SQLException;
import java.util.List;

/**
 * Executes one request inside a transaction. If the node that runs the transaction is lost, the
 * transaction moves to another node. Its earlier requests, if any, are replayed there before this
 * request is sent.
 */
final class TransactionStep extends Operation {
  private final ClientState state;
  private final Transaction transaction;
  private final ExecutionRequest request;
  private final ClientOptions options;

  /**
   * The count and hash of the rows already received, if this request continues a query after a
   * failover. Otherwise {@code RowsSeen.NONE}.
   */
  private final RowsSeen seen;

  private boolean resuming;

  TransactionStep(
      ClientState state,
      Transaction transaction,
      ExecutionRequest request,
      ClientOptions options,
      RowsSeen seen) {
    this.state = state;
    this.transaction = transaction;
    this.request = request;
    this.options = options;
    this.seen = seen;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) throws SQLException {
    transaction.beginStep();

    resuming = !transaction.livesAt(link) && transaction.needsResume();
    if (!resuming) {
      if (!transaction.livesAt(link)) {
        transaction.renumber();
      }
      boolean fitsAnswer = transaction.prefersStreaming(request);
      return request.step(state, transaction, timeoutMillis, options, seen, fitsAnswer);
    }
    try {
      return transaction.resume(timeoutMillis);
    } catch (SQLException e) {
      transaction.lostTo(e);
      throw e;
    }
  }

  @Override
  boolean foreignKeys(Link link) {
    return transaction.isReadOnly() ? link.foreignKeys() : transaction.foreignKeys();
  }

  @Override
  Link link() {
    return transaction.link();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) throws SQLException {
    if (answer instanceof Stepped step && step.early()) {
      // An early read begins nothing on the node.
      return true;
    }
    transaction.livesAtNow(link);
    if (resuming) {
      DriverLog.fine("the transaction goes on at %s", link.address());
      return false;
    }
    if (answer instanceof Stepped step && step.failure() != null) {
      if (seen.count() == 0) {
        transaction.took(request, step, List.of());
      }
      throw new NodeFailure(step.failure()).toSqlException();
    }
    return true;
  }

  @Override
  void failed(Link link, NodeFailure reason) throws SQLException {
    SQLException error = reason.toSqlException();
    if (reason.isTransactionLost()) {
      boolean isFirst =
          transaction.isEmpty() && !transaction.isSuccessor() && !transaction.hasReadEarly();
      if (reason.isConflict() || isFirst) {
        transaction.lostTo(error);
      } else {
        transaction.endedBy(error);
      }
    } else if (!resuming) {
      // The node rejected only this statement. The transaction is still open on that node.
      transaction.livesAtNow(link);
    }
    throw error;
  }

  @Override
  void reached(Link link) {
    if (!resuming) {
      // The node may have begun the transaction although it answered BUSY, so remember the node. A
      // rollback is then sent there. Also, a retry then reuses the transaction number, which
      // preserves the transaction's place in the queue for a row lock.
      transaction.livesAtNow(link);
    }
  }

  @Override
  void sessionUnknown(Exception reason) {
    // The node no longer knows the client's session. Detach the transaction from that node, so that
    // its requests are replayed in a new session.
    transaction.leave();
  }
}
