package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import java.sql.SQLException;

/**
 * One request of the application, which may take several messages to several nodes. Subclasses
 * choose the next message and interpret its response or loss; {@link Exchange} does the sending.
 * Used by one thread.
 */
abstract class Operation {
  /**
   * Returns the connection to the node that must run this operation, or null if any suitable node
   * will do.
   */
  Link link() {
    return null;
  }

  /**
   * Returns the next message to send over the given node connection.
   *
   * @param timeoutMillis the remaining statement timeout, or 0 for none
   * @throws SQLException if the operation cannot continue
   */
  abstract ClientMessage message(Link link, int timeoutMillis) throws SQLException;

  /**
   * Returns whether foreign keys must be enforced for this operation's next message. Enforcement is
   * a setting of the connection to the node ({@code link}). By default, returns that connection's
   * current setting, so that it need not be changed.
   */
  boolean foreignKeys(Link link) {
    return link.foreignKeys();
  }

  /**
   * Called when the last message got a response other than {@code Failure}.
   *
   * @return true if this response completes the operation, false to send another message
   * @throws SQLException if the response reports that the statement failed
   */
  boolean answered(Link link, ServerMessage answer) throws SQLException {
    return true;
  }

  /**
   * Called when the last message got a non-retryable failure: STATEMENT, TRANSACTION_LOST,
   * NOT_APPLIED or PROTOCOL.
   *
   * @throws SQLException the failure, unless the operation can continue in another way
   */
  void failed(Link link, NodeFailure reason) throws SQLException {
    throw reason.toSqlException();
  }

  /**
   * Called when the driver stops retrying this operation because it was cancelled, has timed out,
   * or cannot be sent. Normally throws {@code reason}. A write that may already have been applied
   * returns instead, so that the driver can first find out its outcome.
   */
  void giveUp(SQLException reason) throws SQLException {
    throw reason;
  }

  /**
   * Called when a node has definitely not executed this operation's last message, before the driver
   * retries the operation on another node.
   */
  void notDone() {}

  /**
   * Notifies this operation that its message reached the node, but that the node answered BUSY.
   * Called even if the driver will not retry the message.
   */
  void reached(Link link) {}

  /** Called before the last message is retried after a BUSY response. */
  void busy() {}

  /** Called when the outcome of the last message is unknown: it may take effect, now or later. */
  void lost() {}

  /**
   * Called when the last message had no effect because the node does not know the session.
   *
   * @throws SQLException if the operation cannot go on with a new session
   */
  void sessionUnknown(Exception reason) throws SQLException {}

  /**
   * Returns whether this is a query with a WAIT clause, which may block for a long time even on a
   * healthy node.
   */
  boolean waits() {
    return false;
  }

  /**
   * Returns whether an earlier attempt of this operation may have changed the database, or may
   * still do so.
   */
  boolean mayBeApplied() {
    return false;
  }

  /**
   * Returns whether the driver has stopped retrying this operation and now only asks the leader
   * whether an earlier attempt was applied.
   */
  boolean isResolvingOutcome() {
    return false;
  }
}
