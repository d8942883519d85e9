package dev.lockstep.server.transaction.workspace;

import com.google.common.collect.Iterables;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Fuel;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.legacy.OperationBudget;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.transaction.locking.RowWatch;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.CallCapture;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.Postponement;
import dev.lockstep.server.transaction.script.SchemaDependencies;
import dev.lockstep.server.transaction.script.StepDependencies;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.LongReason;
import dev.lockstep.server.transaction.state.RunProgress;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.sql.facts.rows.ChangeCapture;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Manages a transaction's use of the write connection. The apply thread and other transactions
 * share that connection, and roll back this transaction's uncommitted changes when they use it.
 * Before new work, this class therefore replays the earlier steps (client requests) on which the
 * work depends.
 *
 * <p>A <i>long</i> transaction replays all its steps, and keeps the connection as long as {@link
 * LongWork} allows. Any other has that priority only for slow work, and afterwards for as long as
 * it would take to do that work again. Confined to the thread that runs the transaction.
 */
public final class WriterSession {
  /**
   * A lower bound for the duration of one SQLite bytecode operation. Read-only connections measure
   * only a query's CPU time, so that time is divided by this constant to estimate the query's
   * number of operations.
   */
  private static final int NANOS_PER_OPERATION = 10;

  /**
   * An action of a transaction on the write connection. Other users of the connection may have
   * rolled back the transaction's work, so the action should first call {@link #validate}, and then
   * {@link #replay} the earlier requests that it depends on.
   */
  public interface Work<T> {
    T run()
        throws SQLException,
            TransactionAbortedException,
            Interrupted,
            TransactionLostException,
            LockWaitException;
  }

  private final TransactionContext context;
  private final WriterAccess access;
  private final TransactionStart start;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final LongWork longWork;

  /**
   * The numbers of the steps (client requests) whose effects are in the open SQLite transaction.
   */
  private final BitSet ran = new BitSet();

  /** Whether the open SQLite transaction may hold effects of anything but the steps. */
  private boolean invalid;

  private ScriptContext script;
  private boolean isLong;

  /** Whether others have interrupted slow work, which therefore keeps them waiting for now. */
  private boolean hasPriority;

  private long priorityUntilNanos;

  /** The cost of the replays since somebody else last used the write connection. */
  private long replayCost;

  /**
   * Whether each replay takes in all writes, until somebody else uses the write connection. A step
   * that needs a write which was left out must begin anew, and that can cost more than it saves.
   */
  private boolean keepsAllWrites;

  /** Whether the open SQLite transaction holds listed rows in place of a step's own effects. */
  private boolean holdsListedRows;

  public final CommitForm form;
  public final Postponement postponement;
  public final RangeRenewal ranges;
  public final RunProgress progress = new RunProgress(System::nanoTime);

  public WriterSession(
      TransactionContext context,
      TransactionStart start,
      TransactionState state,
      ExecutedSteps steps,
      TransactionLocks locks,
      LongWork longWork) {
    this.context = context;
    this.access = context.writer;
    this.start = start;
    this.state = state;
    this.steps = steps;
    this.locks = locks;
    this.longWork = longWork;
    this.priorityUntilNanos = state.beganNanos();
    this.postponement = new Postponement(start);
    this.ranges = new RangeRenewal(context, steps, locks.rows);
    this.form = new CommitForm(context, start, steps, locks.rows, this::forgetListedRows);
  }

  public boolean isLong() {
    return isLong;
  }

  /** Moves the transaction from partial to full replays, for good. */
  public void becomeLong(LongReason reason) {
    if (!isLong) {
      isLong = true;
      longWork.noteLong();
      longWork.budget().allowReplayOf(steps.count());
      context.counters.countLong(reason);
    }
  }

  /** A script needs the validation that listed rows have spared its steps. */
  private void forgetListedRows() {
    if (steps.dataSteps() > 0 && (holdsListedRows || !holdsAllSteps())) {
      invalid = true;
      steps.limitValidAt(-1);
    }
  }

  /** Whether the open SQLite transaction has the effects of the step at this position. */
  boolean isInPlace(int position) {
    return ran.get(position);
  }

  /** Whether rerunning all of the transaction's statements would cost little. */
  boolean isCheap() {
    return TransactionPolicy.isCheap(steps.cost()) && !longWork.holdsLog();
  }

