package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.ExecutedEntry;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.OperationBudget;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.program.StatementCost.Loops;
import dev.lockstep.sql.rows.KeyRange;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Validates and proposes the commit of a writing transaction. Confined to the working thread. */
final class Committer {
  /** An upper bound for the size of a command without its steps. */
  private static final int BESIDE_STEPS_BYTES = 1 << 10;

  /** Below this many operations, running again is cheaper than a separate in-place commit. */
  private static final int IN_PLACE_OPERATIONS_MIN = 5_000;

  /** The maximum number of validations when the log hold keeps expiring. */
  private static final int VALIDATIONS_MAX = 3;

  private static final long HOLD_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final TransactionContext context;
  private final TransactionStart start;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final LongWork longWork;
  private final WriterSession session;

  private final LeaderSteps leaderSteps = new LeaderSteps();

  /** Whether the commit is proposed only under the hold under which its steps were validated. */
  private boolean needsHold;

  /** The log hold under which the steps were validated, or null. */
  private LogHold validatedUnder;

  /** Whether the commit must run on exactly the state on which the leader has tried it. */
  private boolean needsExactState;

  /** Whether a step has run with a lower limit on values than replicas have. */
  private boolean limitedValues;

  /** The entry of its commit, from when that is proposed; else null. */
  private volatile byte[] proposed;

  /** The read and write sets of the commit. Null before the commit, and for a long transaction. */
  private volatile AppliedChanges.Captured captured;

  Committer(
      TransactionContext context,
      TransactionStart start,
      TransactionState state,
      ExecutedSteps steps,
      TransactionLocks locks,
      LongWork longWork,
      WriterSession session) {
    this.context = context;
    this.start = start;
    this.state = state;
    this.steps = steps;
    this.locks = locks;
    this.longWork = longWork;
    this.session = session;
  }

  void note(StepCost cost) {
    needsExactState |= cost.loops() == Loops.RECURSIVE;
    limitedValues |= cost.valueLimit().isLower();
  }

  LeaderSteps leaderSteps() {
    return leaderSteps;
  }

  /**
   * Returns the read and write sets if this entry is the transaction's commit, else null.
   * Thread-safe.
   */
  AppliedChanges.Captured capturedOf(byte[] entry) {
    return Arrays.equals(entry, proposed) ? captured : null;
  }

  /** Frees the entry, because the connection may reference the finished transaction for long. */
  void forget() {
    proposed = null;
    captured = null;
  }

  void commit(SessionId by, long sequence, Proposer proposer)
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    locks.lockCommit(steps.changes());
    session.becomeLongIfCostly();
    needsHold = !leaderSteps.isEmpty() || (needsExactState && context.holds != null);
    if (needsHold) {
      validateUnderHold();
    } else {
      validateIfNeeded();
    }
    List<Step> script = leaderSteps.scriptOf(steps);
    boolean hasBudget = context.replica.format() == OperationBudget.FORMAT;
    TransactionCommand command =
        new TransactionCommand(
            context.database,
            by,
            sequence,
            start.clockMillis(),
            start.seed(),
            /* seenIndex= */ 0,
            hasBudget ? OperationBudget.afterSteps(steps.operations()) : 0,
            start.foreignKeys(),
            script,
            session.triggerDigest());
    if (!session.isLong()) {
      List<KeyRange> reads =
          steps.list().stream().flatMap(step -> steps.dependenciesOf(step).stream()).toList();
      captured = new AppliedChanges.Captured(reads, steps.changes(), steps.validAt());
    }

