package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.TransactionRequest;
import java.sql.SQLException;

/**
 * Commits a transaction, even across a failover.
 *
 * <p>If the response to the commit is lost, the driver asks the leader whether the commit was
 * applied. If not, the driver re-executes the transaction and commits again. Both commits carry the
 * same sequence number, so at most one takes effect.
 *
 * <p>If the re-execution fails, the driver cannot simply report a rollback, because the first
 * commit may still be applied later. As for any {@link Write}, it then makes the leader decide the
 * final outcome.
 */
final class CommitTransaction extends Write {
  /**
   * Which request the driver sent last: a replay of the transaction, the commit itself, or a
   * question about the commit's outcome. The phase no longer applies once the driver has stopped
   * retrying the commit.
   */
  private enum Phase {
    RESUME,
    COMMIT,
    /**
     * An {@code Outcome} request that asks whether the commit was applied. The answer may be "not
     * yet".
     */
    ASK
  }

  private final ClientState state;
  private final Transaction transaction;
  private final HeldLocks locks;
  private Phase phase = Phase.COMMIT;

  /**
   * Set when the response to a commit was lost, and the leader has since confirmed that the commit
   * has not been applied yet. The driver then sends the commit again.
   */
  private boolean notAppliedSoFar;

  CommitTransaction(ClientState state, Transaction transaction, HeldLocks locks) {
    super(state);
    this.state = state;
    this.transaction = transaction;
    this.locks = locks;
  }

  @Override
  ClientMessage attempt(Link link, int timeoutMillis) throws SQLException {
    if (mayBeApplied() && !transaction.isKept()) {
      throw transaction.notKept();
    }
    if (mayBeApplied() && !notAppliedSoFar) {
      phase = Phase.ASK;
      return new SessionRequest.Outcome(state.session, sequence(), false);
    }
    if (!transaction.livesAt(link)) {
      phase = Phase.RESUME;
      return transaction.resume(0);
    }
    phase = Phase.COMMIT;
    return new TransactionRequest.Commit(state.session, sequence(), transaction.number(), locks);
  }

  @Override
  boolean foreignKeys(Link link) {
    return isResolvingOutcome() ? link.foreignKeys() : transaction.foreignKeys();
  }

  @Override
  Link link() {
    return transaction.link();
  }

  @Override
  boolean answered(Link link, ServerMessage answer) {
    if (phase == Phase.RESUME && !isResolvingOutcome()) {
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
    if (phase == Phase.ASK && !reason.isResolutionFailure()) {
      throw reason.toSqlException();
    }
    if (reason.isTransactionLost()) {
      transaction.leave();
    }
    // Do not throw the error directly. It shows only that this attempt to commit failed, and an
    // earlier attempt may still have been applied.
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
      // A node that was too busy to append the commit to the log may have discarded the
      // transaction. Make the next attempt replay the transaction first.
      transaction.leave();
    }
  }

  @Override
  void sessionUnknown(Exception reason) throws SQLException {
    super.sessionUnknown(reason);
    transaction.leave();
  }
}
