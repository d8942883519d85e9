package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Outcome;
import java.sql.SQLException;

/**
 * An operation that may change the database, and whose outcome only the log decides.
 *
 * <p>An error is final as long as no attempt can have reached a node. Afterwards an error proves
 * nothing, so the driver asks the leader for a final decision. It reports the error only if the
 * write was not applied and never will be.
 */
abstract class Write extends Operation {
  private final ClientState state;
  private final long sequence;
  private boolean mayBeApplied;

  /** The error to report if the write was not applied; null until a decision is requested. */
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

  /** Returns whether the last message could change the database, unlike a preparatory message. */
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
        // Cancels and timeouts race with the log, so the write may be applied despite this error.
        mayHaveArrived();
      }
      refused(reason);
    } else if (reason.isNotApplied() || reason.isTransactionLost()) {
      throw refusal;
    } else if (!reason.isOfTheQuestion()) {
      throw reason.toSqlException();
    } else if (!reason.isCancelled()) {
      throw unknown(reason.getMessage(), reason);
    }
    // Only the Outcome request was cancelled, so it is sent again.
  }

  /** Records that an attempt was sent and may still take effect. */
  final void mayHaveArrived() {
    // Without a session nothing is ever written.
    mayBeApplied |= !state.session.isNone();
  }

  @Override
  void sessionUnknown(Exception reason) throws SQLException {
    if (mayBeApplied) {
      throw unknown("its session has expired", reason);
    }
  }

  private static SQLException unknown(String why, Exception reason) {
    return SqlState.OUTCOME_UNKNOWN.exception(
        "it is not known whether the write was applied: " + why, reason);
  }

  @Override
  final boolean mayBeApplied() {
    return mayBeApplied;
  }

  @Override
  final boolean isAsking() {
    return refusal != null;
  }
}
