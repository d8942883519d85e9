package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import java.sql.SQLException;

/**
 * Sends a connection's requests one at a time, and closes the connection after a fatal error.
 * Callers hold the lock of the {@link ClusterClient}, except for {@link #cancel}.
 */
final class RequestSender {
  private final ClientOptions options;
  private final ClientState state;
  private final Links links;
  private final Runnable abortConnection;

  /** The retry loop of the request in progress, or null. */
  private volatile Exchange current;

  RequestSender(ClientOptions options, ClientState state, Links links, Runnable abortConnection) {
    this.options = options;
    this.state = state;
    this.links = links;
    this.abortConnection = abortConnection;
  }

  /**
   * Sends a request to the cluster and returns the answer. After a temporary failure, sends the
   * request again, to another node if necessary.
   */
  Exchange.Answer exchange(Operation operation, int timeoutMillis, boolean follower)
      throws SQLException {
    return exchange(operation, options.failoverTimeoutMillis(), timeoutMillis, follower);
  }

  Exchange.Answer exchange(
      Operation operation, int failoverMillis, int timeoutMillis, boolean follower)
      throws SQLException {
    Retry retry = new Retry(operation, failoverMillis, timeoutMillis);
    current = new Exchange(links, state, operation, retry, follower);
    try {
      return current.run();
    } catch (SQLException e) {
      if (links.cluster().isDropped() || links.isSwitched()) {
        // No request can succeed any more, and a pool must see that.
        abortConnection.run();
      } else if (DriverSqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState())) {
        // Close the connection, so that the application cannot run statements that depend on a
        // write whose outcome is unknown.
        abortConnection.run();
      }
      throw e;
    } finally {
      current = null;
    }
  }

  /** Cancels the request in progress, if any. */
  void cancel() throws SQLException {
    Exchange exchange = current;
    if (exchange != null) {
      exchange.cancel();
    }
    links.cancel();
  }

  /**
   * Extracts the statement results from an answer, and records the log index that the node has
   * applied.
   */
  Executed executed(Exchange.Answer answer) throws SQLException {
    Executed executed;
    if (answer.message() instanceof Executed alone) {
      executed = alone;
    } else if (answer.message() instanceof Stepped step && step.executed() != null) {
      executed = step.executed();
    } else {
      throw unexpected(answer.message());
    }
    state.applied(executed.appliedIndex());
    return executed;
  }

  /**
   * Closes the connection because its network timeout has expired, and returns the error to throw.
   */
  SQLException networkTimeout(NetworkTimeoutException e) {
    abortConnection.run();
    return DriverSqlState.CONNECTION_FAILED.exception(
        "the connection is closed, its network timeout is over: " + e.getMessage(), e);
  }

  static SQLException unexpected(ServerMessage answer) {
    return DriverSqlState.PROTOCOL_VIOLATION.exception("the node answered with " + answer.type());
  }
}