  /** Whether the schema has changed since the last validation, and not only in its statistics. */
  private boolean hasOtherDefinitions() {
    int now = access.schema().wholeDigest();
    return steps.schema.isOutdated() && (now == 0 || now != steps.schema.triggerDigest());
  }

  /** Call after each step. Lets waiting writes through, unless slow work is recent. */
  public void endStep() {
    if (isLong || state.isOver()) {
      return;
    }
    if (!hasPriority) {
      longWork.budget().renew();
    } else if (context.nanoTime.getAsLong() - priorityUntilNanos >= 0) {
      hasPriority = false;
      longWork.endPriority();
      locks.unlockWriter();
    }
  }

  /** Discards the open SQLite transaction if it holds changes from after a savepoint. */
  void undoAfter(int savepoint) {
    if (keepsAllWrites) {
      // The ROLLBACK TO itself will run before the next step does.
      return;
    }
    for (int i = ran.nextSetBit(savepoint); i >= 0; i = ran.nextSetBit(i + 1)) {
      invalid |= !steps.list().get(i).changes.isEmpty();
    }
  }

  public boolean enforcesForeignKeys() {
    return start.foreignKeys();
  }

  public SqliteWriter writer() {
    return access.connection().writer();
  }

  public ScriptContext script() {
    return script;
  }

  /**
   * Whether the write connection's open SQLite transaction contains all of this transaction's work
   * and nothing else.
   */
  boolean holdsAllSteps() {
    return isOpen() && ran.nextClearBit(0) == steps.count();
  }

  /** Whether the open SQLite transaction holds exactly what replicas will make of the commit. */
  public boolean holdsCommit() {
    if (form.rows() == null) {
      return holdsAllSteps();
    }
    return isOpen()
        && Iterables.all(
            steps.list(),
            step -> step.listed == null || (ran.get(step.position) && !step.isUndone()));
  }

  private boolean isOpen() {
    return !invalid && access.isOpenFor(this);
  }

  /** Makes the next work begin a new SQLite transaction. */
  public void invalidate() {
    invalid = true;
  }

  /**
   * Runs a query that is no step. Replicas never run it, so if it changes anything, the open SQLite
   * transaction must not be committed in place.
   */
  public CommandResult runAside(List<StatementCommand> query)
      throws SQLException, TransactionAbortedException, Interrupted {
    long before = writer().totalChanges();
    CommandResult result = access.runner().runStep(query, script.aside());
    invalid |= writer().totalChanges() != before;
    return result;
  }

  boolean holdsAnyStep() {
    return !ran.isEmpty();
  }

  /**
   * Records that the effects of the transaction's latest request are in the open SQLite
   * transaction, so that the request needs no replay.
   */
  void ranLastStep() {
    ran.set(steps.count() - 1);
  }

  /**
   * Runs {@code work} while holding the write connection's lock. Threads that wait too long for the
   * lock may interrupt the work, in which case it is rolled back and run again.
   *
   * @param statements the statements that the work will run
   * @throws Interrupted if the request was cancelled; the work is rolled back
   */
  public <T> T run(List<StatementCommand> statements, Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    locks.setLocksTables(isLong || !postponement.isPossible());
    locks.lockWriter(isLong || hasPriority);
    longWork.begin(statements);
    long began = System.nanoTime();
    try {
      while (true) {
        if (longWork.deservesHold(progress.workNanos(), holdsAllSteps())) {
          holdLog(statements);
        }
        try {
          return runLocked(work);
        } catch (Interrupted e) {
          state.check();
          if (state.isCancelledOrEnded()) {
            throw e;
          }
          longWork.interrupted();
          hasPriority = true;
          locks.lockWriter(true);
        }
      }
    } finally {
      longWork.end(progress.workNanos());
      if (System.nanoTime() - began > BlockingBudget.SHORT_NANOS) {
        priorityUntilNanos = context.nanoTime.getAsLong() + progress.workNanos();
      }
    }
  }

  /**
   * Tries to stop other writes from entering the Raft log, so that applying them does not interrupt
   * this transaction. See {@link LongWork#holdLog}.
   *
   * @param next the statements that the transaction is about to run
   * @return whether other writes are now held back
   */
  public boolean holdLog(List<StatementCommand> next) {
    List<StatementCommand> all = new ArrayList<>(next);
    steps.list().forEach(step -> all.addAll(step.step.statements()));
    return longWork.holdLog(all);
  }

