package dev.lockstep.server.step;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.crash.Run;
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
import dev.lockstep.server.request.Workers;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.SchemaChange;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;

/** Serves the commits of read-write transactions on worker threads. Thread-safe. */
public final class CommitRequests {
  private final ServedDatabase database;
  private final Freshness freshness;
  private final Proposals proposals;
  private final Workers workers;

  public CommitRequests(
      ServedDatabase database, Freshness freshness, Proposals proposals, Workers workers) {
    this.database = database;
    this.freshness = freshness;
    this.proposals = proposals;
    this.workers = workers;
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
    transaction.active().relyOn(commit.locks());
    return attempt(request, commit, transaction);
  }

  private ServerMessage attempt(Request request, Commit commit, OpenTransaction transaction) {
    CompletableFuture<Void> left = new CompletableFuture<>();
    try {
      return attempt(request, commit, transaction, left);
    } finally {
      left.complete(null);
    }
  }

  /**
   * Validates and proposes the commit once.
   *
   * @param left completes when this thread has left the request, so that another attempt may begin
   */
  private ServerMessage attempt(
      Request request, Commit commit, OpenTransaction transaction, CompletableFuture<Void> left) {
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
              request, transaction::abort, () -> propose(request, commit, transaction, left));
    } catch (RefusedException e) {
      Failure ended = request.leave();
      if (ended != null) {
        transaction.abort();
      }
      return ended == null ? e.failure() : ended;
    } catch (TransactionLostException e) {
      transaction.ended();
      answer = ConflictReports.of(request, e, transaction.active(), database.topology());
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
   * Repeats a commit that DDL has overtaken in the log. A resumption by the driver would free the
   * transaction's locks in between. Does not block.
   */
  private void commitAgain(Request request, Commit commit, OpenTransaction transaction) {
    if (!workers.execute(() -> attemptAgain(request, commit, transaction))) {
      transaction.abort();
      // This answer makes the driver resume the transaction.
      request.outcome().decide(Failures.notLeader(database.topology()));
    }
  }

  private void attemptAgain(Request request, Commit commit, OpenTransaction transaction) {
    Failure ended =
        request
            .outcome()
            .takeBack(why -> {
              transaction.abort();
              request.outcome().decide(why);
            });
    if (ended != null) {
      transaction.abort();
      request.outcome().decide(ended);
      return;
    }
    transaction.active().commitReturned();
    Run.Scope running = request.run().enter();
    try {
      ServerMessage answer = attempt(request, commit, transaction);
      if (answer != null) {
        transaction.abort();
        request.answer(AutocommitSteps.answerOf(commit, answer));
      }
    } catch (RuntimeException | Error e) {
      transaction.abort();
      Failure unknown = Failures.outcomeUnknown(e.toString(), database.topology());
      if (!request.answer(unknown)) {
        request.outcome().decide(unknown);
      }
      throw e;
    } finally {
      running.leave();
    }
  }

  /**
   * Proposes the commit, or completes it at once if the transaction has only read.
   *
   * @return the response, or null if it will be sent when the log entry completes
   */
  private ServerMessage propose(
      Request request, Commit commit, OpenTransaction transaction, CompletableFuture<Void> left)
      throws TransactionLostException, LockWaitException {
    ActiveTransaction active = transaction.active();
    if (ClockValue.millis(transaction.clock()) - database.clockMillis()
        > DatabaseClock.WAIT_MILLIS_MAX) {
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

          @Override
          public void returned(Request returned, CommandResult why) {
            var unused = left.thenRun(() -> commitAgain(returned, commit, transaction));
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
        request,
        failure,
        namesStep ? active.statements().conflictAt(position) : null,
        SchemaChange.NONE,
        active.couldBeReadCommitted());
  }
}
