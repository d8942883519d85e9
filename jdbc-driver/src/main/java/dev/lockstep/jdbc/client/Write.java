package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Outcome;
import java.sql.SQLException;

/**
 * Something that may change the database. It has one outcome, which the log decides. As long as no
 * attempt can have arrived, a refusal is that outcome. After that it proves nothing: the leader is
 * asked what became of the write, and told to decide. The refusal is reported only if the write was
 * not applied and never will be.
 */
abstract class Write extends Operation {
  private final ClientState state;
  private final long sequence;
  private boolean mayBeApplied;

  /** What is true if the write was not applied; null while the leader is not told to decide. */
  private SQLException refusal;

  Write(ClientState state) {
    this.state = state;
    this.sequence = ++state.lastSequence;
  }

  /**
   * The next attempt to have it done.
   *
   * @throws SQLException if there can be none
   */
  abstract ClientMessage attempt(Link link, int timeoutMillis) throws SQLException;

  /** Whether what was sent last may change the database, and is no preparation of it. */
  abstract boolean isAttempted();

  /**
   * An attempt was refused for good.
   *
   * @throws SQLException the write's outcome, if this is it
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
        // A cancel and a time limit race with the log; a node may have lost without noticing.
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
    // To cancel the question does not answer it.
  }

  /** An attempt that may take effect was sent, and not answered. */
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
