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
import dev.lockstep.server.sequence.SequencePlan;
import dev.lockstep.server.sequence.SequenceReads;
import dev.lockstep.server.sequence.SequenceSteps;
import dev.lockstep.server.sequence.SerialInserts;
import dev.lockstep.server.sequence.TransactionSequences;
import dev.lockstep.server.step.StepPlanner.EarlyPlan;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.NoRoom;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.script.StepOutcome.RowLocked;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.routine.step.StepwiseRequest;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.routine.Op;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes one attempt at a step (client request) of a read-write transaction. After a wait for a lock
 * or for sequence values, {@link StepRequests} makes another. Thread-safe.
 */
final class StepAttempts {
  private static final Pattern DO = Pattern.compile("(?i)\\bDO\\b");
  private static final Pattern LOCK = Pattern.compile("(?i)\\bLOCK\\b([^;]*+)");

  private final ServedDatabase database;
  private final StepPlanner planner;
  private final Freshness freshness;
  private final Writes writes;
  private final ClientTraits traits;

  StepAttempts(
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

  TransactionSequences sequencesOf(OpenTransaction transaction) {
    if (transaction.sequences == null) {
      transaction.sequences =
          new TransactionSequences(database, writes.draws(), transaction.active());
    }
    return transaction.sequences;
  }

  /**
   * Runs a new step, and returns its answer with the receipt that a resumption needs. Returns null
   * if the step must wait for a sequence.
   */
  ServerMessage step(
      Request request,
      Runnable interrupt,
      Execute execute,
      EarlyPlan earlyPlan,
      SequenceSteps sequences,
      OpenTransaction transaction,
      SystemQuery query)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction active = transaction.active();

    Plan plan;
    try {
      plan = planner.plan(execute, earlyPlan, transaction);
    } catch (RefusedException e) {
      if (e.probe() != null) {
        // The error is recorded as a query, so it needs the read index like any first query.
        refresh(request, interrupt, NodeValueRule.PLACEHOLDER, active);
      }
      Optional<StepOutcome> refusal = refusal(e, execute, active);
      if (refusal.isPresent()) {
        return refusal.get() instanceof Recorded recorded
            ? new ServerMessage.Stepped(transaction.receipt(recorded.seen(), 0), null, e.failure())
            : answer(active.seenIndex(), refusal.get().result());
      }
      if (e.probe() == null) {
        throw e;
      }
      // The error was caused by the schema, such as a missing table, but refusal() could not
      // reproduce it. The schema may have changed in between, so plan the statement again.
      plan = planner.plan(execute, null, transaction);
    }
    if (active.numbers().mayLackReminders() && readsCurrentValue(plan)) {
      transaction.rollback();
      return Failures.transactionLost(
          "could not serialize access: the transaction had to be resumed, and currval() may have"
              + " missed a number");
    }
    claimLockedTables(execute, plan, active);
    ModeAnswers.attach(request, plan);
    if (plan.statements().isEmpty()) {
      return new ServerMessage.Executed(
          active.seenIndex(), false, List.of(StatementResult.ofCounts(0)));
    }
    if (plan.joinsSystemTables()) {
      refresh(request, interrupt, NodeValueRule.PLACEHOLDER, active);
    }
    if (isSystemQuery(plan, active)) {
      return runSystemQuery(execute, plan, transaction, query);
    }
    writes.check(plan);
    SequencePlan uses = SequencePlan.of(plan, sequencesOf(transaction), active, database);
    requireOneStep(uses, execute, transaction);
    if (!sequences.lock(uses)) {
      return null;
    }
    if (uses.readsState()) {
      sequences.returnSpareNumbers();
      request.enter(interrupt);
    }
    if (uses.runsOutside()) {
      active.allow(execute.timeoutMillis());
      if (sequences.answer(uses, traits.commands(plan, 0)) instanceof ServerMessage answer) {
        return answer;
      }
    }
    SerialInserts serial = uses.inserts();
    if (sequences.reserveKeys(serial) || uses.runsOutside()) {
      request.enter(interrupt);
    }
    long reservedKey =
        active.definesSchema() ? 0 : planner.firstReservedKey(plan, sequences.ranges());
    List<NumberRange> numbers =
        reservedKey == 0 ? sequences.ranges() : sequences.rangesOfSequences();
    List<StatementCommand> commands =
        StatementCommand.withNumbers(
            serial.rewrite(traits.commands(plan, execute.maxRows())), numbers);
    if (plan.isOfTheNode()) {
      CommandResult asked = active.statements().ask(commands);
      return answer(active.seenIndex(), asked);
    }
    active.allow(execute.timeoutMillis());
    if (plan.rowLock() == null) {
      refresh(request, interrupt, commands, active);
    } else {
      transaction.noteRowLockRequest();
    }
    if (SequenceReads.isOne(execute, plan, active, database)) {
      sequences.returnSpareNumbers();
      request.enter(interrupt);
      CommandResult asked = active.statements().ask(commands);
      return answer(active.seenIndex(), asked);
    }
    planner.noteAskedKeys(plan, transaction);
    KeyedStep keyed =
        reservedKey != 0 || (!active.definesSchema() && planner.drawsKeys(plan, serial))
            ? planner.keyed(plan, commands, reservedKey, serial, active.schema())
            : null;
    RowChoice choice = new RowChoice(List.of());
    StepOutcome result = run(execute, plan, commands, serial, keyed, choice, active);
    uses.noteResult(result, commands);
    long index = active.seenIndex();
    if (result instanceof NoRoom) {
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    if (!(result instanceof Recorded recorded)) {
      return answer(index, result.result());
    }
    Receipt receipt =
        transaction
            .receipt(recorded.seen(), keyed == null ? 0 : keyed.firstKey())
            .withNumbers(numbers)
            .withLockedRows(choice.rows());
    return result.result() instanceof CommandResult.Executed executed
        ? new ServerMessage.Stepped(
            receipt,
            new ServerMessage.Executed(
                index, plan.writes(), executed.results(), executed.warning()),
            null,
            transaction.isCommitCertain())
        : new ServerMessage.Stepped(
            receipt, null, Failures.failure((CommandResult.Failed) result.result()));
  }

  /** Makes a request run statement by statement, if its use of sequences calls for that. */
  private static void requireOneStep(
      SequencePlan uses, Execute execute, OpenTransaction transaction) throws RefusedException {
    if (transaction.isInCall && uses.needsSplit()) {
      throw new RefusedException(
          Failures.statement(
              SqlState.NOT_SUPPORTED,
              "in a transaction, setval() cannot run in a trigger or inside another statement; call"
                  + " its routine by CALL or SELECT f() alone"));
    } else if (!transaction.isInCall
        && (uses.needsSplit()
            || uses.routineReadsState()
            || (uses.prefersSplit() && hasSeveralStatements(execute)))) {
      throw StepwiseCalls.needed();
    }
  }

  private static boolean hasSeveralStatements(Execute execute) throws RefusedException {
    try {
      return execute.calls().size() > 1
          || StepwiseRequest.statementsOf(execute.calls().get(0).sql(), false).size() > 1;
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  /** A translation lacks the tables of a LOCK TABLE, and that of a DO block any trace of it. */
  private static void claimLockedTables(Execute execute, Plan plan, ActiveTransaction active) {
    boolean sharesLock = sharesLock(plan);
    boolean hasProgram = plan.hasProgram();
    for (StatementCall call : execute.calls()) {
      if (sharesLock || (hasProgram && DO.matcher(call.sql()).find())) {
        LOCK.matcher(call.sql())
            .results()
            .forEach(lock -> active.statements().claimTablesIn(lock.group(1)));
      }
    }
  }

  private static boolean sharesLock(Plan plan) {
    for (Plan.Statement statement : plan.statements()) {
      if (statement.analyzed().sharesLock()) {
        return true;
      }
    }
    return false;
  }

  private static boolean readsCurrentValue(Plan plan) {
    return plan.statements().stream()
        .anyMatch(each -> each.call().sql().contains(CurrentValueFunctions.GET));
  }

  /** Runs a step that another node has answered, and returns whether the result is the same. */
  boolean replaysIdentically(Execute execute, ScriptStep step, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction active = transaction.active();

    StepOutcome result;
    long firstKey = 0;
    boolean isPlaceholder = false;
    try {
      long given = OpenTransaction.firstKeyOf(step.seen());
      Plan plan = planner.plan(execute, null, transaction);
      if (plan.statements().isEmpty() || plan.isOfTheNode()) {
        return false;
      }
      claimLockedTables(execute, plan, active);
      TransactionSequences sequences = sequencesOf(transaction);
      SequencePlan uses = SequencePlan.of(plan, sequences, active, database);
      if (!sequences.resume(uses, step.numbers())) {
        return false;
      }
      SerialInserts serial = uses.inserts();
      List<StatementCommand> commands =
          plan.joinsSystemTables()
              ? NodeValueRule.PLACEHOLDER
              : StatementCommand.withNumbers(
                  serial.rewrite(traits.commands(plan, step.maxRows())), step.numbers());
      isPlaceholder = plan.joinsSystemTables();
      KeyedStep keyed =
          given == 0 ? null : planner.keyed(plan, commands, given, serial, active.schema());
      firstKey = keyed == null ? 0 : given;
      result =
          run(execute, plan, commands, serial, keyed, new RowChoice(step.lockedRows()), active);
      uses.noteResult(result, commands);
    } catch (RefusedException e) {
      // The replayed request was rejected. The replay is still valid if the original request failed
      // with the same error.
      Optional<StepOutcome> refusal = refusal(e, execute, active);
      if (refusal.isEmpty()) {
        return false;
      }
      result = refusal.get();
    }
    if (result instanceof NoRoom) {
      // Roll back, because the client's retry replays the whole transaction from the start.
      transaction.rollback();
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    return result instanceof Recorded recorded
        && (isPlaceholder || transaction.matchesReceipt(step, recorded, firstKey));
  }

  /**
   * Before a transaction's first query, waits until this node has applied everything that was
   * committed before the request arrived.
   */
  void refresh(
      Request request, Runnable interrupt, List<StatementCommand> step, ActiveTransaction active)
      throws RefusedException {
    active.refresh(
        step,
        () -> {
          boolean waited = freshness.awaitSnapshot(request, () -> active.needsSnapshot(step));
          request.enter(interrupt);
          return waited;
        });
  }

  /**
   * Whether a transaction's query must run as a {@link SystemQuery}. That is so for queries of
   * system tables, and for some other queries whose results differ from node to node.
   */
  private static boolean isSystemQuery(Plan plan, ActiveTransaction active) {
    return plan.systemRead() != null
        || (plan.isOfTheNode() && plan.statements().get(0).analyzed().planRequest() != null)
        || (plan.nodeValues() == NodeValues.FUNCTION && !plan.usesSession())
        || (plan.isOfTheNode() && active.isConfinedToSnapshot());
  }

  private ServerMessage runSystemQuery(
      Execute execute, Plan plan, OpenTransaction transaction, SystemQuery query)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction active = transaction.active();
    if (plan.joinsSystemTables()) {
      NodeValueRule.admit(plan, NodeValueRule.PLACEHOLDER, active);
    }
    ServerMessage.Executed executed = query.run(plan, execute.maxRows(), active);
    if (!plan.joinsSystemTables()) {
      return executed;
    }
    StepOutcome placeholder = active.statements().run(StepRequest.of(NodeValueRule.PLACEHOLDER));
    if (placeholder instanceof NoRoom) {
      throw new RefusedException(Failures.TOO_MANY_STEPS);
    }
    return placeholder instanceof Recorded recorded
        ? new ServerMessage.Stepped(transaction.receipt(recorded.seen(), 0), executed, null)
        : answer(executed.appliedIndex(), placeholder.result());
  }

  /**
   * Handles a statement that was rejected because of the schema, for example because a table is
   * missing. The client learns something about the database from such an error, as from a query.
   * This method therefore adds a query that reproduces the error to the transaction, so that the
   * commit can check that the error still occurs.
   *
   * @return empty if the error does not depend on the schema, or no longer occurs
   */
  private static Optional<StepOutcome> refusal(
      RefusedException refused, Execute execute, ActiveTransaction active)
      throws TransactionLostException, LockWaitException {
    String probe = refused.probe();
    if (probe == null || probe.getBytes(StandardCharsets.UTF_8).length > Limits.SQL_BYTES_MAX) {
      return Optional.empty();
    }
    StepOutcome result =
        active
            .statements()
            .run(
                StepRequest.of(
                    List.of(new StatementCommand(new StatementCall(probe), Kind.QUERY)),
                    new StepRequest.IfFailing(),
                    execute.calls().getFirst().sql()));
    return result.result() instanceof CommandResult.Executed
        ? Optional.empty()
        : Optional.of(result);
  }

  private StepOutcome run(
      Execute execute,
      Plan plan,
      List<StatementCommand> commands,
      SerialInserts serial,
      KeyedStep keyed,
      RowChoice choice,
      ActiveTransaction active)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    NodeValueRule.admit(plan, commands, active);
    RowLock lock = plan.rowLock();
    StepRequest request =
        new StepRequest(
            commands,
            formOf(plan, commands, keyed, active),
            execute.calls().getFirst().sql(),
            plan.cost(database.queries()),
            plan.routineLocks(),
            choice,
            plan.has(Op.SetDeferred.class),
            plan.statements().stream().anyMatch(each -> each.analyzed().emptiesTable()));
    StepOutcome result =
        lock != null && lock.write() != null
            ? LockingWriteSteps.take(request, lock, serial, active)
            : active.statements().run(request);
    if ((lock != null || keyed != null) && plan.statements().get(0).analyzed().sharesLock()) {
      active.statements().claimReads(commands);
    }
    if (result instanceof RowLocked locked) {
      throw OpenTransaction.refusal(locked.conflict());
    }
    if (plan.nodeValues() == NodeValues.RANK && result instanceof Recorded) {
      active.statements().keepLastStepFromReplicas();
    }
    return result;
  }

  private static StepRequest.Form formOf(
      Plan plan, List<StatementCommand> commands, KeyedStep keyed, ActiveTransaction active) {
    if (plan.rowLock() != null) {
      return new StepRequest.Locking(plan.rowLock());
    } else if (keyed != null) {
      return new StepRequest.Keyed(keyed);
    } else if (!sharesLock(plan)) {
      return new StepRequest.Plain();
    }
    boolean namesRows = commands.size() == 1 && !active.isConfinedToSnapshot();
    return new StepRequest.Sharing(
        namesRows ? plan.statements().getFirst().analyzed().sharedRows() : null);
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
