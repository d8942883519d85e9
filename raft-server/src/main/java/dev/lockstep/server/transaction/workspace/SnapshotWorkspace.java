package dev.lockstep.server.transaction.workspace;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Fuel;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.policy.SqlShape;
import dev.lockstep.server.state.WalLimit;
import dev.lockstep.server.thread.ProcessorTime;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.CallCapture;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.script.StepOutcome.Unrecorded;
import dev.lockstep.server.transaction.script.Workspace;
import dev.lockstep.server.transaction.shared.BudgetedRanges;
import dev.lockstep.server.transaction.shared.SnapshotQuery;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.Conflict;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a transaction's queries on a read-only snapshot, if they do not depend on the transaction's
 * own writes.
 *
 * <p>The snapshot is kept until a new query needs rows that have changed since. The snapshot then
 * advances to the latest commit, and the earlier queries that the changes may affect are rerun. If
 * a result differs, a transaction that has not written stays on its old snapshot. Every query thus
 * sees data consistent with all earlier results.
 *
 * <p>At READ COMMITTED, no query stays on a snapshot that is stale for it. A reader then gets 40001
 * if an earlier result differs, unless it has asked for uncertified queries.
 *
 * <p>Confined to the thread that runs the transaction, except where noted.
 */
public final class SnapshotWorkspace implements Workspace {
  /**
   * Before a query runs, it switches to a newer snapshot if the rows that it reads have changed.
   * This is the maximum number of such switches per query; after that, the query runs on its
   * current snapshot.
   */
  private static final int MOVES_MAX = 2;

  private final TransactionContext context;
  private final TransactionStart start;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final boolean isReadCommitted;

  // The snapshot on which queries run, or null. Guarded by {@code this}, except that the
  // transaction's thread has exclusive use while {@code working} is set.
  private SnapshotReader snapshot;
  private SnapshotReader candidate;
  private boolean working;

  /** Whether the transaction stays on its current snapshot and takes no more read locks. */
  private volatile boolean frozen;

  private long queryNanos;

  /** The processor time spent on rerunning queries. */
  private long rerunNanos;

  /** The memory budget of the queries. */
  public QueryMemory room = QueryMemory.UNCOUNTED;

  public SnapshotWorkspace(
      TransactionContext context,
      TransactionStart start,
      TransactionState state,
      ExecutedSteps steps,
      TransactionLocks locks) {
    this.context = context;
    this.start = start;
    this.state = state;
    this.steps = steps;
    this.locks = locks;
    this.isReadCommitted = locks.rows.isReadCommitted();
  }

  /**
   * Keeps the transaction on its current snapshot from now on, and releases its revocable locks.
   * For a transaction that can no longer write.
   */
  public void freeze() {
    if (!frozen && !isReadCommitted) {
      frozen = true;
      locks.releaseRevocable();
    }
  }

  private interface Work<T, E extends Exception> {
    T run() throws SQLException, TransactionLostException, E;
  }

  /** Runs a step that has only queries without a locking clause. */
  @Override
  public Result run(NewStep step) throws TransactionLostException, LockWaitException, Interrupted {
    List<KeyRange> reads = step.ranges().reads();
    if (!steps.neededBy(reads, Set.of()).isEmpty()) {
      return new NeedsWriter();
    }
    return work(() -> {
      // Like changed rows, a changed part of the schema is a reason to move.
      if (snapshot != null && !frozen && !plannedHolds() && !move()) {
        return new NeedsWriter();
      }
      Optional<List<KeyRange>> locked = lockAndRefresh(step, reads);
      return locked.isPresent() ? runTranslated(step, locked.get()) : new NeedsWriter();
    });
  }

