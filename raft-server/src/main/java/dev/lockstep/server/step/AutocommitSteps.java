package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.write.Outcomes;
import java.util.function.Supplier;

/**
 * Runs an autocommit request as a transaction. The commit has the request's sequence number and
 * carries its answer. So it is applied once, and a retry gets that answer from the session.
 */
record AutocommitSteps(
    ServedDatabase database, Outcomes outcomes, Runner runner, CommitRequests commits) {

  /** Runs the request's statements, and returns an {@link Executed} or a {@link Failure}. */
  interface Runner {
    ServerMessage run(Request request, Execute execute, OpenTransaction transaction);
  }

  /** The number of such a transaction, which the client never learns. */
  static final long NUMBER = Long.MAX_VALUE;

  /** After so many conflicts the driver takes over, which backs off and has a time limit. */
  private static final int ATTEMPTS_MAX = 10;

  /** Answers the request, or leaves that to its log entry. */
  void run(Request request, Execute execute, Supplier<OpenTransaction> begin)
      throws RefusedException {
    database.requireLeader();
    if (execute.session().isNone()) {
      throw new RefusedException(Failures.sessionRequired());
    }
    Outcomes.requireSequence(execute.sequence());
    outcomes.stepsBegin(request);
    try {
      attempts(request, execute, begin);
    } finally {
      outcomes.stepsEnded(request);
    }
  }

  private void attempts(Request request, Execute execute, Supplier<OpenTransaction> begin)
      throws RefusedException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Failure failure = attempt(request, execute, begin.get());
      if (failure == null) {
        return;
      } else if (!isConflict(failure)) {
        throw new RefusedException(
            failure.kind() == FailureKind.TRANSACTION_LOST
                ? Failures.statement(failure.sqlState(), failure.message())
                : failure);
      }
    }
    throw new RefusedException(Failures.busy("the call has met too many conflicts"));
  }

  /** Lets the driver send an autocommit request again if a repeated commit has met a conflict. */
  static ServerMessage answerOf(Commit commit, ServerMessage answer) {
    return commit.transaction() == NUMBER
            && answer instanceof Failure failure
            && isConflict(failure)
        ? Failures.busy("the call has met a conflict")
        : answer;
  }

  private static boolean isConflict(Failure failure) {
    return failure.kind() == FailureKind.TRANSACTION_LOST
        ? failure.sqlState().startsWith("40")
        : failure.sqlState().equals(SqlModes.SCHEMA_CHANGED);
  }

  /** Returns null if the request is answered or proposed. Otherwise nothing has happened. */
  private Failure attempt(Request request, Execute execute, OpenTransaction transaction) {
    boolean isProposed = false;
    try {
      ServerMessage answer = runner.run(request, execute, transaction);
      if (!(answer instanceof Executed executed)) {
        return (Failure) answer;
      } else if (transaction.active().hasWritten()) {
        transaction
            .active()
            .answerWith(new CommandResult.Executed(executed.results(), executed.warning()));
      }
      Commit commit = new Commit(execute.session(), execute.sequence(), NUMBER, execute.locks());
      ServerMessage end = commits.commit(request, commit, transaction);
      isProposed = end == null;
      if (end instanceof Failure failure) {
        return failure;
      } else if (!isProposed) {
        outcomes.answerWithoutWrite(request, execute, executed);
      }
      return null;
    } finally {
      if (!isProposed) {
        transaction.abort();
      }
    }
  }
}
