package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Ping;
import dev.lockstep.protocol.ServerMessage;
import java.sql.SQLException;

/**
 * Makes sure that the leader has an idle transaction, and so its row locks. Resumes it after a
 * change of the leader. Records a loss in the transaction, for the application's next call.
 */
final class ConfirmTransaction extends Operation {
  private final Transaction transaction;

  ConfirmTransaction(Transaction transaction) {
    this.transaction = transaction;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) throws SQLException {
    if (transaction.livesAt(link)) {
      boolean mayAsk = link.welcome().version() >= Ping.TRANSACTION_VERSION;
      return new Ping(mayAsk ? transaction.number() : 0);
    }
    try {
      return transaction.resume(timeoutMillis);
    } catch (SQLException e) {
      transaction.lostWhileIdle(e);
      throw e;
    }
  }

  @Override
  boolean foreignKeys(Link link) {
    return transaction.livesAt(link) ? link.foreignKeys() : transaction.foreignKeys();
  }

  @Override
  Link link() {
    return transaction.link();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) {
    transaction.livesAtNow(link);
    return true;
  }

  @Override
  void reached(Link link) {
    transaction.leavePartAt(link);
  }

  @Override
  void failed(Link link, NodeFailure reason) throws SQLException {
    SQLException error = reason.toSqlException();
    transaction.leavePartAt(link);
    if (!reason.isCancelled()) {
      transaction.lostWhileIdle(error);
    }
    throw error;
  }
}