  /** Runs a step of queries on the latest commit, without locks and without validating any step. */
  public Result runUncertified(NewStep step) throws TransactionLostException, Interrupted {
    List<KeyRange> reads = step.ranges().reads();
    if (!steps.neededBy(reads, Set.of()).isEmpty()) {
      return new NeedsWriter();
    }
    try {
      return work(() -> {
        setCandidate(context.readers.takeForOneRequest());
        takeCandidate();
        return plannedHolds() ? runTranslated(step, reads) : new NeedsWriter();
      });
    } finally {
      dropSnapshot();
    }
  }

  /** Runs a step as the snapshot's schema has it, which may not be the one it was planned for. */
  private Result runTranslated(NewStep planned, List<KeyRange> reads)
      throws SQLException, TransactionLostException {
    NewStep step =
        steps.schema.translated(
            planned, snapshot.connection().connection(), snapshot.schemaVersion());
    if (plannedHolds()) {
      return runOnSnapshot(step, reads);
    } else if (step != null && steps.onlyPlainReads()) {
      steps.limitValidAt(snapshot.index());
      return runOnSnapshot(step, step.ranges().reads());
    } else if (!frozen || planned.ifFailing()) {
      return new NeedsWriter();
    }
    // SQLite itself reports a table that is newer than the snapshot.
    if (steps.schema.isPlannedRefused()
        && runOnSnapshot(planned.onlyIfFailing(), reads) instanceof Recorded failure) {
      return failure;
    }
    throw lose(steps.conflictOfRequest(reads));
  }

  /** Runs a query that is not recorded as a step. The view must be {@linkplain #freeze frozen}. */
  public <T, E extends Exception> T read(SnapshotQuery<T, E> query)
      throws TransactionLostException, E, Interrupted {
    return this.<T, E>work(() -> {
      if ((snapshot == null || isReadCommitted) && !move()) {
        throw lose(steps.conflictOfRequest(List.of()));
      }
      boolean holds = plannedHolds();
      // Run it in any case, so that a table which is newer than the snapshot gives its error.
      T result = query.run(snapshot.connection());
      if (!holds) {
        throw lose(steps.conflictOfRequest(List.of()));
      }
      return result;
    });
  }

  private TransactionLostException lose(Conflict conflict) {
    return state.lose(locks.conflict().because(conflict));
  }

  /** Whether the request in progress means the same under the snapshot's schema. */
  private boolean plannedHolds() throws SQLException {
    return steps.schema.plannedHoldsOn(
        snapshot.connection().connection(), snapshot.schemaVersion());
  }

  /**
   * Takes a query's read locks, advances the snapshot if it is stale, and returns the key ranges
   * that the query reads. Returns nothing if the query must run on the write connection instead.
   */
  private Optional<List<KeyRange>> lockAndRefresh(NewStep step, List<KeyRange> unresolved)
      throws SQLException, TransactionLostException, LockWaitException {
    // Decide whether this query takes read locks. It needs them, for example, when too many
    // snapshots are open: the node may then close this transaction's snapshot between requests, and
    // only locks keep the rows already read from changing.
    boolean locking =
        !steps.onlyPlainReads()
            || (!staysOnSnapshot(step)
                && (!onlySelects(step)
                    || lacksRoom()
                    || !context.policy.readsWithoutLocks(locks.profile())));
    int shape = locking ? SqlShape.of(step.sql()) : 0;
    boolean resolves = locking && (step.ranges().needsLookups() || step.ranges().isCall());
    if (locking && !resolves) {
      locks.lockReads(shape, unresolved);
    }
    if (snapshot == null && !move()) {
      return Optional.empty();
    }
    for (int moves = 0; ; moves++) {
      List<KeyRange> reads = resolves ? resolve(step.ranges()) : unresolved;
      if (resolves) {
        locks.lockReads(shape, reads);
      }
      if (!locking) {
        steps.limitValidAt(snapshot.index());
      }
      boolean mayMove = locking ? moves < MOVES_MAX : isReadCommitted && moves == 0;
      if (!mayMove || !isStale(reads)) {
        return Optional.of(reads);
      }
      if (!move()) {
        return Optional.empty();
      }
      locking = !staysOnSnapshot(step);
    }
  }

