package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Configure;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest.OpenSession;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The retry loop of one operation.
 *
 * <ul>
 *   <li>If the node is unreachable or is not the leader, tries another node.
 *   <li>If the node is busy, backs off and retries.
 *   <li>If the operation needs a session, opens a session first.
 * </ul>
 *
 * <p>PROTOCOL.md lists the reaction to each failure. Used once, by one thread.
 */
final class Exchange {
  private final Links links;
  private final ClientState state;
  private final Operation operation;
  private final Retry retry;

  /** Whether a follower may serve the operation. */
  private boolean follower;

  /** Whether a session must be opened before the operation is sent. */
  private boolean opens;

  /**
   * The setup message (OpenSession or Configure) being sent ahead of the operation. Null while the
   * operation itself is being sent.
   */
  private ClientMessage preparation;

  private volatile boolean cancelled;

  /** A node's response, and the connection on which it arrived. */
  record Answer(ServerMessage message, Link link) {}

  Exchange(Links links, ClientState state, Operation operation, Retry retry, boolean follower) {
    this.links = links;
    this.state = state;
    this.operation = operation;
    this.retry = retry;
    this.follower = follower;
  }

  /** Stops further retries. {@link Links#cancel} cancels a request that is running on a node. */
  void cancel() {
    cancelled = true;
  }

  Answer run() throws SQLException {
    try {
      while (true) {
        Link link = link();
        preparation = preparation(link);
        long sentNanos = System.nanoTime();
        ServerMessage answer = attempt(link);
        if (!(answer instanceof Failure refusal && refusal.kind() == FailureKind.BUSY)) {
          retry.attemptEnded(System.nanoTime() - sentNanos);
        }
        if (answer instanceof Failure failure) {
          recover(link, failure);
        } else if (answer != null && preparation != null) {
          prepared(link);
        } else if (answer != null && operation.answered(link, answer)) {
          return new Answer(answer, link);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      // The connection is still usable, so do not report a connection failure.
      DriverSqlState code =
          operation.mayBeApplied() ? DriverSqlState.OUTCOME_UNKNOWN : DriverSqlState.CANCELED;
      throw code.exception("interrupted while waiting for the cluster", e);
    }
  }

  private Link link() throws SQLException, InterruptedException {
    Link wanted = operation.link();
    long deadline = retry.searchDeadline();
    Optional<Link> link = wanted != null ? Optional.of(wanted) : search(deadline);
    checkNotAborted(null);
    if (cancelled) {
      operation.giveUp(DriverSqlState.CANCELED.exception("the statement was cancelled"));
    } else if (retry.isStatementExpired()) {
      operation.giveUp(retry.timeout());
    }
    if (link.isEmpty() || retry.isResolutionExpired()) {
      links.notServing().ifPresent(retry::failed);
      throw retry.deadlineExceeded();
    }
    return link.get();
  }

  private Optional<Link> search(long deadline) throws SQLException, InterruptedException {
    try {
      return follower
          ? links.toReader(deadline, this::isUnwanted)
          : links.toLeader(deadline, this::isUnwanted);
    } catch (SQLException e) {
      if (operation.mayBeApplied()) {
        // Reconnecting failed, for example because the nodes now reject the user's login. The
        // driver therefore cannot ask whether the write was applied.
        throw DriverSqlState.OUTCOME_UNKNOWN.exception(
            "it is not known whether the write was applied: " + e.getMessage(), e);
      }
      throw e;
    }
  }

  /** Returns a setup message that must precede the operation, or null if none is needed. */
  private ClientMessage preparation(Link link) {
    if (opens) {
      // Use a new session ID for every attempt. If the ID were reused, a delayed OpenSession
      // message could reopen the session after it was closed, and a retried write could then be
      // applied twice.
      return new OpenSession(SessionId.random());
    }
    if (operation.foreignKeys(link) == link.foreignKeys()) {
      return null;
    }
    return new Configure(operation.foreignKeys(link));
  }

  private void prepared(Link link) {
    if (preparation instanceof OpenSession opened) {
      state.session = opened.session();
      opens = false;
    } else if (preparation instanceof Configure configured) {
      link.configured(configured);
    }
  }

  /** Sends one attempt. Returns null if there was no response and a retry is needed. */
  private ServerMessage attempt(Link link) throws SQLException {
    ClientMessage message =
        preparation != null ? preparation : operation.message(link, retry.timeoutMillisLeft());
    try {
      return links.call(link, message, retry.answerDeadline(), operation::waits);
    } catch (ProtocolException e) {
      operation.giveUp(
          DriverSqlState.TOO_LARGE.exception(
              "the statement with its parameters is too large: " + e.getMessage(), e));
      return null;
    } catch (NetworkTimeoutException e) {
      links.abort();
      if (preparation == null) {
        operation.lost();
      }
      DriverSqlState code =
          operation.mayBeApplied()
              ? DriverSqlState.OUTCOME_UNKNOWN
              : DriverSqlState.CONNECTION_FAILED;
      throw code.exception(
          "the connection is closed, its network timeout is over: " + e.getMessage(), e);
    } catch (IOException e) {
      links.lost(link);
      if (preparation != null) {
        operation.notDone();
      } else {
        operation.lost();
      }
      checkNotAborted(e);
      retry.failed(e);
      return null;
    }
  }

  private void recover(Link link, Failure failure) throws SQLException, InterruptedException {
    NodeFailure reason = new NodeFailure(failure);
    links.cluster().observe(failure.topology());
    switch (failure.kind()) {
      case STATEMENT, TRANSACTION_LOST, NOT_APPLIED -> operation.failed(link, reason);
      case PROTOCOL -> {
        links.lost(link);
        operation.failed(link, reason);
      }
      case SESSION_REQUIRED -> {
        follower = false;
        opens = true;
      }
      case SESSION_UNKNOWN -> {
        state.session = SessionId.NONE;
        operation.sessionUnknown(reason);
        opens = true;
      }
      case BUSY -> recoverFromBusy(link, reason);
      case NOT_LEADER, UNAVAILABLE, OUTCOME_UNKNOWN -> {
        links.leave(link);
        follower = false;
        retry.failed(reason);
        if (failure.kind() == FailureKind.OUTCOME_UNKNOWN && preparation == null) {
          operation.lost();
        } else {
          operation.notDone();
        }
        if (links.cluster().leader().isEmpty()) {
          retry.pause(links.cluster());
        }
      }
    }
  }

  private void recoverFromBusy(Link link, NodeFailure reason)
      throws SQLException, InterruptedException {
    if (preparation == null) {
      operation.reached(link);
    }
    if (reason.isDiskFull()) {
      // A disk may stay full for hours, so give up the operation. Normally giveUp() throws. It
      // returns only if an earlier attempt may have been applied, and the loop then continues just
      // to find that out.
      operation.giveUp(reason.toSqlException());
    }
    if (preparation == null) {
      operation.busy();
    }
    retry.failed(reason);
    if (reason.isRowLocked()) {
      retry.checkDeadline();
    } else {
      retry.pause(links.cluster());
    }
  }

  /**
   * Returns whether to stop searching for a node because the statement was cancelled. The search
   * must continue while the outcome of a write is unknown.
   */
  private boolean isUnwanted() {
    return cancelled && !operation.mayBeApplied();
  }

  private void checkNotAborted(Exception cause) throws SQLException {
    if (links.isAborted()) {
      DriverSqlState code =
          operation.mayBeApplied()
              ? DriverSqlState.OUTCOME_UNKNOWN
              : DriverSqlState.CONNECTION_FAILED;
      throw code.exception("the connection was closed by another thread", cause);
    }
  }
}