  private <T> T runLocked(Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    try {
      if (steps.count() > 0 && !isLong && !postponement.continues()) {
        // Called only to fill a cache. Validating the transaction will need to know which rows
        // recent writes changed. Finding that out can block, so do it before locking the write
        // connection.
        context.changesAfter(steps.validAt(), steps.processorNanos());
      }
    } catch (SQLException e) {
      throw state.lose(e);
    }
    longWork.lockWriter();
    try {
      state.check();
      if (!access.connect()) {
        throw state.lose(SqlState.ADMIN_SHUTDOWN, "this node stops");
      }
      return undoneOnFailure(work);
    } catch (SQLException e) {
      throw state.lose(context.writerFailed(ReplicaFault.of(e)));
    } catch (ReplicaFault e) {
      throw state.lose(context.writerFailed(e));
    } catch (OutOfMemoryError e) {
      throw state.lose(context.writerFailed(new ReplicaFault("this node is short of memory", e)));
    } catch (RuntimeException e) {
      access.rollbackAfter(e);
      throw e;
    } finally {
      access.lock().unlock();
      if (state.isOver()) {
        // The transaction has ended, so roll back its changes on the write connection. If another
        // thread ended it, that thread could not roll back, because this thread held the lock.
        access.abandon(this);
      }
    }
  }

  private <T> T undoneOnFailure(Work<T> work)
      throws SQLException, TransactionLostException, LockWaitException, Interrupted {
    try {
      return interruptibly(work);
    } catch (Interrupted e) {
      access.rollback();
      throw e;
    } catch (TransactionAbortedException e) {
      access.rollback();
      throw state.lose(
          SqlState.ROLLED_BACK_BY_CONSTRAINT,
          e.result().message() + "; this statement has rolled back the transaction");
    }
  }

