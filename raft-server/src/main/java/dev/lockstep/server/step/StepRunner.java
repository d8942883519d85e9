package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.SystemQuery;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.RowChoice;
import dev.lockstep.server.transaction.RowLockedException;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.statement.NodeValues;
import dev.lockstep.sql.statement.RowLock;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;

/**
 * Makes one attempt at a step (client request) of a read-write transaction. After a wait for a lock
 * or for sequence values, {@link Steps} makes another. Thread-safe.
 */
final class StepRunner {
  private final ServedDatabase database;
  private final StepPlanner planner;
  private final Freshness freshness;
  private final Writes writes;
  private final ClientTraits traits;

  StepRunner(
      ServedDatabase database,
      StepPlanner planner,
      Freshness freshness,
      Writes writes,
      ClientTraits traits) {
    this.database = database;
    this.planner = planner;
    this.freshness = freshness;
    this.writes = writes;
    this.traits = traits;
  }

  /** Runs a new step, and returns its answer with the receipt that a resumption needs. */
  ServerMessage step(
      Request request,
      Runnable interrupt,
      Execute execute,
      List<NumberRange> numbers,
      OpenTransaction transaction,
      SystemQuery query)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction provisional = transaction.provisional();

    Plan plan;
    try {
      plan = planner.plan(execute, transaction);
    } catch (RefusedException e) {
      if (e.probe() != null) {
        // The error is recorded as a query, so it needs the read index like any first query.
        refresh(request, interrupt, NodeValueRule.PLACEHOLDER, provisional);
      }
      StepResult refusal = refusal(e, provisional);
      if (refusal != null) {
        return refusal.seen() == null
            ? answer(provisional.seenIndex(), refusal.result())
            : new ServerMessage.Stepped(transaction.receipt(refusal.seen(), 0), null, e.failure());
      }
      if (e.probe() == null) {
        throw e;
      }
      // The error was caused by the schema, such as a missing table, but refusal() could not
      // reproduce it. The schema may have changed in between, so plan the statement again.
      plan = planner.plan(execute, transaction);
    }
    if (provisional.numbers().mayLackReminders() && readsCurrentValue(plan)) {
      transaction.rollback();
      return Failures.transactionLost(
          "could not serialize access: the transaction had to be resumed, and currval() may have"
              + " missed a number");
    }
    ModeAnswers.attach(request, plan);
    if (plan.statements().isEmpty()) {
      return new ServerMessage.Executed(
          provisional.seenIndex(), false, List.of(StatementResult.ofCounts(0)));
    }
    if (plan.joinsSystemTables()) {
      refresh(request, interrupt, NodeValueRule.PLACEHOLDER, provisional);
    }
    if (isSystemQuery(plan, provisional)) {
      return runSystemQuery(execute, plan, transaction, query);
    }
    writes.check(plan, traits);
    List<StatementCommand> commands =
        StatementCommand.withNumbers(traits.commands(plan, execute.maxRows()), numbers);
    if (StatementCommand.format(commands) > database.replica().format()) {
      return Failures.formatNotAgreed(
          "nextval() is available when all members run a version that has it");
    }
    if (plan.isOfTheNode()) {
      CommandResult asked = provisional.statements().ask(commands);
      return answer(provisional.seenIndex(), asked);
    }
    provisional.allow(execute.timeoutMillis());
    if (plan.rowLock() == null) {
      refresh(request, interrupt, commands, provisional);
    } else {
      transaction.noteRowLockRequest();
    }
    planner.noteAskedKeys(plan, transaction);
    KeyedStep keyed =
        !provisional.definesSchema() && planner.drawsKeys(plan)
            ? planner.keyed(plan, commands, 0)
            : null;
    RowChoice choice = new RowChoice(List.of());
    StepResult result = run(plan, commands, keyed, choice, provisional);
    long index = provisional.seenIndex();
    if (result.result() == ActiveTransaction.NO_ROOM) {
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    if (result.seen() == null) {
      return answer(index, result.result());
    }
    Receipt receipt =
        transaction
            .receipt(result.seen(), keyed == null ? 0 : keyed.firstKey())
            .withNumbers(numbers)
            .withLockedRows(choice.rows());
    return result.result() instanceof CommandResult.Executed executed
        ? new ServerMessage.Stepped(
            receipt,
            new ServerMessage.Executed(index, false, executed.results(), executed.warning()),
            null,
            transaction.isCommitCertain())
        : new ServerMessage.Stepped(
            receipt, null, Failures.failure((CommandResult.Failed) result.result()));
  }

  private static boolean readsCurrentValue(Plan plan) {
    return plan.statements().stream()
        .anyMatch(each -> each.call().sql().contains(CurrentValueFunctions.GET));
  }

