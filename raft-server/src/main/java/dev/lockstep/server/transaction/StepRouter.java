package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.transaction.forupdate.LockingCall;
import dev.lockstep.server.transaction.forupdate.LockingStep;
import dev.lockstep.server.transaction.forupdate.RowFinder;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.LargeResult;
import dev.lockstep.server.transaction.script.LeaderSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.Postponement;
import dev.lockstep.server.transaction.script.ScriptSize;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.script.StepOutcome.Unrecorded;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.script.Workspace;
import dev.lockstep.server.transaction.shared.Footprint;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.Conflict;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.LongReason;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.server.transaction.workspace.FullReplayWorkspace;
import dev.lockstep.server.transaction.workspace.LongWork;
import dev.lockstep.server.transaction.workspace.PartialReplayWorkspace;
import dev.lockstep.server.transaction.workspace.RetryPriority;
import dev.lockstep.server.transaction.workspace.Savepoints;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.server.transaction.workspace.SnapshotWorkspace;
import dev.lockstep.server.transaction.workspace.WriterSession;
import dev.lockstep.server.transaction.workspace.WriterStep;
import dev.lockstep.server.transaction.workspace.WriterWorkspace;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Admits each step of an {@link ActiveTransaction}, checks it against the size limits, and runs it
 * in the cheapest {@link Workspace} that will do. Confined to the thread that runs the transaction.
 */
public final class StepRouter {
  private static final StepOutcome CANCELLED =
      new Unrecorded(
          new Failed(
              Cause.STATEMENT, SqlState.QUERY_CANCELED.code(), "the statement was cancelled"));

  private static final StepOutcome NO_LONGER_FAILS =
      new Unrecorded(new CommandResult.Executed(List.of()));

  private final TransactionContext context;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final LongWork longWork;
  private final WriterSession session;
  private final SequenceReservations numbers;
  private final SnapshotWorkspace snapshot;
  private final WriterWorkspace partialReplay;
  private final WriterWorkspace fullReplay;
  private final RetryPriority priority;
  private final Committer committer;

  private final Savepoints savepoints;

  /**
   * Supplies the destination for result rows that do not fit in one response; null unless results
   * of unlimited size are enabled.
   */
  private Supplier<RowSink> sinks;

  StepRouter(
      TransactionContext context,
      TransactionState state,
      ExecutedSteps steps,
      TransactionLocks locks,
      LongWork longWork,
      WriterSession session,
      SnapshotWorkspace snapshot,
      Committer committer) {
    this.context = context;
    this.state = state;
    this.steps = steps;
    this.locks = locks;
    this.longWork = longWork;
    this.session = session;
    this.numbers = new SequenceReservations(steps, session, longWork);
    this.snapshot = snapshot;
    this.partialReplay = new PartialReplayWorkspace(context, steps, locks, session, numbers);
    this.fullReplay = new FullReplayWorkspace(context, steps, locks, session, numbers);
    this.priority = new RetryPriority(context.policy, state, locks, snapshot, longWork);
    this.committer = committer;
    this.savepoints = new Savepoints(steps, session);
  }

  SequenceReservations numbers() {
    return numbers;
  }

  /**
   * Names the router of the connection's previous transaction, of which this one may be a retry.
   */
  void follow(StepRouter previous) {
    priority.follow(previous.priority);
  }

  private void note(StepCost cost) {
    committer.note(cost);
    if (cost.mayHang()) {
      longWork.noteMayHang();
    }
  }

  /** Describes a step as the cause of a conflict, or returns null if it has not run. */
  public Conflict conflictAt(int position) {
    List<ExecutedStep> all = steps.list();
    return position < all.size() ? steps.conflictOf(all.get(position)) : null;
  }

  void endRequest() {
    steps.schema.forgetPlanned();
    steps.expect(null);
  }

  /**
   * Enables results that are too large for one response, for requests with a single statement. The
   * rows of such a result are written to a {@code RowSink}, and only the column descriptions are
   * returned. Has no effect if the transaction's result size limit is below the maximum. Call
   * before the first request.
   *
   * @param sinks returns the sink for the current request's rows; called once per oversized result.
   *     If it returns null, the request fails as too large
   */
  public void allowAnySize(Supplier<RowSink> sinks) {
    if (steps.limits.resultBytesMax() == TransactionLimits.RESULT_BYTES_MAX) {
      this.sinks = sinks;
    }
  }

  /**
   * Whether the transaction could run entirely on a read-only snapshot: both these statements and
   * all of its earlier ones are queries without FOR UPDATE, or savepoints.
   */
  public boolean mayGoToSnapshot(List<StatementCommand> statements) {
    return steps.onlyPlainReads()
        && (StepRanges.arePlainQueries(statements) || savepoints.accepts(statements));
  }