  /** Finds the keys that a query reads. A program must be run for that. */
  private List<KeyRange> resolve(StepRanges query) throws SQLException {
    if (!query.isCall()) {
      return query.reads(snapshot.connection());
    }
    ScriptContext script = scriptAt(steps.nextStatement());
    script.fuel().fill(Fuel.INITIAL);
    try (CallCapture capture = new CallCapture(query, script, snapshot.connection(), null)) {
      snapshot.run(
          query.statements(), script, steps.limits.resultBytesMax(), RowSink.NOWHERE, room);
      return script.fuel().isExhausted() ? query.reads() : capture.reads();
    }
  }

  /** Whether the transaction has run nothing but SELECTs, and this step is one too. */
  private boolean onlySelects(NewStep step) {
    return steps.onlySelects() && Iterables.all(step.statements(), StepRanges::isSelect);
  }

  /** Whether a query runs on the current snapshot, and without locks. */
  private boolean staysOnSnapshot(NewStep step) {
    return steps.onlyPlainReads() && (frozen || isTooSlowToMove(onlySelects(step)));
  }

  /**
   * Whether rerunning a reader's queries on newer snapshots would cost too much. Statements other
   * than SELECT often precede a write, which needs the latest rows, so then only actual reruns
   * count.
   */
  private boolean isTooSlowToMove(boolean onlySelects) {
    return context.policy.isTooSlowToMove(onlySelects ? steps.processorNanos() : rerunNanos);
  }

  private boolean isStale(List<KeyRange> reads) throws SQLException {
    return RangeIndex.anyMayOverlap(
        reads, context.changesAfter(snapshot.index(), steps.processorNanos()));
  }

  /**
   * Tries to switch the transaction to a snapshot of the latest commit. Earlier queries whose data
   * has changed are rerun on the new snapshot. If a result differs, the transaction keeps its old
   * snapshot for good, or aborts if it cannot, for example because it has written.
   *
   * @return false if the earlier requests can only be checked on the write connection, because they
   *     involve the transaction's own writes
   */
  private boolean move() throws SQLException, TransactionLostException {
    setCandidate(context.readers.take());
    if (!start.certifiesQueries() && steps.onlyPlainReads() && steps.dataSteps() > 0) {
      // The other results matter only if a write follows, which validates them.
      checkClaimedRows();
      takeCandidate();
      return true;
    }
    List<KeyRange> changes =
        steps.dataSteps() == 0
            ? List.of()
            : context.applied.between(
                steps.validAt(),
                candidate.index(),
                new BudgetedRanges(context, steps.processorNanos()));
    BitSet affected = steps.dependencies().readersOf(changes);
    for (ExecutedStep step : steps.list()) {
      if (!affected.get(step.position) && !hasOtherSchema(step)) {
        continue;
      }
      if (!step.isPlainQuery || step.needsOwnWrites) {
        return false;
      }
      if (!givesSameResult(step, candidate)) {
        if (snapshot == null || !steps.onlyPlainReads() || isReadCommitted) {
          throw lose(steps.conflictOf(step));
        }
        freeze();
        return true;
      }
      if (step.ranges != null && (step.ranges.needsLookups() || step.ranges.isCall())) {
        step.reads = step.ranges.reads(candidate.connection());
        steps.dependencies().note(step);
      }
    }
    steps.setValidAt(candidate.index());
    takeCandidate();
    return true;
  }

  /** Ends a reader if it would see that rows have changed which it believes locked. */
  private void checkClaimedRows() throws SQLException, TransactionLostException {
    BitSet readers = steps.dependencies().readersOf(locks.rows.claims());
    for (int i = readers.nextSetBit(0); i >= 0; i = readers.nextSetBit(i + 1)) {
      ExecutedStep step = steps.list().get(i);
      if (mayHaveChanged(step) && !givesSameResult(step, candidate)) {
        throw lose(steps.conflictOf(step));
      }
    }
  }