  /** Runs a step that another node has answered, and returns whether the result is the same. */
  boolean replaysIdentically(Execute execute, ScriptStep step, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction provisional = transaction.provisional();
    StepResult result;
    long firstKey = 0;
    boolean isPlaceholder = false;
    try {
      long given = OpenTransaction.firstKeyOf(step.seen());
      Plan plan = planner.plan(execute, transaction);
      if (plan.statements().isEmpty() || plan.isOfTheNode()) {
        return false;
      }
      List<StatementCommand> commands =
          plan.joinsSystemTables()
              ? NodeValueRule.PLACEHOLDER
              : StatementCommand.withNumbers(traits.commands(plan, step.maxRows()), step.numbers());
      if (!step.numbers().isEmpty() && database.replica().format() < NextValueFunction.FORMAT) {
        return false;
      }
      isPlaceholder = plan.joinsSystemTables();
      KeyedStep keyed = given == 0 ? null : planner.keyed(plan, commands, given);
      firstKey = keyed == null ? 0 : given;
      result = run(plan, commands, keyed, new RowChoice(step.lockedRows()), provisional);
      if (keyed != null && keyed.mayRepeatNumber(database.transactions().keys())) {
        return false;
      }
    } catch (RefusedException e) {
      // The replayed request was rejected. The replay is still valid if the original request failed
      // with the same error.
      result = refusal(e, provisional);
    }
    if (result != null && result.result() == ActiveTransaction.NO_ROOM) {
      // Roll back, because the client's retry replays the whole transaction from the start.
      transaction.rollback();
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    return result != null
        && result.seen() != null
        && (isPlaceholder
            || transaction.receipt(result.seen(), firstKey).seen().equals(step.seen()));
  }

  /**
   * Before a transaction's first query, waits until this node has applied everything that was
   * committed before the request arrived.
   */
  void refresh(
      Request request,
      Runnable interrupt,
      List<StatementCommand> step,
      ActiveTransaction provisional)
      throws RefusedException {
    provisional.refresh(
        step,
        () -> {
          boolean waited = freshness.awaitSnapshot(request, () -> provisional.needsSnapshot(step));
          request.enter(interrupt);
          return waited;
        });
  }

  /**
   * Whether a transaction's query must run as a {@link SystemQuery}. That is so for queries of
   * system tables, and for some other queries whose results differ from node to node.
   */
  private static boolean isSystemQuery(Plan plan, ActiveTransaction provisional) {
    return plan.systemRead() != null
        || (plan.nodeValues() == NodeValues.FUNCTION && !plan.usesSession())
        || (plan.isOfTheNode() && provisional.isConfinedToSnapshot());
  }

  private ServerMessage runSystemQuery(
      Execute execute, Plan plan, OpenTransaction transaction, SystemQuery query)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction provisional = transaction.provisional();
    if (plan.joinsSystemTables()) {
      NodeValueRule.admit(plan, NodeValueRule.PLACEHOLDER, provisional);
    }
    ServerMessage.Executed executed = query.run(plan, execute.maxRows(), provisional);
    if (!plan.joinsSystemTables()) {
      return executed;
    }
    StepResult placeholder = provisional.statements().step(NodeValueRule.PLACEHOLDER);
    if (placeholder.result() == ActiveTransaction.NO_ROOM) {
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    return placeholder.seen() == null
        ? answer(executed.appliedIndex(), placeholder.result())
        : new ServerMessage.Stepped(transaction.receipt(placeholder.seen(), 0), executed, null);
  }

  /**
   * Handles a statement that was rejected because of the schema, for example because a table is
   * missing. The client learns something about the database from such an error, as from a query.
   * This method therefore adds a query that reproduces the error to the transaction, so that the
   * commit can check that the error still occurs.
   *
   * @return null if the error does not depend on the schema, or no longer occurs
   */
  private static StepResult refusal(RefusedException refused, ActiveTransaction provisional)
      throws TransactionLostException, LockWaitException {
    String probe = refused.probe();
    if (probe == null || probe.getBytes(StandardCharsets.UTF_8).length > Limits.SQL_BYTES_MAX) {
      return null;
    }
    StepResult result =
        provisional
            .statements()
            .stepIfFailing(List.of(new StatementCommand(new StatementCall(probe), Kind.QUERY)));
    return result.result() instanceof CommandResult.Executed ? null : result;
  }

  private StepResult run(
      Plan plan,
      List<StatementCommand> commands,
      KeyedStep keyed,
      RowChoice choice,
      ActiveTransaction provisional)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    NodeValueRule.admit(plan, commands, provisional);
    provisional.statements().expect(plan.cost(database.queries()));
    RowLock lock = plan.rowLock();
    StepResult result;
    try {
      if (lock == null) {
        result =
            keyed == null
                ? provisional.statements().step(commands)
                : provisional.statements().step(keyed);
      } else if (lock.write() == null) {
        result = provisional.statements().stepLocking(commands.get(0), lock, choice);
      } else {
        result = LockingWriteSteps.take(commands.get(0), lock, choice, provisional);
      }
    } catch (RowLockedException e) {
      throw OpenTransaction.refusal(e);
    }
    if (plan.nodeValues() == NodeValues.RANK && result.seen() != null) {
      provisional.statements().keepLastStepFromReplicas();
    }
    return result;
  }

  /**
   * Builds the response for a statement that is not recorded in the transaction, and that the
   * client therefore will not replay after a failover.
   */
  private static ServerMessage answer(long index, CommandResult result) {
    return result instanceof CommandResult.Executed executed
        ? new ServerMessage.Executed(index, false, executed.results(), executed.warning())
        : Failures.answer(index, result);
  }
}