  /**
   * Runs a step. If a statement fails, the result holds the error and the transaction stays open.
   *
   * @throws TransactionLostException if data that the transaction read has changed, the transaction
   *     has timed out, or this node is no longer the leader
   */
  public StepOutcome run(StepRequest request) throws TransactionLostException, LockWaitException {
    state.check();
    steps.expect(request.clientSql());
    note(request.cost());
    if (request.defersTriggers()) {
      session.becomeLong(LongReason.HIDDEN_EFFECTS);
    }
    if (request.emptiesTable()) {
      session.form.becomeScript();
    }
    return switch (request.form()) {
      case StepRequest.Plain _, StepRequest.IfFailing _ -> runPlain(request);
      case StepRequest.Keyed(KeyedStep insert) -> runKeyed(request, insert);
      case StepRequest.Locking(RowLock lock) -> runLocking(request, lock);
      case StepRequest.Sharing(RowLock rows) -> runSharing(request, rows);
    };
  }

  private StepOutcome runPlain(StepRequest request)
      throws TransactionLostException, LockWaitException {
    if (savepoints.accepts(request.statements())) {
      // Skip admission, so that the first statement on data decides the transaction's profile.
      return runIfItFits(request, request.statements(), savepoints::record);
    }
    admit(request.statements());
    return runIfItFits(request, request.statements(), step -> route(request, step));
  }

  private StepOutcome runKeyed(StepRequest request, KeyedStep insert)
      throws TransactionLostException, LockWaitException {
    // The profile must not depend on whether the INSERT draws its key.
    admit(insert.withoutKeys());
    return runIfItFits(
        request,
        insert.atItsLargest(),
        step -> {
          StepRanges withoutKeys = session.ranges.analyse(insert.withoutKeys());
          WriterStep work =
              (workspace, same) ->
                  workspace.runKeyed(same, insert, session.ranges.current(withoutKeys));
          Postponement postponement = session.postponement;
          boolean isBlind = Postponement.isBlind(step);
          postponement.setBlindInsert(isBlind);
          try {
            StepOutcome outcome = withRoutineLocks(request, step, work);
            boolean wasDiscarded = isBlind && !postponement.isBlindInsert();
            return wasDiscarded ? withRoutineLocks(request, step, work) : outcome;
          } finally {
            postponement.setBlindInsert(false);
          }
        });
  }

  private StepOutcome runLocking(StepRequest request, RowLock lock)
      throws TransactionLostException, LockWaitException {
    priority.noteWrite();
    LockingStep locking = new LockingStep(context, steps, locks, session, lock);
    StepOutcome result;
    try {
      admit(request.statements());
      result =
          runIfItFits(
              request,
              request.statements(),
              step -> {
                locking.loadTables();
                locks.rows.prepare();
                NewStep small =
                    new NewStep(
                        step.ranges(), step.bytes(), false, new LargeResult(null), step.cost());
                return onWriter(
                    small,
                    (workspace, current) -> locking.run(workspace, current, request.choice()));
              });
    } catch (LockWaitException wait) {
      throw wait.withTimeout(lock.timeoutMillis());
    }
    if (result instanceof Recorded) {
      steps.noteLocking();
    }
    return result;
  }

  @SuppressWarnings("ReferenceEquality")
  private StepOutcome runSharing(StepRequest request, RowLock rows)
      throws TransactionLostException, LockWaitException {
    if (rows != null && locks.rows.isReadCommitted() && !steps.definesSchema()) {
      StepOutcome outcome = runLocking(request, rows);
      // A query that is too large for row locks runs without them.
      if (!(outcome instanceof Unrecorded) || outcome == CANCELLED) {
        return outcome;
      }
    }
    claimReads(request.statements());
    return runPlain(request);
  }

  /** Makes certification stand in for the locks of a FOR SHARE that cannot name its rows. */
  public void claimReads(List<StatementCommand> statements) throws TransactionLostException {
    try {
      List<StatementCommand> withRows =
          statements.stream().filter(each -> !each.call().sql().equals(Hints.NO_EFFECT)).toList();
      locks.rows.claim(session.ranges.analyse(withRows).reads());
    } catch (SQLException e) {
      throw state.lose(e);
    }
  }

  /** Makes certification stand in for a LOCK TABLE in the client's text. */
  public void claimTablesIn(String sql) {
    locks.rows.claim(Footprint.tablesNamedIn(Stream.of(sql)));
  }

  /**
   * Keeps the query that has just run out of the commit's log entry, because replicas might get a
   * different result for it. Only the leader then validates the query. See {@link LeaderSteps}.
   */
  public void keepLastStepFromReplicas() {
    committer.leaderSteps().add(steps.count() - 1);
  }

