package dev.lockstep.server.transaction;

import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.ExecutedEntry;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Mark;
import dev.lockstep.server.command.RowListing;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.Fuel;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowStorer;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.AppliedChanges;
import dev.lockstep.server.transaction.rows.ListedRows;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.LeaderSteps;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.LongReason;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.server.transaction.workspace.LongWork;
import dev.lockstep.server.transaction.workspace.WriterSession;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Validates a read-write transaction and proposes its commit to the log. Confined to the thread
 * that runs the transaction.
 */
public final class Committer {
  /**
   * An upper bound for the encoded size of a commit's log entry, excluding the transaction's
   * statements.
   */
  private static final int BESIDE_STEPS_BYTES = 1 << 10;

  /**
   * Decides how the leader applies a commit's log entry. If the transaction took at least this many
   * SQLite bytecode operations, the leader keeps its SQLite transaction open and simply commits it.
   * A smaller transaction is cheaper to roll back and rerun.
   */
  private static final int IN_PLACE_OPERATIONS_MIN = 5_000;

  /**
   * The maximum number of attempts to validate a transaction before its commit. Validation is
   * repeated if the {@link LogHold} that blocks other writes expires meanwhile.
   */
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

  /**
   * Whether no other write may enter the log between this transaction's validation and its commit.
   * If so, the same {@link LogHold} must block other writes for that whole time.
   */
  private boolean needsHold;

  /**
   * The barrier that kept other writes out of the log while the transaction was validated, or null.
   */
  private LogHold validatedUnder;

  /**
   * Whether the commit must be applied to exactly the data on which the leader tested it. True if
   * the transaction has a recursive statement, which might never finish on different data.
   */
  private boolean needsExactState;

  /**
   * Whether the leader ran one of the transaction's statements with a reduced size limit for
   * strings and blobs. Replicas use the normal limit and might get another result. The leader must
   * therefore rerun the statements like a replica, instead of committing its first run.
   */
  private boolean limitedValues;

  /** The result of the entry, which the session keeps for a retry. */
  private CommandResult answer = CommandResult.Done.INSTANCE;

  /** The named locks that the committing session must still have. */
  HeldLocks namedLocks = HeldLocks.NONE;

  /** The part of the latest entry that only listed rows have; otherwise null. */
  private RowListing listing;

  /** The encoded log entry of the commit, or null if it has not been proposed. */
  private volatile byte[] proposed;

  /**
   * The key ranges that the transaction read and wrote, recorded when its commit starts. Null
   * before that. They are never recorded for a long transaction.
   */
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

  /**
   * Makes the commit answer an autocommit request. Its client does not expect 40001, so conflicts
   * must show before the proposal, while the leader can still begin anew.
   */
  void answerWith(CommandResult.Executed result) {
    answer = result;
    needsExactState = true;
  }

  /** Returns the digest of the triggers and views with which the statements last ran. */
  public int triggerDigest() {
    return steps.schema.triggerDigest();
  }

  /** Returns the fuel for the entry, or 0 if no program has run. */
  public long fuel() {
    return Fuel.afterRun(steps.fuel());
  }

  LeaderSteps leaderSteps() {
    return leaderSteps;
  }

  /**
   * Returns the key ranges that this transaction read and wrote, provided that {@code entry} is the
   * log entry of its commit. Otherwise returns null. Thread-safe.
   */
  AppliedChanges.Captured capturedOf(byte[] entry) {
    byte[] own = proposed;
    return own != null && Mark.haveSameCommand(entry, own) ? captured : null;
  }

  /**
   * Drops the commit's log entry to free memory, because the connection may keep a reference to the
   * finished transaction for a long time.
   */
  void forget() {
    proposed = null;
    captured = null;
  }

  void commit(SessionId by, long sequence, Proposer proposer)
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    locks.rows.beginCommit();
    locks.lockCommit(steps.changes());
    ListedRows rows;
    do {
      rows = prepare();
      locks.rows.bypassOthers(steps);
    } while (rows != null && !locks.rows.seal());

