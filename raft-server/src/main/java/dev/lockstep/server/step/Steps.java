package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Resume;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.query.BatchText;
import dev.lockstep.server.query.ClientZone;
import dev.lockstep.server.query.Descriptions;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.SystemQuery;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.KeyedStep;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.RowChoice;
import dev.lockstep.server.transaction.RowLockedException;
import dev.lockstep.server.transaction.RowidAllocator;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.connection.QueryMemory;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.rows.KeyedInsert;
import dev.lockstep.sql.rows.RowAccess;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.rules.NodeValues;
import dev.lockstep.sql.standard.SequenceUpdate;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.system.SystemContent;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps (individual requests) of read-write transactions on worker threads. Thread-safe.
 */
public final class Steps {
  private static final Logger LOG = LoggerFactory.getLogger(Steps.class);
  static final String CHANGED =
      "could not serialize access: the transaction had to be resumed, and what it has read has"
          + " changed";

  private final ServedDatabase database;
  private final SystemContent system;
  private final Freshness freshness;
  private final Writes writes;
  private final Permissions permissions;
  private final ClientZone zone;

  public Steps(
      ServedDatabase database,
      SystemContent system,
      Freshness freshness,
      Writes writes,
      Permissions permissions,
      ClientZone zone) {
    this.database = database;
    this.system = system;
    this.freshness = freshness;
    this.writes = writes;
    this.permissions = permissions;
    this.zone = zone;
  }

  /**
   * The result of planning a single-statement request before it runs, which shows whether sequence
   * values must be reserved for it. The plan is based on the committed schema.
   */
  private record EarlyPlan(Analysis analysis, Plan plan) {}

  /**
   * Runs one request of a transaction, and retries it if it runs out of reserved sequence values.
   */
  ServerMessage run(Request request, Execute execute, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction provisional = transaction.provisional();
    EarlyPlan earlyPlan = planEarly(request, execute, provisional);
    SequenceSteps sequences =
        new SequenceSteps(
            database, writes.draws(), request, execute.calls(), provisional.numbers());
    try {
      ServerMessage answer =
          earlyPlan == null ? null : reserve(earlyPlan, sequences, provisional.isLong());
      if (answer != null) {
        return answer;
      }
      boolean reads = earlyPlan != null && !earlyPlan.plan().writes();
      do {
        List<NumberRange> numbers = sequences.ranges();

        answer = run(request, execute, numbers, reads, transaction);
      } while (sequences.reserveLacking());
      return answer;
    } catch (SQLException e) {
      return analysisFailed(e);
    }
  }

  /**
   * Reserves the sequence values that a statement is known to need, before it runs. Without them
   * the statement would fail and have to be retried.
   *
   * @return null if the statement must still be run. A statement that only asks for a sequence's
   *     next value is answered here, and its response is returned
   */
  private ServerMessage reserve(EarlyPlan earlyPlan, SequenceSteps sequences, boolean isLong)
      throws RefusedException, SQLException {
    Plan plan = earlyPlan.plan();
    if (!plan.writes()) {
      return null;
    }
    Plan.Statement only = plan.statements().get(0);
    SequenceUpdate.Query query = SequenceUpdate.queryOf(only.call().sql());
    // Find out which sequences the statement uses. In a long transaction, use only a cached
    // analysis of the statement; access is null if there is none.
    StatementAnalyzer analyzer = database.analyzer();
    RowAccess access =
        isLong ? analyzer.rowAccessIfKnown(only.analyzed()) : analyzer.rowAccess(only.analyzed());
    if (query == null && (access == null || access.numbers().isEmpty())) {
      return null;
    }
    permissions.check(List.of(earlyPlan.analysis()));
    writes.check(plan, zone);
    if (query != null) {
      return sequences.answer(query);
    }
    sequences.reserve(access.numbers(), only.call().parameterRows().size());
    return null;
  }

  /**
   * Runs the request once, with the given reserved sequence values.
   *
   * @param reads whether the request is a query, which may be interrupted when memory is short
   */
  private ServerMessage run(
      Request request,
      Execute execute,
      List<NumberRange> numbers,
      boolean reads,
      OpenTransaction transaction)
      throws RefusedException {
    SystemQuery query = new SystemQuery(database, system, zone);
    Runnable interrupt =
        () -> {
          transaction.provisional().cancel();
          query.interrupt();
        };
    OpenTransaction.Locking<ServerMessage> step =
        () -> step(request, interrupt, execute, numbers, transaction, query);
    return inRequest(
        request,
        transaction,
        interrupt,
        reads ? () -> watched(request, transaction.provisional(), interrupt, step) : step);
  }

