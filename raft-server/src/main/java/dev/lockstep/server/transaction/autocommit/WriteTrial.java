package dev.lockstep.server.transaction.autocommit;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.legacy.OperationBudget;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.workspace.LongWork;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Tries out a long autocommit write on the leader before proposing it to the Raft log. The trial
 * can be cancelled if it takes too long, whereas a log entry cannot. The trial runs as {@link
 * LongWork}, keeps other writes out of the log from the start, and takes no row locks. Only {@link
 * #cancel} and {@link #ended} are thread-safe.
 */
public final class WriteTrial implements AutoCloseable {
  /**
   * The limits of the transaction in which the leader tries out a write. Its statements may be as
   * large as a log entry. Its timeouts are disabled, because two other limits already end a long
   * trial: the request's timeout, and the limit on how long other writes may be blocked.
   */
  private static final TransactionLimits LIMITS =
      new TransactionLimits(
          Long.MAX_VALUE,
          Long.MAX_VALUE,
          Long.MAX_VALUE,
          TransactionLimits.DEFAULT.stepsMax(),
          Command.BYTES_MAX,
          TransactionLimits.RESULT_BYTES_MAX);

  private final TransactionContext context;

  private final ActiveTransaction transaction;
  private final int schemaVersion;
  private final StepCost cost;
  private ExecuteCommand command;
  private CommandResult result;
  private boolean proposed;

  /**
   * Prepares the trial run of a write by beginning a transaction for it.
   *
   * @param schemaVersion the version under which the write was analysed
   * @param timeoutMillis the client's query timeout, or 0
   */
  public WriteTrial(
      TransactionRegistry transactions,
      ExecuteCommand command,
      int schemaVersion,
      StepCost cost,
      int timeoutMillis)
      throws TransactionLostException {
    this.context = transactions.context();
    this.command = command;
    this.schemaVersion = schemaVersion;
    this.cost = cost;
    this.transaction =
        transactions.begin(
            new TransactionStart(
                command.session(),
                command.clock(),
                command.seed(),
                TransactionMode.QUEUED,
                command.foreignKeys(),
                LIMITS),
            LIMITS,
            hasLoop(command) ? BlockingBudget.LOOP_MILLIS : BlockingBudget.DEFAULT_MILLIS);
    transaction.beginRequest();

    transaction.allow(timeoutMillis);
  }

  private static boolean hasLoop(ExecuteCommand command) {
    return command.statements().stream()
        .anyMatch(each -> each.isProgram() && RoutineProgram.parse(each.call().sql()).hasLoop());
  }

  /**
   * Runs the write while other writes are kept out of the log. Blocks.
   *
   * @param finish returns the write's final form; called when transactions can no longer write
   * @return the write's result; a failure with SQLSTATE 57014 if it was cancelled or blocked other
   *     writes for too long
   * @throws TransactionLostException if this node is no longer the leader, or has failed
   */
  public CommandResult run(UnaryOperator<ExecuteCommand> finish) throws TransactionLostException {
    try {
      result = runWhenFree(finish);
    } catch (TransactionLostException e) {
      result =
          switch (e.state()) {
            case BLOCKING_LIMIT_EXCEEDED ->
                cancelled(
                    "canceling statement: it has kept other writes waiting for "
                        + transaction.longWork().budget().millis()
                        + " ms; write less at once, or allow it more time with"
                        + " Statement.setQueryTimeout");
            case NO_ACTIVE_TRANSACTION -> cancelled("the statement was cancelled");
            default -> throw e;
          };
    }
    if (result instanceof CommandResult.Failed failed
        && !failed.sqlState().equals(SqlState.QUERY_CANCELED.code())) {
      context.counters.count(Event.FAILED_TRIAL);
    }
    return result;
  }

  private CommandResult runWhenFree(UnaryOperator<ExecuteCommand> finish)
      throws TransactionLostException {
    ExecuteCommand original = command;
    while (true) {
      try {
        return transaction
            .statements()
            .tryOut(
                original.statements(),
                schemaVersion,
                cost,
                () -> {
                  command = finish.apply(original);
                  return command.statements();
                });
      } catch (LockWaitException wait) {
        wait.outcome().join();
        transaction.state().check();
      }
    }
  }

  private static CommandResult cancelled(String message) {
    return new CommandResult.Failed(
        CommandResult.Cause.STATEMENT, SqlState.QUERY_CANCELED.code(), message);
  }

  /**
   * Whether the write is a single CREATE INDEX. An index does not depend on the client's session,
   * so the leader can keep the index built by the trial run instead of building it again.
   */
  public static boolean makesIndex(ExecuteCommand command) {
    String sql = command.statements().get(0).call().sql();
    return command.statements().size() == 1
        && (begins(sql, "CREATE INDEX ") || begins(sql, "CREATE UNIQUE INDEX "));
  }

  private static boolean begins(String sql, String words) {
    return sql.regionMatches(true, 0, words, 0, words.length());
  }

  /**
   * Proposes the write to the log, after {@link #run} has succeeded. For CREATE INDEX, the leader
   * keeps the index that it has built until the entry is applied. The caller must call {@link
   * #ended} when the proposal completes.
   *
   * <p>The command keeps its original timestamp. The timestamp determines 'now' and also seeds
   * {@code random()}. With other values, a recursive query that ended in the trial run might loop
   * forever.
   *
   * @param proposer receives the command's log entry, and returns whether the log accepted it
   */
  public void propose(Predicate<byte[]> proposer) throws TransactionLostException {
    long fuel = transaction.committer().fuel();
    long operationsMax =
        fuel > 0
            ? fuel
            : Math.max(
                OperationBudget.untried(command),
                OperationBudget.afterTrial(transaction.operations()));
    ExecuteCommand tried =
        command
            .withOperationsMax(operationsMax)
            .withTriggerDigest(transaction.committer().triggerDigest());
    transaction
        .committer()
        .propose(
            tried.encode(),
            makesIndex(command) ? result : null,
            entry -> {
              proposed = proposer.test(entry);
              return proposed;
            });
  }

  /**
   * Releases the trial run's resources after the proposed write was applied or has failed.
   * Idempotent.
   */
  public void ended() {
    transaction.committed();
  }

  /** Aborts the trial run. Must not be called once the write has been proposed. */
  public void cancel() {
    transaction.rollback();
  }

  /** Rolls back the trial unless the write was proposed. Idempotent; never blocks. */
  @Override
  public void close() {
    if (!proposed) {
      transaction.rollback();
    }
    transaction.endRequest();
  }
}