    TransactionCommand command =
        new TransactionCommand(
            context.database,
            by,
            sequence,
            start.clock(),
            start.seed(),
            /* seenIndex= */ 0,
            rows == null ? fuel() : 0,
            start.foreignKeys(),
            rows == null ? leaderSteps.scriptOf(steps) : rows.stepsOfEntry(),
            steps.schema.triggerDigest(),
            answer,
            namedLocks,
            rows == null ? null : rows.listingOfEntry(context.replica.sessions().valuesOf(by)));
    if (!session.isLong()) {
      List<KeyRange> reads = rows == null ? steps.reads() : List.of();
      captured = new AppliedChanges.Captured(reads, steps.changes(), steps.validAt());
    }
    listing = command.listing();
    boolean worthKeeping = session.isLong() || steps.operations() >= IN_PLACE_OPERATIONS_MIN;
    boolean keeps =
        worthKeeping
            && !steps.definesSchema()
            && leaderSteps.isEmpty()
            && (rows == null || rows.equalFirstRuns());
    propose(encode(command), keeps ? answer : null, proposer);
  }

  /** Call when replicas have returned the entry. Unless DDL explains that, a lock was missed. */
  void returned() {
    if (!steps.schema.isOutdated()) {
      session.form.becomeScript();
    }
  }

  /** Validates the steps as far as the leader must. Returns their rows, or null for the script. */
  private ListedRows prepare()
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    if (session.form.listsRows() && steps.schema.isOutdated()) {
      session.run(
          List.of(),
          () -> {
            session.validate();
            return null;
          });
    }
    ListedRows rows = session.form.listsRows() ? session.form.rows() : null;
    needsHold =
        rows == null && (!leaderSteps.isEmpty() || (needsExactState && context.holds != null));
    if (rows != null) {
      return rows;
    }
    if (context.policy.isCostly(steps.cost())
        || steps.processorNanos() > BlockingBudget.SHORT_NANOS) {
      session.becomeLong(LongReason.COSTLY);
    }
    session.postponement.forbid();
    if (needsHold) {
      validateUnderHold();
    } else {
      validateIfNeeded();
    }
    return null;
  }

  private void validateIfNeeded()
      throws TransactionLostException, LockWaitException, Interrupted, SQLException {
    // Replicas cannot cancel a commit once it is in the log. If the statements are slow, or newer
    // data or a new schema may have made them slow, run them here first, where they can be
    // interrupted.
    if (session.isLong()
        || steps.schema.isOutdated()
        || steps.schema.mayHaveOtherPlans()
        || isAffected()) {
      validate();
    }
  }

  private boolean isAffected() throws SQLException {
    List<KeyRange> changes = context.changesAfter(steps.validAt(), steps.processorNanos());
    return !steps.dependencies().readersOf(changes).isEmpty();
  }

  /**
   * Blocks other writes, and then validates the transaction by replaying all its statements. Since
   * nothing else can be written, the replay sees exactly the data to which the commit will be
   * applied.
   */
  private void validateUnderHold() throws TransactionLostException, LockWaitException, Interrupted {
    session.becomeLong(LongReason.EXACT_STATE);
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
          if (steps.schema.mayHaveOtherPlans()) {
            BitSet all = new BitSet(steps.count());
            all.set(0, steps.count());
            session.replay(all);
          }
          return null;
        });
  }

  /**
   * Prepares the leader's trial run of an autocommit write. A write with a recursive query may
   * finish in the trial but loop forever on different data. This method therefore remembers the
   * {@link LogHold} that now blocks other writes, and such a write is proposed only if that hold is
   * still in force.
   */
  void beginTrial() {
    needsHold = needsExactState && context.holds != null;
    validatedUnder = longWork.hold();
  }

  /**
   * Acquires a {@link LogHold}, which keeps other writes out of the log until this transaction is
   * proposed. Waits while another transaction has a hold.
   */
  void holdLog(List<StatementCommand> next)
      throws Interrupted, LockWaitException, TransactionLostException {
    locks.lockWriter(true);
    longWork.begin(next);
    longWork.workUntilProposal();
    while (context.holds != null && !session.holdLog(next)) {
      if (longWork.budget().isUsedUp()) {
        throw state.lose(longWork.budget().exceeded());
      } else if (state.isCancelledOrEnded()) {
        throw new Interrupted();
      }
      Blocking.run(() -> LockSupport.parkNanos(HOLD_RETRY_NANOS));
    }
  }

  private byte[] encode(TransactionCommand command) throws TransactionLostException {
    try {
      return command.encode(steps.bytes() + BESIDE_STEPS_BYTES);
    } catch (ProtocolException e) {
      // The size of the steps is only an estimate once DDL has changed their shared texts.
      throw state.lose(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "the transaction is too large: " + e.getMessage());
    } catch (OutOfMemoryError e) {
      // End the transaction, which would otherwise wait for a commit that never happens.
      throw state.lose(
          SqlState.OUT_OF_MEMORY, "this node is short of memory: the transaction is rolled back");
    }
  }

  /**
   * Proposes the log entry that makes the replicas run the transaction's statements.
   *
   * @param result the entry's result if the leader should commit its open SQLite transaction
   *     instead of running the statements again; otherwise null
   */
  public void propose(byte[] entry, CommandResult result, Proposer proposer)
      throws TransactionLostException {
    boolean given = false;
    proposed = entry;
    try {
      state.beginCommit();
      session.progress.beginCommit();
      if (result != null && !limitedValues && start.foreignKeys() && session.holdsCommit()) {
        keepInPlace(entry, result);
      }
      BooleanSupplier proposal = () -> proposer.propose(entry);
      given =
          needsHold ? longWork.proposeUnder(validatedUnder, proposal) : longWork.propose(proposal);
      locks.releaseReads();
    } finally {
      longWork.release();
      if (!given) {
        state.end(null);
      }
    }
  }

  private void keepInPlace(byte[] entry, CommandResult result) {
    WriterAccess access = context.writer;
    access.lock().lock();
    try {
      // Keep the SQLite transaction open, so that applying the log entry only has to commit it.
      // That requires that it contains all of this transaction's requests, and no schema change
      // from outside them.
      if (session.holdsCommit()
          && (steps.definesSchema() || !access.connection().isBeingDefined())) {
        ScriptContext script = session.script();
        SessionValues after =
            listing == null ? script.values() : RowStorer.valuesAfter(listing, script.newRows());
        access.keep(new ExecutedEntry(entry, result, script.valuesBefore(), after));
      }
    } finally {
      access.lock().unlock();
    }
  }

  /**
   * Updates the contention statistics after the commit was rejected with a serialization failure.
   * If none of the transaction's recorded reads was overwritten, the conflict must involve a read
   * that was not recorded. That case is reported as a missed dependency. Thread-safe.
   */
  void refused() {
    locks.noteConflict();
    AppliedChanges.Captured known = captured;
    if (known != null && context.applied.wasUndisturbed(known, context::knownRangesOf)) {
      session.missedDependency();
    }
  }
}