  /**
   * Takes back the query that has just run, whose result the client must not have seen. Its locks
   * stay.
   */
  public void forgetLastQuery() {
    steps.removeLastQuery();
    session.invalidate();
  }

  private interface Runner {
    StepOutcome run(NewStep step)
        throws TransactionLostException, LockWaitException, Interrupted, SQLException;
  }

  private void admit(List<StatementCommand> statements) throws LockWaitException {
    locks.admit(statements.getFirst().call().sql());
  }

  private StepOutcome runIfItFits(
      StepRequest request, List<StatementCommand> statements, Runner runner)
      throws TransactionLostException, LockWaitException {
    int bytes;
    try {
      bytes = NewStep.bytesOf(new Step(statements, Digest.ZERO));
    } catch (ProtocolException e) {
      return ScriptSize.tooLarge("the request is too large: " + e.getMessage());
    }
    Optional<StepOutcome> refusal = steps.admit(bytes);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    longWork.expect(statements);
    StepOutcome outcome;
    try {
      StepRanges ranges = rangesOf(statements);
      boolean ifFailing = request.form() instanceof StepRequest.IfFailing;
      NewStep step = new NewStep(ranges, bytes, ifFailing, new LargeResult(sinks), request.cost());
      if (step.ranges().writes()) {
        locks.rows.prepare();
      }
      outcome = runner.run(step);

    } catch (Interrupted e) {
      state.check();
      outcome = CANCELLED;
    } catch (SQLException e) {
      throw state.lose(e);
    }
    session.endStep();
    return outcome;
  }

  /** Analyses a step, and gives up the listed rows if it does not go with them. */
  private StepRanges rangesOf(List<StatementCommand> statements) throws SQLException {
    StepRanges ranges = session.ranges.ofRequest(statements);
    if (!session.form.listsRowsWith(ranges) || !ranges.writes()) {
      return ranges;
    }
    List<StatementCommand> rowByRow = ranges.rowByRow();
    return rowByRow.equals(statements) ? ranges : session.ranges.analyse(rowByRow);
  }