  private <T> T interruptibly(Work<T> work)
      throws SQLException,
          TransactionAbortedException,
          TransactionLostException,
          LockWaitException,
          Interrupted {
    progress.beginWork();
    access.start(longWork);
    try {
      if (state.isCancelledOrEnded()) {
        // The request was cancelled before it was registered as interruptible, so no interrupt will
        // reach it.
        throw new Interrupted();
      }
      return work.run();
    } catch (SQLException e) {
      if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw new Interrupted();
      } else if (SqlErrors.classify(e).isStatementError()) {
        // This error comes from one of Lockstep's own queries for row keys, because errors in the
        // client's statements are returned as results, not thrown. The schema has changed since
        // that query was built, so report a conflict.
        access.rollback();
        throw conflictOfRequest(List.of());
      }
      throw e;
    } finally {
      access.finish();
      progress.endWork();
    }
  }

  /**
   * Rolls back the write connection, and begins a new SQLite transaction on the committed state.
   */
  public void restart() throws SQLException {
    access.beginMarked(this, start.foreignKeys());
    ran.clear();
    holdsListedRows = false;
    if (form.rows() != null) {
      form.rows().noteRestart();
    }
    invalid = false;
    progress.restart();
    script = context.newScript(start);
    steps.schema.guard(script);
    steps.dependencies().setStandardMode(access.schema().isStandard());
  }

  /**
   * Checks that each earlier request of the transaction still gives the same result on the latest
   * committed state, unless that is {@linkplain Postponement postponed}.
   *
   * @throws TransactionLostException with 40001 if a result differs
   */
  public void validate() throws SQLException, Interrupted, TransactionLostException {
    long latest = context.replica.appliedIndex();
    if (!ranges.renew()) {
      becomeLong(LongReason.HIDDEN_EFFECTS);
    }
    form.followSchema();
    if (!access.isOpenFor(this)) {
      replayCost = 0;
      keepsAllWrites = false;
    }
    if (!isOpen()) {
      restart();
    }
    if (isLong || !ran.isEmpty()) {
      access.unmark();
    }
    if (steps.schema.hasModeChanged()) {
      throw conflictOfRequest(List.of());
    }
    if (isLong) {
      postponement.forbid();
      noteAffectedWrites(latest);
      if (!runMissing(allSteps(), false)) {
        validate();
      }
    } else if (form.rows() == null && !renewOrPostpone(latest)) {
      return;
    }
    postponement.end();
    steps.setValidAt(latest);
    steps.schema.noteValidated();
  }

  /** A long transaction does not find out which rows its writes pick on other data. */
  private void noteAffectedWrites(long latest) throws SQLException {
    if (form.rows() == null
        && locks.rows.isReadCommitted()
        && !steps.definesSchema()
        && steps
            .dependencies()
            .readersOf(changesUpTo(latest))
            .intersects(steps.dependencies().effectiveSteps())) {
      locks.rows.noteGap();
    }
  }

  /** Reruns the steps that others' commits affect. Returns false if that is postponed. */
  private boolean renewOrPostpone(long latest)
      throws SQLException, Interrupted, TransactionLostException {
    if (postponement.continues()) {
      return false;
    }
    List<KeyRange> changes = changesUpTo(latest);
    // After DDL, even a step that reads nothing must be translated again.
    BitSet stale = hasOtherDefinitions() ? allSteps() : steps.dependencies().toRenew(changes);
    if (stale.isEmpty()) {
      return true;
    }
    if (postponement.isAllowed() && context.policy.isCostly(steps.costOf(stale))) {
      context.counters.count(Event.POSTPONEMENT);
      postponement.begin();
      return false;
    }
    if (!ran.isEmpty()) {
      restart();
    }
    runMissing(stale, true);
    return true;
  }

  private BitSet allSteps() {
    BitSet all = new BitSet(steps.count());
    all.set(0, steps.count());
    return all;
  }

  /** Returns what others have changed since the last validation, up to a log index. */
  private List<KeyRange> changesUpTo(long latest) throws SQLException {
    return steps.count() == 0 || steps.validAt() >= latest
        ? List.of()
        : context.applied.between(steps.validAt(), latest, context::knownRangesOf);
  }

  /** Like {@link SchemaDependencies#translated}, for the write connection. */
  public NewStep translated(NewStep step) throws SQLException {
    return steps.schema.translated(step, writer().connection(), access.schema().version());
  }

  /** Reruns a step, and finds its key ranges anew. */
  private void renew(int number, ExecutedStep step)
      throws SQLException, Interrupted, TransactionLostException {
    // Another translation has other ranges, so it must come before the capture.
    translate(step);
    if (step.ranges != null && step.ranges.isCall()) {
      try (CallCapture call = capture(step.ranges)) {
        CommandResult result = runAgain(number, step);
        step.renew(call.effectsOf(result));
        return;
      }
    }
    ChangeCapture capture = access.connection().capture();
    boolean captures = step.ranges != null && step.ranges.canCapture();
    try {
      if (captures) {
        capture.begin(step.ranges.ranges().get(0), step.ranges.parameterRows());
      } else if (step.ranges != null && step.ranges.needsLookups()) {
        step.reads = step.ranges.reads(writer());
      }
      CommandResult result = runAgain(number, step);
      if (result instanceof CommandResult.Executed && captures) {
        capture.afterRun();
        step.renew(capture.finish(false));
      }
    } finally {
      capture.abort();
    }
  }

  /** Starts watching the rows of a write at READ COMMITTED. Returns null for any other step. */
  RowWatch watch(StepRanges step) throws SQLException {
    return step != null && locks.rows.watches(step)
        ? new RowWatch(
            step,
            writer(),
            start.foreignKeys(),
            context.readers,
            steps::hasAppendedTo,
            locks::changedByOthers)
        : null;
  }

  /** Begins to record what a program touches. */
  CallCapture capture(StepRanges call) {
    return new CallCapture(call, script, writer(), access.connection().capture());
  }

  /**
   * Reruns some writes and all that they need, unless their effects are already in the open SQLite
   * transaction. Call after {@link #validate}, which opens that SQLite transaction.
   */
  public void replay(BitSet writes) throws SQLException, Interrupted, TransactionLostException {
    StepDependencies dependencies = steps.dependencies();
    keepsAllWrites |= replayCost > 2 * steps.cost() && context.policy.isCostly(replayCost);
    BitSet needed = keepsAllWrites ? dependencies.effectiveSteps() : writes;
    if (!keepsAllWrites && !writes.isEmpty()) {
      needed = dependencies.withTheirNeeds(writes, ran);
      boolean isInOrder = ran.isEmpty() || followsOnRan(needed);
      needed = isInOrder ? needed : dependencies.withTheirNeeds(writes, new BitSet(0));
    }
    if (!runMissing(needed, false)) {
      validate();
      replay(writes);
    }
  }

  /** Whether those of the steps that are not in place can run after the ones that are. */
  private boolean followsOnRan(BitSet some) {
    BitSet gaps = some.get(0, ran.length());
    gaps.andNot(ran);
    return gaps.isEmpty();
  }

  /**
   * Runs those of the steps that are not in place, in their order.
   *
   * @param renews whether to find their key ranges anew, because they may now touch other rows
   * @return false if listed rows no longer fit, so that the transaction has become a script
   */
  private boolean runMissing(BitSet needed, boolean renews)
      throws SQLException, Interrupted, TransactionLostException {
    if (!followsOnRan(needed)) {
      restart();
    }
    BitSet missing = (BitSet) needed.clone();
    missing.andNot(ran);
    if (missing.isEmpty()) {
      return true;
    }
    access.unmark();
    context.counters.count(Event.REPLAY);
    StepDependencies dependencies = steps.dependencies();
    long began = System.nanoTime();
    for (int i = missing.nextSetBit(0); i >= 0; i = missing.nextSetBit(i + 1)) {
      ExecutedStep step = steps.list().get(i);
      if (renews) {
        List<KeyRange> locked = step.changes;
        renew(i, step);
        dependencies.renew(step);
        if (!step.changesOnly(locked)) {
          // It may have picked other rows than it has locked, so the commit breaks their locks.
          locks.rows.noteGap();
        }
      } else if (form.rows() == null || step.isSavepoint()) {
        runAgain(i, step);
      } else if (!storeAgain(step)) {
        return false;
      }
    }
    long cost = steps.costOf(missing);
    replayCost += cost;
    if (context.policy.isCostly(cost)) {
      longWork.replayed(System.nanoTime() - began);
    }
    return true;
  }

  private boolean storeAgain(ExecutedStep step) throws SQLException, Interrupted {
    holdsListedRows = true;
    if (step.listed != null) {
      context.counters.count(Event.REPLAYED_STEP);
      if (!form.rows().replay(step.listed, script)) {
        access.rollback();
        form.becomeScript();
        return false;
      }
    }
    ran.set(step.position);
    return true;
  }

  private CommandResult runAgain(int number, ExecutedStep step)
      throws SQLException, Interrupted, TransactionLostException {
    context.counters.count(Event.REPLAYED_STEP);
    SqliteWriter writer = writer();
    ScriptRunner runner = access.runner();
    if (writer.isStopRequested()) {
      throw new Interrupted();
    }
    translate(step);
    script.setStatementsRun(step.firstStatement);
    script.fuel().fill(Fuel.afterRun(step.fuel));
    // Limit the number of SQLite bytecode operations for this rerun. Other transactions may have
    // changed the data since the first run, so the statements could now take far longer or never
    // finish.
    writer.limitOperations(
        OperationBudget.forReplay(
            Math.max(steps.operations(), steps.processorNanos() / NANOS_PER_OPERATION)));
    try {
      CommandResult result = runner.runStep(step.step.statements(), script);
      // Replicas number the statements by counting them, so the count must be the same too.
      if (runner.digestOf(result).equals(step.step.seen())
          && script.statementsRun() == steps.statementAfter(number)) {
        steps.ranAgain(step, runner.stepOperations());
        step.fuel = Math.max(step.fuel, script.fuel().used());
        ran.set(number);
        return result;
      }
    } catch (TransactionAbortedException e) {
      // The statements rolled back the transaction this time, but not when they first ran. Fall
      // through to report a conflict.
    } catch (Interrupted e) {
      if (!writer.isOverLimit()) {
        throw e;
      }
    } finally {
      writer.limitOperations(Long.MAX_VALUE);
    }
    access.rollback();
    if (steps.validAt() == context.replica.appliedIndex()) {
      missedDependency();
    }
    throw conflictOf(step);
  }

  private void translate(ExecutedStep step) throws SQLException, TransactionLostException {
    if (!steps.translate(step, writer().connection(), access.schema().version())) {
      access.rollback();
      throw conflictOf(step);
    }
  }

  private TransactionLostException conflictOf(ExecutedStep step) {
    return state.lose(locks.conflict().because(steps.conflictOf(step)));
  }

  /** Ends the transaction, because the request in progress was planned for another schema. */
  public TransactionLostException conflictOfRequest(List<KeyRange> reads) {
    return state.lose(locks.conflict().because(steps.conflictOfRequest(reads)));
  }

  /** Records that a step's result has changed although none of its key ranges did. */
  public void missedDependency() {
    context.counters.count(Event.MISSED_DEPENDENCY);
    context.policy.missedDependency(locks.profile());
  }
}