  private boolean mayHaveChanged(ExecutedStep query) throws SQLException {
    return query.step.statements().stream().allMatch(StepRanges::isSelect)
        && RangeIndex.anyMayOverlap(
            query.reads, context.changesAfter(query.ranAt, steps.processorNanos()));
  }

  /** Whether the candidate may give a step another translation. */
  private boolean hasOtherSchema(ExecutedStep step) {
    return step.source != null
        && !step.isEmptySavepoint
        && step.source.isOutdated(candidate.schemaVersion());
  }

  private boolean givesSameResult(ExecutedStep step, SnapshotReader reader) throws SQLException {
    boolean same =
        steps.translate(step, reader.connection().connection(), reader.schemaVersion())
            && rerun(step, reader).seen().equals(step.step.seen());
    if (!same && steps.onlyPlainReads()) {
      context.policy.neededSnapshot(locks.profile());
    }
    step.ranAt = same ? reader.index() : step.ranAt;
    return same;
  }

  private SnapshotReader.Answer rerun(ExecutedStep step, SnapshotReader reader)
      throws SQLException {
    context.counters.count(Event.REPLAYED_STEP);
    ScriptContext script = scriptAt(step.firstStatement);
    script.fuel().fill(Fuel.afterRun(step.fuel));
    long began = ProcessorTime.coarseNanos();
    SnapshotReader.Answer now =
        reader.run(
            step.step.statements(),
            script,
            TransactionLimits.RESULT_BYTES_MAX,
            RowSink.NOWHERE,
            room);
    rerunNanos += ProcessorTime.coarseNanos() - began;
    return now;
  }

  private ScriptContext scriptAt(int statement) {
    ScriptContext script = context.newScript(start);
    script.setStatementsRun(statement);
    return script;
  }

  private Result runOnSnapshot(NewStep step, List<KeyRange> reads) throws SQLException {
    context.counters.count(Event.READER_STEP);
    if (step.cost().loops() != Loops.NONE || step.statements().get(0).isProgram()) {
      locks.setScanning(!steps.onlySelects());
    }
    long began = ProcessorTime.coarseNanos();
    ScriptContext script;
    List<StatementCommand> tried;
    SnapshotReader.Answer result;
    do {
      script = scriptAt(steps.nextStatement());
      tried = step.large().form(step.statements());
      result =
          snapshot.run(tried, script, steps.limits.resultBytesMax(), step.large().sink(), room);
    } while (step.large().turnsOutLarge(tried, result.result()));
    if (step.ifFailing() && hasCompiled(result.result())) {
      // The expected error needs a later schema than this snapshot has.
      return new NeedsWriter();
    }
    if (!step.counts(result.result(), steps.limits)) {
      return new Unrecorded(result.result());
    }
    ExecutedStep taken =
        new ExecutedStep(
            new Step(tried, result.seen()), steps.nextStatement(), step.ranges(), reads);
    taken.ranAt = snapshot.index();
    taken.fuel = script.fuel().used();
    long nanos = ProcessorTime.coarseNanos() - began;
    steps.add(taken, step.bytes(), script.statementsRun(), nanos);
    queryNanos += nanos;
    if (staysOnSnapshot(step)) {
      locks.releaseRevocable();
    }
    return new Recorded(result.result(), result.seen());
  }

  private static boolean hasCompiled(CommandResult result) {
    return !(result instanceof CommandResult.Failed failed)
        || failed.sqlState().equals(SqlState.WRONG_PARAMETER_COUNT.code());
  }

  /**
   * Verifies that all queries of a read-only transaction saw the same committed data. Reruns on one
   * snapshot every query that ran on another, whether or not its rows seem to have changed, and
   * aborts the transaction if a result differs.
   *
   * @param fresh whether Raft's ReadIndex protocol confirmed that the transaction's snapshots were
   *     up to date; if not, a new snapshot is taken for the check
   */
  public void certify(boolean fresh) throws TransactionLostException, Interrupted {
    if (fresh && (steps.ranOnSameSnapshot() || !start.certifiesQueries())) {
      return;
    }
    work(() -> {
      if (snapshot == null || !fresh) {
        setCandidate(context.readers.take());
        takeCandidate();
      }
      for (ExecutedStep step : steps.list()) {
        if (!step.isEmptySavepoint
            && step.ranAt != snapshot.index()
            && !givesSameResult(step, snapshot)) {
          throw lose(steps.conflictOf(step));
        }
      }
      return null;
    });
  }

