package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.SessionRequest.Outcome;
import java.sql.SQLException;

/**
 * An operation that may change the database. Only the replicated log decides whether the write
 * takes effect, so an error in the driver does not prove that the write failed.
 *
 * <p>If no attempt can have reached a node, the driver reports an error at once. Otherwise it first
 * asks the leader for the outcome. It then reports the error only if the write was not applied and
 * never will be.
 */
abstract class Write extends Operation {
  private final ClientState state;
  private final long sequence;
  private boolean mayBeApplied;

  /**
   * The error to report if the write turns out not to have been applied. Null until the driver
   * stops retrying and asks the leader for the final outcome.
   */
  private SQLException refusal;

  Write(ClientState state) {
    this.state = state;
    this.sequence = ++state.lastSequence;
  }

  /**
   * Returns the message for the next attempt.
   *
   * @throws SQLException if no further attempt is possible
   */
  abstract ClientMessage attempt(Link link, int timeoutMillis) throws SQLException;

  /**
   * Returns whether the last message sent could change the database. For example, a Commit message
   * can. A Resume message cannot, since it only replays an uncommitted transaction.
   */
  abstract boolean isAttempted();

  /**
   * Called when an attempt fails with a non-retryable error.
   *
   * @throws SQLException the error, if it is known to be the write's outcome
   */
  void refused(NodeFailure reason) throws SQLException {
    giveUp(reason.toSqlException());
  }

  final long sequence() {
    return sequence;
  }

  @Override
  final ClientMessage message(Link link, int timeoutMillis) throws SQLException {
    if (refusal == null) {
      try {
        return attempt(link, timeoutMillis);
      } catch (SQLException e) {
        giveUp(e);
      }
    }
    return new Outcome(state.session, sequence, true);
  }

  @Override
  final void giveUp(SQLException reason) throws SQLException {
    if (!mayBeApplied) {
      throw reason;
    }
    if (refusal == null) {
      refusal = reason;
    }
  }

  @Override
  final void failed(Link link, NodeFailure reason) throws SQLException {
    if (refusal == null) {
      if (reason.isCancelled() && isAttempted()) {
        // A cancellation or timeout may come after the write was appended to the log, so the write
        // may be applied despite this error.
        mayHaveArrived();
      }
      refused(reason);
    } else if (reason.isNotApplied() || reason.isTransactionLost()) {
      throw refusal;
    } else if (!reason.isResolutionFailure()) {
      throw reason.toSqlException();
    } else if (!reason.isCancelled()) {
      throw unknown(reason.getMessage(), reason);
    }
    // Only the driver's request for the write's outcome was cancelled, so the outcome is still
    // unknown. Return normally, so that the caller asks the leader again.
  }

  /**
   * Records that the write may have reached a node, and so may be applied even if the driver gets
   * no answer.
   */
  final void mayHaveArrived() {
    // Ignore an attempt that was sent before the connection had a session: nodes always reject such
    // a write.
    mayBeApplied |= !state.session.isNone();
  }

  @Override
  void sessionUnknown(Exception reason) throws SQLException {
    if (mayBeApplied) {
      throw unknown("its session has expired", reason);
    }
  }

  private static SQLException unknown(String why, Exception reason) {
    return DriverSqlState.OUTCOME_UNKNOWN.exception(
        "it is not known whether the write was applied: " + why, reason);
  }

  @Override
  final boolean mayBeApplied() {
    return mayBeApplied;
  }

  @Override
  final boolean isResolvingOutcome() {
    return refusal != null;
  }
}
