package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.syntax.routine.SetConstraints;
import java.util.List;

/**
 * Runs the requests that call a routine which no program can run. The routine's statements become
 * steps of the transaction, but the client gets one answer and one receipt. Thread-safe.
 */
public final class StepwiseCalls {
  /** The low half of the result hash in such a receipt: "STEPS" in ASCII. */
  private static final long OF_A_CALL = 0x5354455053L;

  private static final String SAVEPOINT = "routine_call";

  private final StepRequests steps;
  private final ClientTraits traits;

  /** Serves one connection. */
  public StepwiseCalls(StepRequests steps, ClientTraits traits) {
    this.steps = steps;
    this.traits = traits;
  }

  static RefusedException needed() {
    return new RefusedException(Failures.ofAnalysis(Stepwise.needed(), 0));
  }

  /** Whether a request was refused only because it must run as steps, and may do so. */
  public static boolean areAskedFor(RefusedException refusal, Execute execute) {
    return !execute.readOnly()
        && execute.seen().count() == 0
        && refusal.failure().message().startsWith(Stepwise.NEEDED);
  }

  /** Runs an autocommit request, and returns an {@link Executed} or a {@link Failure}. */
  ServerMessage run(Request request, Execute execute, OpenTransaction transaction) {
    return client(request, execute, transaction).runAll(true);
  }

  /** Like {@link #run}, for a request that needs no more than one step. */
  ServerMessage runWhole(Request request, Execute execute, OpenTransaction transaction) {
    return client(request, execute, transaction).runWhole();
  }

  private RoutineSteps client(Request request, Execute execute, OpenTransaction transaction) {
    return client(request, execute, transaction, new CallNumbers(List.of()));
  }

  private RoutineSteps client(
      Request request, Execute execute, OpenTransaction transaction, CallNumbers numbers) {
    return new RoutineSteps(request, execute, transaction, steps, traits, numbers);
  }

  /** Runs a request in the client's transaction, as if it were one step. */
  ServerMessage step(Request request, Execute execute, OpenTransaction transaction) {
    return step(request, execute, transaction, new CallNumbers(List.of()));
  }

  private ServerMessage step(
      Request request, Execute execute, OpenTransaction transaction, CallNumbers numbers) {
    Failure failure = client(request, execute, transaction).control("SAVEPOINT " + SAVEPOINT);
    if (failure != null) {
      return failure;
    }
    ServerMessage answer = null;
    try {
      answer = client(request, execute, transaction, numbers).runAll(false);
    } finally {
      if (answer == null) {
        // After an internal error, no commit may apply half of the call.
        transaction.rollback();
      }
    }
    if (transaction.over()) {
      return answer;
    }
    // The client's request may be cancelled by now, and would then refuse all further work.
    RoutineSteps end = client(new Cleanup(execute), execute, transaction);
    failure = answer instanceof Failure ? end.control("ROLLBACK TO " + SAVEPOINT) : null;
    failure = failure == null ? end.control("RELEASE " + SAVEPOINT) : failure;
    if (failure != null) {
      transaction.rollback();
      return failure.kind() == FailureKind.STATEMENT || failure.kind() == FailureKind.BUSY
          ? Failures.transactionLost("the call could not be ended: " + failure.message())
          : failure;
    } else if (answer instanceof Executed executed) {
      return new Stepped(
          receipt(new CommandResult.Executed(executed.results()), numbers, transaction),
          executed,
          null);
    }
    Failure error = (Failure) answer;
    if (!RoutineSteps.isOfStatement(error) || request.isOver()) {
      return error;
    }
    CommandResult state = new CommandResult.Executed(List.of(), error.sqlState());
    return new Stepped(receipt(state, numbers, transaction), null, error);
  }

  /**
   * Fires a transaction's deferred triggers as its last step. The client gets no receipt, so a next
   * leader fires them again when it is asked to commit.
   *
   * @return null if the transaction may commit
   */
  Failure fireDeferred(Request commit, OpenTransaction transaction) {
    if (transaction.deferring == null || transaction.over()) {
      return null;
    }
    Failure failure;
    do {
      failure =
          client(commit, transaction.deferring, transaction).control(SetConstraints.AT_COMMIT);
    } while (failure != null
        && failure.sqlState().equals(SqlModes.SCHEMA_CHANGED)
        && !commit.isOver());
    if (failure == null) {
      // The commit may be sent again, for example with a session.
      transaction.deferring = null;
    } else if (failure.kind() != FailureKind.BUSY) {
      transaction.rollback();
    }
    return failure;
  }

  private static Receipt receipt(
      CommandResult seen, CallNumbers numbers, OpenTransaction transaction) {
    return transaction
        .receipt(new Digest(new StepDigest().of(seen).high(), OF_A_CALL), 0)
        .withNumbers(numbers.forReceipt());
  }

  /**
   * Replays the requests that a transaction ran on another node. A call runs anew, and may take
   * other steps than before, as long as the client would have seen the same.
   */
  ServerMessage replay(Request request, Resume resume, OpenTransaction transaction)
      throws RefusedException {
    int begin = 0;
    for (int i = 0; i < resume.steps().size(); i++) {
      ScriptStep step = resume.steps().get(i);
      if (step.seen().low() != OF_A_CALL) {
        continue;
      }
      ServerMessage answer = steps.replay(request, resume, begin, i, transaction);
      if (!(answer instanceof ServerMessage.Done)) {
        return answer;
      }
      answer =
          step(
              request,
              StepRequests.executeOf(resume, step),
              transaction,
              new CallNumbers(step.numbers()));
      if (!(answer instanceof Stepped again && again.receipt().seen().equals(step.seen()))) {
        transaction.rollback();
        return answer instanceof Failure failure
            ? failure
            : ConflictReports.ofResumption(request, step.calls().get(0).sql(), List.of());
      }
      begin = i + 1;
    }
    return steps.replay(request, resume, begin, resume.steps().size(), transaction);
  }

  /** A request that nobody can cancel, and whose answer goes nowhere. */
  private static final class Cleanup extends Request {
    Cleanup(Execute execute) {
      super(0, execute);
      start();
    }

    @Override
    public void settled() {}
  }
}
