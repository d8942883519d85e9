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
   * Returns whether the node must enforce foreign keys when it executes this operation's next
   * message. The default implementation keeps whatever is currently configured on {@code link}, the
   * socket connection to that node.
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
   * Called when the operation is cancelled, times out, or cannot be sent.
   *
   * @throws SQLException {@code reason}, unless the outcome of a write must be determined first
   */
  void giveUp(SQLException reason) throws SQLException {
    throw reason;
  }

  /** Called when the last message had no effect and the operation moves to another node. */
  void notDone() {}

  /**
   * Called when the node at the other end of {@code link} has answered BUSY, whether or not the
   * operation will be retried.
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
  boolean isAsking() {
    return false;
  }
}