  /** Runs a step on a snapshot if possible, and otherwise on the write connection. */
  private StepOutcome route(StepRequest request, NewStep step)
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    if (!StepRanges.arePlainQueries(step.statements())) {
      return withRoutineLocks(request, step, WriterWorkspace::run);
    }
    Workspace.Result result;
    if (!step.ifFailing() && session.form.listsRows()) {
      result = steps.onlyPlainReads() || knowsOwnWrites() ? snapshot.runUncertified(step) : null;
    } else {
      result = mayUseSnapshot() ? snapshot.run(step) : null;
    }
    return result instanceof StepOutcome outcome ? outcome : onWriter(step, WriterWorkspace::run);
  }

  /**
   * Like {@link #onWriter}, but first locks the rows that the step's routines select FOR UPDATE.
   */
  private StepOutcome withRoutineLocks(StepRequest request, NewStep step, WriterStep work)
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    Map<String, RowLock> routineLocks = request.routineLocks();
    if (!locks.rows.isReadCommitted() && Iterables.any(routineLocks.values(), RowLock::isShared)) {
      // At this level, certification stands in for FOR SHARE.
      claimReads(step.statements());
      routineLocks = Maps.filterValues(routineLocks, lock -> !lock.isShared());
    }
    // A trial run would repeat a script's DDL, so certification alone protects its rows.
    if (routineLocks.isEmpty()
        || !step.ranges().writes()
        || ScriptContext.containsDefinition(step.statements())) {
      return onWriter(step, work);
    }
    Set<String> appended = step.ranges().appendedTables();
    Function<RowLock, RowFinder> finders =
        lock -> new RowFinder(context, steps, locks, session, lock, appended);
    for (RowLock lock : routineLocks.values()) {
      finders.apply(lock).loadTables();
    }
    LockingCall call = new LockingCall(locks, routineLocks, finders, request.choice());
    return onWriter(step, (workspace, same) -> call.run(workspace, same, work));
  }

  private boolean mayUseSnapshot() {
    return steps.onlyPlainReads() ? snapshot.isFrozen() || !priority.claim() : knowsOwnWrites();
  }

  /** Whether key ranges tell which of the transaction's writes a query needs. */
  private boolean knowsOwnWrites() {
    return staysShort() && !(steps.wrote() && session.ranges.isDue());
  }

  /**
   * Makes the transaction long if partial replays no longer do, and returns whether they still do.
   */
  private boolean staysShort() {
    if (priority.claim()) {
      session.becomeLong(LongReason.RETRY_PRIORITY);
    } else if (numbers.takesAnyAsRow()) {
      session.becomeLong(LongReason.SEQUENCE_ROW);
    } else if (!session.enforcesForeignKeys()) {
      session.becomeLong(LongReason.FOREIGN_KEYS_OFF);
    } else if (!session.isLong() && context.policy.needsFullReplay(locks.profile())) {
      session.becomeLong(LongReason.MISSED_DEPENDENCY);
    }
    return !session.isLong();
  }

  /** Runs the work of a step on the write connection. */
  private StepOutcome onWriter(NewStep step, WriterStep work)
      throws TransactionLostException, LockWaitException, Interrupted {
    if (step.ranges().writes()) {
      priority.noteWrite();
    }
    if (staysShort() && step.ranges().hasHiddenEffects()) {
      session.becomeLong(LongReason.HIDDEN_EFFECTS);
    }
    session.postponement.setReturnsRows(step.ranges().returnsRows());
    try {
      return session.run(
          step.statements(),
          () -> {
            // DDL may have come since the step was analysed.
            StepRanges ranges = session.ranges.current(step.ranges());
            if (ranges.hasHiddenEffects()) {
              session.becomeLong(LongReason.HIDDEN_EFFECTS);
            }
            session.validate();
            locks.setLocksReads(!session.form.listsRows());
            NewStep current = session.translated(step.with(ranges));
            if (current == null && step.ifFailing()) {
              return NO_LONGER_FAILS;
            } else if (current == null) {
              throw session.conflictOfRequest(step.ranges().reads());
            }
            // Choose only now: the validation may have made the transaction long.
            return work.runIn(session.isLong() ? fullReplay : partialReplay, current);
          });
    } catch (TransactionLostException e) {
      if (step.ranges().writes() && e.state() == SqlState.SERIALIZATION_FAILURE) {
        // The write conflicted with another transaction. Record which rows it tried to change, so
        // that the client's retry locks those rows as soon as it reads them.
        locks.learnFromLoss(step.ranges().coarseChanges());
      }
      throw e;
    } finally {
      locks.setLocksReads(true);
      // A reader keeps a frozen snapshot: it may have run queries there that cannot be validated.
      if (snapshot.isFrozen()
          ? !steps.onlyPlainReads()
          : session.isLong() || snapshot.shouldDropSnapshot()) {
        snapshot.dropSnapshot();
      }
    }
  }

  /**
   * Runs a query whose result may differ between nodes, for example because it shows SQLite's page
   * numbers. The query sees the transaction's writes. It does not become part of the transaction,
   * so the commit does not validate its result.
   */
  public CommandResult ask(List<StatementCommand> query)
      throws TransactionLostException, LockWaitException {
    locks.admit(query.get(0).call().sql());
    try {
      return inOwnState(query, () -> session.runAside(query));
    } catch (Interrupted e) {
      return CANCELLED.result();
    }
  }

  /** Runs {@code work} on the write connection, with all of this transaction's writes visible. */
  <T> T inOwnState(List<StatementCommand> statements, WriterSession.Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    state.check();
    session.postponement.setReturnsRows(true);
    return session.run(
        statements,
        () -> {
          if (steps.onlyPlainReads()) {
            session.restart();
          } else {
            session.validate();
            session.replay(steps.neededBy(List.of(KeyRange.EVERYTHING), Set.of()));
          }
          return work.run();
        });
  }

  /**
   * Runs an autocommit write inside this transaction, to check that the write finishes before it is
   * proposed to the log. Other writes are kept out of the log meanwhile. Takes no row locks.
   *
   * @param schemaVersion the version under which the write was analysed
   * @param finalForm supplies the statements to run, once other writes are kept out
   */
  public CommandResult tryOut(
      List<StatementCommand> write,
      int schemaVersion,
      StepCost cost,
      Supplier<List<StatementCommand>> finalForm)
      throws TransactionLostException, LockWaitException {
    locks.admit(write.get(0).call().sql());
    note(cost);
    longWork.noteAutocommit();
    session.becomeLong(LongReason.TRIAL);
    steps.schema.analysedUnder(schemaVersion);
    try {
      committer.holdLog(write);
      NewStep step =
          new NewStep(
              StepRanges.of(finalForm.get(), sql -> StatementRanges.OPAQUE),
              0,
              false,
              new LargeResult(null),
              cost);
      return session.run(
          write,
          () -> {
            committer.beginTrial();
            session.validate();
            return fullReplay.runLocked(step, step.ranges(), List.of(), new BitSet(0)).result();
          });
    } catch (Interrupted e) {
      state.check();
      return CANCELLED.result();
    } catch (SQLException e) {
      throw state.lose(e);
    }
  }
}
