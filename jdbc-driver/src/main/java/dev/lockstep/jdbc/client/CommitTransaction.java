package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import java.sql.SQLException;

/**
 * A commit. One that was sent without an answer is asked for at the leader: if it was applied, that
 * is the answer; if not, the transaction is carried over and committed again under the same
 * sequence, so that the session makes the two commits one. If it cannot be carried over, the first
 * commit may still be on its way: the leader is told to decide, as of any {@link Write}.
 */
final class CommitTransaction extends Write {
  /** What was sent last, until the leader is told to decide. */
  private enum Phase {
    RESUME,
    COMMIT,
    /** Outcome, which may answer that the commit was not applied so far. */
    ASK
  }

  private final ClientState state;
  private final Transaction transaction;
  private Phase phase = Phase.COMMIT;

  /** Whether the leader has said, since the last commit was lost, that it is not applied so far. */
  private boolean notAppliedSoFar;

  CommitTransaction(ClientState state, Transaction transaction) {
    super(state);
    this.state = state;
    this.transaction = transaction;
  }

  @Override
  ClientMessage attempt(Link link, int timeoutMillis) throws SQLException {
    if (mayBeApplied() && !transaction.isKept()) {
      throw transaction.notKept();
    }
    if (mayBeApplied() && !notAppliedSoFar) {
      phase = Phase.ASK;
      return new ClientMessage.Outcome(state.session, sequence(), false);
    }
    if (!transaction.livesAt(link)) {
      phase = Phase.RESUME;
      return transaction.resume(0);
    }
    phase = Phase.COMMIT;
    return new ClientMessage.Commit(state.session, sequence(), transaction.number());
  }

  @Override
  boolean foreignKeys(Link link) {
    return isAsking() ? link.foreignKeys() : transaction.foreignKeys();
  }

  @Override
  Link link() {
    return transaction.link();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) {
    if (phase == Phase.RESUME && !isAsking()) {
      transaction.livesAtNow(link);
      DriverLog.fine("the transaction is committed at %s", link.address());
      return false;
    }
    return true;
  }

  @Override
  void refused(NodeFailure reason) throws SQLException {
    if (phase == Phase.ASK && reason.isNotApplied()) {
      notAppliedSoFar = true;
      return;
    }
    if (phase == Phase.ASK && !reason.isOfTheQuestion()) {
      throw reason.toSqlException();
    }
    if (reason.isTransactionLost()) {
      transaction.leave();
    }
    // Said of this attempt; the one before may be applied nevertheless.
    giveUp(reason.toSqlException());
  }

  @Override
  boolean isAttempted() {
    return phase == Phase.COMMIT;
  }

  @Override
  void lost() {
    if (phase == Phase.COMMIT) {
      mayHaveArrived();
      notAppliedSoFar = false;
      transaction.leave();
    }
  }

  @Override
  void busy() {
    if (phase == Phase.COMMIT) {
      // The node may have given up the transaction with the commit that it could not propose.
      transaction.leave();
    }
  }

  @Override
  void sessionUnknown(Exception reason) throws SQLException {
    super.sessionUnknown(reason);
    transaction.leave();
  }
}