    boolean worthKeeping = session.isLong() || steps.operations() >= IN_PLACE_OPERATIONS_MIN;
    propose(
        encode(command),
        worthKeeping && !steps.definesSchema() && leaderSteps.isEmpty()
            ? CommandResult.Done.INSTANCE
            : null,
        proposer);
  }

  private void validateIfNeeded()
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    // A commit cannot be cancelled once it is in the log. Steps that are slow, or may have become
    // slow, therefore first run where they can be interrupted.
    if (session.isLong()
        || session.hasOldSchema()
        || steps.areHitBy(context.changesAfter(steps.validAt()))) {
      validate();
    }
  }

  /** Runs all steps on the state that the entry will have, whatever their ranges say. */
  private void validateUnderHold() throws TransactionLostException, LockWaitException, Interrupted {
    session.becomeLong();
    for (int i = 0; i < VALIDATIONS_MAX && !longWork.isInForce(validatedUnder); i++) {
      holdLog(List.of());
      LogHold hold = longWork.hold();
      validate();
      validatedUnder = hold;
    }
  }

  private void validate() throws TransactionLostException, LockWaitException, Interrupted {
    session.run(
        List.of(),
        () -> {
          session.validate();
          return null;
        });
  }

  /** A trial is about to run under the present hold. A recursive one is proposed only under it. */
  void beginTrial() {
    needsHold = needsExactState && context.holds != null;
    validatedUnder = longWork.hold();
  }

  /** Waits until no other long work holds the log, and holds it until the proposal. */
  void holdLog(List<StatementCommand> next)
      throws Interrupted, LockWaitException, TransactionLostException {
    locks.lockWriter(true);
    longWork.begin(next);
    longWork.workUntilProposal();
    while (context.holds != null && !session.holdLog(next)) {
      if (longWork.budget().isUsedUp()) {
        throw state.lose(longWork.budget().exceeded());
      } else if (state.isUnwanted()) {
        throw new Interrupted();
      }
      Blocking.run(() -> LockSupport.parkNanos(HOLD_RETRY_NANOS));
    }
  }

  private byte[] encode(TransactionCommand command) throws TransactionLostException {
    try {
      return command.encode(steps.bytes() + BESIDE_STEPS_BYTES);
    } catch (OutOfMemoryError e) {
      // End the transaction, which would otherwise wait for a commit that never happens.
      throw state.lose(
          new TransactionLostException(
              SqlState.OUT_OF_MEMORY.code(),
              "this node is short of memory: the transaction is rolled back"));
    }
  }

  /**
   * Proposes the entry that repeats the transaction's steps.
   *
   * @param result the entry's result, if the steps are to be committed in place; else null
   */
  void propose(byte[] entry, CommandResult result, Proposer proposer)
      throws TransactionLostException {
    boolean given = false;
    proposed = entry;
    try {
      state.beginCommit();
      if (result != null && !limitedValues && start.foreignKeys() && session.holdsAllSteps()) {
        keepInPlace(entry, result);
      }
      BooleanSupplier proposal = () -> proposer.propose(entry);
      given = needsHold ? proposeUnderHold(proposal) : longWork.propose(proposal);
      locks.releaseReads();
    } finally {
      longWork.release();
      if (!given) {
        state.end(null);
      }
    }
  }

  /** Proposes only if nothing can have entered the log since the validation. */
  private boolean proposeUnderHold(BooleanSupplier proposal) throws TransactionLostException {
    return longWork
        .proposeUnder(validatedUnder, proposal)
        .orElseThrow(
            () ->
                new TransactionLostException(
                    SqlState.SERIALIZATION_FAILURE.code(),
                    "could not serialize access: other writes may have come between the check of"
                        + " the steps and the commit"));
  }

  private void keepInPlace(byte[] entry, CommandResult result) {
    WriterAccess access = context.writer;
    access.lock().lock();
    try {
      // DDL that was not recorded as a step may still have affected the connection.
      if (session.holdsAllSteps()
          && (steps.definesSchema() || !access.connection().isBeingDefined())) {
        ScriptContext script = session.script();
        access.keep(new ExecutedEntry(entry, result, script.valuesBefore(), script.values()));
      }
    } finally {
      access.lock().unlock();
    }
  }

  /**
   * Certification has refused the commit. If no entry before it has changed what its steps read,
   * the ranges have missed a dependency. For any thread.
   */
  void refused() {
    locks.learnIfDeadlockVictim();
    AppliedChanges.Captured known = captured;
    if (known != null && context.applied.wasUndisturbed(known, context::knownRangesOf)) {
      session.missedDependency();
    }
  }
}