  private <T, E extends Exception> T work(Work<T, E> work)
      throws TransactionLostException, E, Interrupted {
    synchronized (this) {
      if (state.isCancelledOrEnded()) {
        throw new Interrupted();
      }
      working = true;
      if (snapshot != null) {
        snapshot.connection().resume();
      }
    }
    try {
      return work.run();
    } catch (SQLException e) {
      if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw new Interrupted();
      }
      throw state.lose(context.readerFailed(e));
    } finally {
      setCandidate(null);
      synchronized (this) {
        working = false;
      }
      if (state.isOver() || shouldDropSnapshot()) {
        dropSnapshot();
      } else if (locks.profile() != null && isBoundToSnapshot() && lacksRoom()) {
        // Similar readers must wait for reader gaps, or together they keep the WAL from a reset.
        context.policy.neededSnapshot(locks.profile());
      }
    }
  }

  /** Whether this is a reader that keeps its snapshot however scarce snapshots are. */
  private boolean isBoundToSnapshot() {
    return steps.onlyPlainReads() && (frozen || isTooSlowToMove(steps.onlySelects()));
  }

  /** Whether the node needs this transaction to release its snapshot after each request. */
  public boolean shouldDropSnapshot() {
    if (!steps.onlyPlainReads()) {
      return context.readers.areScarce();
    }
    // A transaction that has read without locks would probably get a conflict on a newer snapshot.
    return lacksRoom()
        && !isBoundToSnapshot()
        && !(steps.dataSteps() > 1 && steps.ranOnSameSnapshot());
  }

  /** Whether the node has no room for the snapshot of a reader like this one. */
  private boolean lacksRoom() {
    return context.readers.areScarce()
        && (context.readers.areExhausted()
            || locks.profile() == null
            || !context.policy.needsSnapshot(locks.profile()));
  }

  private void setCandidate(SnapshotReader reader) {
    SnapshotReader former;
    synchronized (this) {
      former = candidate;
      candidate = reader;
      if (reader != null && state.isCancelledOrEnded()) {
        reader.interrupt();
      }
    }
    if (former != null) {
      context.readers.giveBack(former);
    }
  }

  private void takeCandidate() {
    synchronized (this) {
      SnapshotReader former = snapshot;
      snapshot = candidate;
      candidate = former;
    }
    setCandidate(null);
  }

  /** Returns the processor time of the queries that ran on snapshots, not counting reruns. */
  long queryNanos() {
    return queryNanos;
  }

  public boolean isFrozen() {
    return frozen;
  }

  /** Whether this view holds a snapshot that keeps the WAL above its limit. */
  public synchronized boolean isTooOld() {
    WalLimit limit = context.replica.storage().walLimit();
    return (snapshot != null && limit.isTooOld(snapshot.pinnedNanos))
        || (candidate != null && limit.isTooOld(candidate.pinnedNanos));
  }

  /**
   * Returns the snapshot's connection to the pool, unless a query is running on it. Thread-safe.
   */
  public void dropSnapshot() {
    SnapshotReader former;
    synchronized (this) {
      former = working ? null : snapshot;
      snapshot = working ? snapshot : null;
    }
    if (former != null) {
      context.readers.giveBack(former);
    }
  }

  /** Interrupts the running query, if any. Thread-safe. */
  public synchronized void interrupt() {
    if (working) {
      Stream.of(snapshot, candidate).filter(Objects::nonNull).forEach(SnapshotReader::interrupt);
    }
  }
}