  private ServerMessage watched(
      Request request,
      ActiveTransaction provisional,
      Runnable interrupt,
      OpenTransaction.Locking<ServerMessage> work)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    QueryMemoryGuard.Query query = database.queries().begin(request);
    try {
      query.enter(interrupt);
      provisional.setRoom(query.room());
      return work.run();
    } finally {
      provisional.setRoom(QueryMemory.UNCOUNTED);
      query.end();
    }
  }

  /**
   * Plans a simple single-statement request before it runs. Returns null for any other request, and
   * on an error, which is reported later when the request runs.
   */
  private EarlyPlan planEarly(Request request, Execute execute, ActiveTransaction provisional) {
    String text = execute.calls().get(0).sql();
    StatementAnalyzer analyzer = database.analyzer();
    if (execute.calls().size() > 1
        || text.length() > RowAccesses.CHARACTERS_MAX
        || provisional.definesSchema()
        || (analyzer.cached(text) == null && StatementAnalyzer.defines(text))) {
      return null;
    }
    try {
      Analysis analysis = analyzer.analyze(text, () -> request.isOver() ? 0 : Long.MAX_VALUE);
      return analysis.statements().size() != 1 || analysis.statements().get(0).access() != null
          ? null
          : new EarlyPlan(analysis, Plan.of(execute, List.of(analysis), Plan.Purpose.TRANSACTION));
    } catch (StatementException | RefusedException | SQLException e) {
      return null;
    }
  }

  /**
   * Before a transaction's first query, waits until this node has applied everything that was
   * committed before the request arrived.
   */
  private void refresh(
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
   * Whether the leader, rather than SQLite, should generate the primary keys for this INSERT. That
   * is needed if the INSERT returns its key, or if the leader is already generating keys for the
   * same table.
   */
  private boolean drawsKeys(Plan plan) throws SQLException {
    Plan.Statement only = plan.soleInsert();
    RowidAllocator keys = database.transactions().keys();
    if (only == null || (!only.analyzed().returnsRows() && keys.isEmpty())) {
      return false;
    }
    KeyedInsert insert = database.analyzer().rowAccess(only.analyzed()).keyedInsert();
    return insert != null && (only.analyzed().returnsRows() || keys.has(insert.table()));
  }

  /**
   * Wraps an INSERT so that the leader generates its primary keys. Returns null if the statement or
   * schema does not allow that.
   *
   * @param given the first key if a previous leader already allocated the keys, otherwise 0
   */
  private KeyedStep keyed(Plan plan, List<StatementCommand> commands, long given)
      throws SQLException {
    Plan.Statement only = plan.soleInsert();
    KeyedInsert insert =
        only == null ? null : database.analyzer().rowAccess(only.analyzed()).keyedInsert();
    if (insert == null) {
      return null;
    }
    StatementCommand command =
        commands.get(0).withKeyDigest(insert.keyDigest(), database.replica().format());
    return new KeyedStep(command, insert, given);
  }

  /**
   * Describes a statement under the schema that the transaction sees. Nothing is recorded in the
   * transaction.
   */
  public ServerMessage describe(Request request, Describe describe, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction provisional = transaction.provisional();
    return inRequest(
        request,
        transaction,
        provisional::cancel,
        () -> {
          try {
            return Descriptions.of(
                provisional
                    .schema()
                    .describe(database.analyzer(), describe.sql(), describe.statement()));
          } catch (StatementException e) {
            return Failures.statement(e.error(), 0);
          }
        });
  }

  /**
   * Replays the requests that the transaction ran on another node, and rolls back if any result
   * differs.
   */
  ServerMessage replay(Request request, Resume resume, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction provisional = transaction.provisional();
    return inRequest(
        request,
        transaction,
        provisional::cancel,
        () -> {
          provisional.allow(resume.timeoutMillis());
          provisional.resume();
          refresh(request, provisional::cancel, NodeValueRule.PLACEHOLDER, provisional);
          for (ScriptStep step : resume.steps()) {
            if (request.isOver()
                || !replaysIdentically(executeOf(resume, step), step, transaction)) {
              transaction.rollback();
              return Failures.transactionLost(CHANGED);
            }
          }
          return database.done();
        });
  }

  private ServerMessage inRequest(
      Request request,
      OpenTransaction transaction,
      Runnable interrupt,
      OpenTransaction.Locking<ServerMessage> work)
      throws RefusedException {
    try {
      transaction.beginRequest(request);
      ServerMessage answer = transaction.withLocks(request, interrupt, work);
      Failure ended = request.leave();
      // An aborted request normally gets the abort's error. But a Stepped answer means that its
      // statements are already part of the transaction, so the client must get their result.
      return ended == null || answer instanceof ServerMessage.Stepped ? answer : ended;
    } catch (TransactionLostException e) {
      transaction.ended();
      return Failures.of(e, database.topology());
    } catch (SQLException e) {
      return analysisFailed(e);
    } finally {
      request.leave();
      transaction.endRequest();
    }
  }

  private Failure analysisFailed(SQLException e) {
    LOG.error("the analysis of a statement failed", e);
    database.replica().readFailed(e);
    return Failures.unavailable("the analysis failed on this node: " + e.getMessage());
  }

  private ServerMessage step(
      Request request,
      Runnable interrupt,
      Execute execute,
      List<NumberRange> numbers,
      OpenTransaction transaction,
      SystemQuery query)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction provisional = transaction.provisional();
    long index = database.replica().appliedIndex();
    Plan plan;
    try {
      plan = plan(execute, provisional);
    } catch (RefusedException e) {
      if (e.probe() != null) {
        // The error is recorded as a query, so it needs the read index like any first query.
        refresh(request, interrupt, NodeValueRule.PLACEHOLDER, provisional);
      }
      StepResult refusal = refusal(e, provisional);
      if (refusal != null) {
        return refusal.seen() == null
            ? answer(index, refusal.result())
            : new ServerMessage.Stepped(transaction.receipt(refusal.seen(), 0), null, e.failure());
      }
      if (e.probe() == null) {
        throw e;
      }
      // The error was caused by the schema, such as a missing table, but refusal() could not
      // reproduce it. The schema may have changed in between, so plan the statement again.
      plan = plan(execute, provisional);
    }
    ModeAnswers.attach(request, plan);
    if (plan.statements().isEmpty()) {
      return new ServerMessage.Executed(index, false, List.of(StatementResult.ofCounts(0)));
    }
    if (plan.joinsSystemTables()) {
      refresh(request, interrupt, NodeValueRule.PLACEHOLDER, provisional);
    }
    if (isSystemQuery(plan, provisional)) {
      return runSystemQuery(execute, plan, transaction, query);
    }
    writes.check(plan, zone);
    List<StatementCommand> commands =
        StatementCommand.withNumbers(plan.commands(execute.maxRows(), zone.offsets()), numbers);
    if (StatementCommand.format(commands) > database.replica().format()) {
      return Failures.formatNotAgreed(
          "nextval() is available when all members run a version that has it");
    }
    if (plan.isOfTheNode()) {
      return answer(index, provisional.statements().ask(commands));
    }
    provisional.allow(execute.timeoutMillis());
    if (plan.rowLock() == null) {
      refresh(request, interrupt, commands, provisional);
    }
    KeyedStep keyed =
        !provisional.definesSchema() && drawsKeys(plan) ? keyed(plan, commands, 0) : null;
    RowChoice choice = new RowChoice(List.of());
    StepResult result = run(plan, commands, keyed, choice, provisional);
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
            receipt, new ServerMessage.Executed(index, false, executed.results()), null)
        : new ServerMessage.Stepped(
            receipt, null, Failures.failure((CommandResult.Failed) result.result()));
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
        ? new ServerMessage.Executed(index, false, executed.results())
        : Failures.answer(index, result);
  }

  private boolean replaysIdentically(Execute execute, ScriptStep step, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    ActiveTransaction provisional = transaction.provisional();
    StepResult result;
    long firstKey = 0;
    boolean isPlaceholder = false;
    try {
      long given = OpenTransaction.firstKeyOf(step.seen());
      Plan plan = plan(execute, provisional);
      if (plan.statements().isEmpty() || plan.isOfTheNode()) {
        return false;
      }
      List<StatementCommand> commands =
          plan.joinsSystemTables()
              ? NodeValueRule.PLACEHOLDER
              : StatementCommand.withNumbers(
                  plan.commands(step.maxRows(), zone.offsets()), step.numbers());
      if (!step.numbers().isEmpty() && database.replica().format() < NextValueFunction.FORMAT) {
        return false;
      }
      isPlaceholder = plan.joinsSystemTables();
      KeyedStep keyed = given == 0 ? null : keyed(plan, commands, given);
      firstKey = keyed == null ? 0 : given;
      result = run(plan, commands, keyed, new RowChoice(step.lockedRows()), provisional);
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

  private Plan plan(Execute execute, ActiveTransaction provisional)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    List<Analysis> analyses = new ArrayList<>(execute.calls().size());
    for (StatementCall call : execute.calls()) {
      try {
        if (database.analyzer().cached(call.sql()) == null) {
          permissions.checkMayDefine(call.sql(), analyses.size());
        }
        analyses.add(provisional.schema().analyze(database.analyzer(), call.sql()));
      } catch (StatementException e) {
        throw new RefusedException(Failures.ofAnalysis(e, analyses.size()), e.probe());
      }
    }
    String together = BatchText.isNeededFor(analyses) ? BatchText.of(execute.calls()) : null;
    if (together != null) {
      try {
        analyses =
            BatchText.divide(
                provisional.schema().analyze(database.analyzer(), together), analyses.size());
      } catch (StatementException e) {
        throw new RefusedException(Failures.ofAnalysis(e, 0));
      }
    }
    permissions.check(analyses);
    return Plan.of(execute, analyses, Plan.Purpose.TRANSACTION);
  }

  /**
   * Rebuilds the client's original request so that it can be replayed after a failover. Only the
   * fields that affect the result are restored.
   */
  static Execute executeOf(Resume resume, ScriptStep step) {
    return new Execute(
        resume.session(),
        0,
        resume.transaction(),
        null,
        resume.readOnly(),
        Expectation.ANY,
        step.keys(),
        step.fetchSize(),
        step.maxRows(),
        0,
        resume.consistency(),
        resume.appliedIndexMin(),
        resume.maxStalenessMillis(),
        RowsSeen.NONE,
        step.calls());
  }
}
