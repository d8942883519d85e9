package dev.lockstep.server.step;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.execute.ScriptFailures;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.request.DatabaseClock;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;

/** Serves the commits of read-write transactions on worker threads. Thread-safe. */
public final class CommitRequests {
  private final ServedDatabase database;
  private final Freshness freshness;
  private final Proposals proposals;

  public CommitRequests(ServedDatabase database, Freshness freshness, Proposals proposals) {
    this.database = database;
    this.freshness = freshness;
    this.proposals = proposals;
  }

  /**
   * Commits the transaction. If the request is aborted before the commit is proposed, the
   * transaction is rolled back.
   *
   * @return the response, or null if it will be sent when the log entry completes
   */
  ServerMessage commit(Request request, Commit commit, OpenTransaction transaction) {
    if (!transaction.beginCommit()) {
      return Failures.transactionLost(OpenTransaction.OVER);
    }
    ServerMessage answer;
    try {
      transaction.beginRequest(request);
      ActiveTransaction active = transaction.active();
      if (!active.hasWritten() && !active.hasReadOneState()) {
        // The transaction's reads are validated against this node's database, which must first
        // catch up with all commits.
        freshness.awaitCommitted(request);
      }
      answer =
          transaction.withLocks(
              request, transaction::abort, () -> propose(request, commit, transaction));
    } catch (RefusedException e) {
      Failure ended = request.leave();
      if (ended != null) {
        transaction.abort();
      }
      return ended == null ? e.failure() : ended;
    } catch (TransactionLostException e) {
      transaction.ended();
      answer = ConflictReports.of(request, e, database.topology());
    } catch (SQLException e) {
      throw new IllegalStateException("a commit analyses no text", e);
    } finally {
      transaction.endRequest();
      transaction.endCommit();
    }
    Failure ended = request.outcome().stop();
    return ended == null ? answer : ended;
  }

  /**
   * Proposes the commit, or completes it at once if the transaction has only read.
   *
   * @return the response, or null if it will be sent when the log entry completes
   */
  private ServerMessage propose(Request request, Commit commit, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException {
    ActiveTransaction active = transaction.active();
    if (transaction.clockMillis() - database.clockMillis() > DatabaseClock.WAIT_MILLIS_MAX) {
      // Abort: the transaction's timestamp is far ahead of the database's clock, and committing
      // would move that clock into the future.
      transaction.abort();
      return Failures.transactionLost("the transaction began while a clock was wrong");
    }
    if (!transaction.writes().areStillPermitted()) {
      transaction.abort();
      return Failures.transactionLost(OpenTransaction.REVOKED);
    }
    if (commit.session().isNone() && active.hasWritten()) {
      return Failures.sessionRequired();
    }

    PendingWrite.Proposer proposer =
        new PendingWrite.Proposer() {
          @Override
          public CommitDelay delay() {
            return transaction.commitDelay(database.transactions());
          }

          @Override
          public ServerMessage ended(ServerMessage answer) {
            try {
              return answer instanceof Failure failure
                      && failure.sqlState().equals(SqlState.SERIALIZATION_FAILURE.code())
                  ? refused(request, failure, active)
                  : answer;
            } finally {
              active.committed();
            }
          }

          /**
           * Handles a commit that was not executed because the triggers had just changed. Answers
           * "not leader", which makes the driver replay the transaction and commit again.
           */
          @Override
          public void returned(Request returned, CommandResult why) {
            notDone(returned, Failures.notLeader(database.topology()));
          }
        };
    boolean proposed =
        active.commit(
            commit.session(),
            commit.sequence(),
            entry -> {
              transaction.ended();
              return request.outcome().claim() && proposals.propose(request, entry, proposer);
            });
    transaction.ended();
    return proposed ? null : database.done();
  }

  /** Handles a commit that certification has refused, and returns the answer for its client. */
  private static Failure refused(Request request, Failure failure, ActiveTransaction active) {
    active.refused();
    int position = failure.statement();
    boolean namesStep = failure.message().startsWith(ScriptFailures.changed(position).message());
    return ConflictReports.explain(
        request, failure, namesStep ? active.statements().conflictAt(position) : null);
  }
}
