package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.OperationBudget;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.SqlErrors;
import dev.lockstep.sql.SqlFailure;
import dev.lockstep.sql.SqliteWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs a transaction's work on the writer, on top of its steps so far, and again when the applying
 * thread has come between. For the thread that works on the transaction.
 */
final class WriterRun implements WriterLock.Interruptible {
  /** Steps that take less are run again rather than keep others waiting. */
  private static final long LONG_NANOS =
      TimeUnit.MILLISECONDS.toNanos(StepPatience.PATIENCE_MILLIS);

  private final TransactionRegistry registry;
  private final WriterAccess access;
  private final ProvisionalTransaction transaction;
  private final StepPatience patience;
  private final HeldLog log;

  /** What the present request runs, for those who wait for it. */
  private String sql = "";

  /** Its statements, until they have run. */
  private List<StatementCommand> expected = List.of();

  private volatile boolean mayHang;

  /** Time that the steps take if they must be run again. */
  private long stepsNanos;

  /** The surroundings of the steps, as they have left them; null if they are not in place. */
  private Script script;

  /** How many steps the writer has run for {@link #script}. Steps on a snapshot do not count. */
  private int stepsRun;

  /** Whether the steps last ran on the committed state, with no proposed transaction under them. */
  private boolean onCommittedState;

  /** Of the committed schema on which the steps last ran. */
  private int triggerDigest;

  /** Its latest, or null. */
  private volatile Reservation reservation;

  private final StepTrail trail;

  /** Whether the last work ran without all that comes before it in the log. */
  private boolean partial;

  WriterRun(TransactionRegistry registry, ProvisionalTransaction transaction, StepTrail trail) {
    this.trail = trail;
    this.registry = registry;
    this.access = registry.access();
    this.transaction = transaction;
    this.patience = new StepPatience(registry.options().stepMillisMax());
    this.log = new HeldLog(registry, transaction, patience);
  }

  /** What the steps took when they last ran one after the other. */
  private long operations;

  /** What the commit must say for that; known while the writer's lock is held. */
  private long operationsMax;

  /** Work on the writer. */
  interface Work<T> {
    /**
     * @param script the surroundings for another step
     */
    T run(ScriptRunner runner, Script script) throws SQLException, Dissolved, Interrupted;
  }

  /** The work was interrupted, and shall not be begun again here. */
  static final class GivenUp extends Exception {
    private static final long serialVersionUID = 1L;

    GivenUp() {
      super("given up", null, false, false);
    }
  }

  /** What the client wants of the work. */
  interface Wish {
    /** Whether it shall end, and not be begun again. */
    boolean cancelled();

    /** Whether work that was interrupted by others shall be begun again here. */
    boolean again();
  }

  /** Statements of the transaction may hang, see {@link WriterLock.Interruptible#mayHang}. */
  void noteMayHang() {
    mayHang = true;
  }

  @Override
  public boolean mayHang() {
    return mayHang;
  }

  /** The next request runs these statements. */
  void expect(List<StatementCommand> statements) {
    sql = statements.get(0).call().sql();
    expected = statements;
    if (Script.containsDefinition(statements)) {
      allow(StepPatience.LONGEST_MILLIS);
    }
  }

  /** Others may have to wait so long for the transaction. */
  void allow(long millis) {
    patience.allow(millis);
  }

  /**
   * Runs the work.
   *
   * @throws GivenUp if it was interrupted, and is not to be run again; nothing of it is left
   * @throws TransactionLostException if the transaction is over
   */
  <T> T run(Work<T> work, Wish wish) throws TransactionLostException, GivenUp {
    log.works();
    try {
      log.expect(expected, () -> !wish.cancelled());
      return runAgain(work, wish);
    } finally {
      expected = List.of();
      log.rests(stepsNanos);
    }
  }

  private <T> T runAgain(Work<T> work, Wish wish) throws TransactionLostException, GivenUp {
    boolean held = false;
    while (true) {
      boolean hold;
      access.lock().lockForSteps(reservation);
      try {
        checkOpen();
        hold = !held && patience.isHeldUp() && stepsNanos > LONG_NANOS && !isInPlace();
        if (!hold) {
          return attempt(work, wish);
        }
      } catch (Interrupted e) {
        registry.check(transaction);
        if (wish.cancelled() || !wish.again()) {
          throw new GivenUp();
        }
        interrupted();
        hold = patience.isHeldUp();
      } finally {
        if (registry.isOver(transaction)) {
          // It ended while nobody else could roll it back.
          access.abandonHeld(transaction);
        }
        access.lock().unlock();
      }
      if (hold) {
        Blocking.run(() -> log.hold(sql, expected, () -> !wish.cancelled()));
        held = true;
      }
    }
  }

  private boolean isInPlace() throws TransactionLostException {
    try {
      return hasRunAllSteps() && access.speculation().isOn(transaction);
    } catch (SQLException e) {
      throw failed(ReplicaFault.of(e));
    }
  }

  private boolean hasRunAllSteps() {
    return stepsRun == transaction.stepCount();
  }

  /** If it ends in an exception, nothing is left in the SQLite transaction. */
  private <T> T attempt(Work<T> work, Wish wish) throws TransactionLostException, Interrupted {
    try {
      try {
        return started(work, wish);
      } catch (Interrupted e) {
        undo();
        throw e;
      } catch (Dissolved e) {
        undo();
        throw transaction.lose(
            new TransactionLostException(
                "40002",
                e.result().message() + "; this statement has rolled back the transaction"));
      }
    } catch (SQLException e) {
      throw failed(ReplicaFault.of(e));
    } catch (ReplicaFault e) {
      throw failed(e);
    } catch (OutOfMemoryError e) {
      throw failed(new ReplicaFault("this node is short of memory", e));
    } catch (RuntimeException e) {
      access.rollbackAfter(e);
      throw e;
    }
  }

  /** To be called with the writer's lock held. */
  void checkOpen() throws TransactionLostException {
    registry.check(transaction);
    if (access.connection() == null) {
      throw transaction.lose(new TransactionLostException("57P01", "this node stops"));
    }
  }

  private <T> T started(Work<T> work, Wish wish)
      throws SQLException, Dissolved, Interrupted, TransactionLostException {
    long start = System.nanoTime();
    access.start(this);
    try {
      if (wish.cancelled()) {
        // That came before there was anything to interrupt.
        throw new Interrupted();
      }
      long replayNanos = replay() ? System.nanoTime() - start : 0;
      triggerDigest = access.schema().triggerDigest();
      T result = work.run(access.runner(), script);
      // A client that pauses for longer would not use it.
      if (!transaction.isShort() && replayNanos > log.pauseNanos()) {
        reservation = new Reservation(Math.min(replayNanos, Reservation.NANOS_MAX));
        registry.counters().reserved();
        access.lock().reserve(reservation);
      }
      return result;
    } catch (SQLException e) {
      if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw new Interrupted();
      }
      throw e;
    } finally {
      access.finish();
      stepsNanos += System.nanoTime() - start;
    }
  }

  /**
   * Puts the steps so far on everything that is proposed, if they are not there any more.
   *
   * @return whether any had to run again
   */
  private boolean replay() throws SQLException, Interrupted, TransactionLostException {
    Speculation speculation = access.speculation();
    boolean inPlace = speculation.isOn(transaction) && hasRunAllSteps();
    Object era = speculation.era();
    boolean ran = !inPlace && putInPlace(speculation);
    trail.verified(era, transaction.claims);
    return ran;
  }

  private boolean putInPlace(Speculation speculation)
      throws SQLException, Interrupted, TransactionLostException {
    stepsNanos = 0;
    List<Step> steps = transaction.steps();
    Claims claims = transaction.claims;
    partial = claims.besideOthers && isKnownByTrail();
    if (partial && (steps.isEmpty() || trail.isVerified(speculation.era(), claims))) {
      if (!speculation.enterBeside(trail, claims.wanted, true, showsRows())) {
        undo();
        throw transaction.conflict();
      }
      script = speculation.scriptOf(transaction.start());
      trail.passOver(script);
      stepsTook(operations);
      stepsRun = 0;
      onCommittedState = false;
      return false;
    }
    if (partial) {
      speculation.enterBeside(trail, claims.heldAndWanted(), false, true);
      script = speculation.scriptOf(transaction.start());
      trail.marks().forEach(speculation.overlay()::add);
    } else {
      script = speculation.enter(transaction, transaction.start());
    }
    stepsTook(steps.isEmpty() ? 0 : runAll(steps));
    stepsRun = steps.size();
    onCommittedState = !partial && speculation.isOnCommittedState();
    return !steps.isEmpty();
  }

  private boolean isKnownByTrail() {
    return transaction.isKnownByRows() && trail.covers(transaction.steps());
  }

  private boolean showsRows() {
    boolean changes =
        expected.size() == 1 && expected.get(0).kind() == StatementCommand.Kind.CHANGE;
    return transaction.claims.wantsToRead() || !(changes || transaction.claims.looksUp);
  }

  /** Returns the operations that they took. */
  private long runAll(List<Step> steps) throws SQLException, Interrupted, TransactionLostException {
    registry.counters().replayed();
    SqliteWriter sqlite = access.connection().writer();
    // On what others have written since, the steps may take far longer, or never end.
    sqlite.limitOperations(
        transaction.hasChanged() ? OperationBudget.forReplay(operations) : Long.MAX_VALUE);
    try {
      if (access.runner().firstDifference(steps, script) < 0) {
        return sqlite.operations();
      }
    } catch (Dissolved e) {
      undo();
    } catch (Interrupted e) {
      if (!sqlite.isOverLimit()) {
        throw e;
      }
      sqlite.limitOperations(Long.MAX_VALUE);
      undo();
    } finally {
      sqlite.limitOperations(Long.MAX_VALUE);
    }
    throw transaction.conflict();
  }

  private void undo() throws SQLException {
    script = null;
    access.rollback();
  }

  private void interrupted() throws TransactionLostException {
    registry.counters().interrupted();
    patience.interrupted();
    if (patience.isHeldUp() && access.hasNamedLock(transaction.start().session())) {
      // As a migration has, whose statements its author does not run one by one.
      allow(StepPatience.LONGEST_MILLIS);
    }
    if (patience.isHeldUp() && patience.isUsedUp()) {
      throw transaction.lose(patience.exceeded());
    }
  }

  /** There is another step, which ran on the others and took so many operations. */
  void stepTook(Step step, long stepOperations) {
    stepsRun++;
    stepsTook(operations + stepOperations);
    if (partial) {
      access.speculation().overlay().add(trail.add(step, transaction.claims.wanted, script));
    } else if (!transaction.footprint().isEverything()) {
      trail.add(step, transaction.claims.wanted, script);
    }
  }

  /** Null unless others can run single steps of it that they need. With the writer's lock held. */
  StepTrail trailIfSound() {
    boolean sound =
        isKnownByTrail() && trail.isVerified(access.speculation().era(), transaction.claims);
    return sound ? trail : null;
  }

  /** Whether the present work runs without all that comes before it in the log. */
  boolean isPartial() {
    return partial;
  }

  private void stepsTook(long newOperations) {
    operations = newOperations;
    operationsMax =
        access.connection().hasAgreedOn(OperationBudget.FORMAT)
            ? OperationBudget.afterSteps(operations)
            : 0;
  }

  /** See {@link TransactionCommand#operationsMax}. */
  long operationsMax() {
    return operationsMax;
  }

  /**
   * The script's surroundings if the writer has run all its steps, else null. With the writer's
   * lock held.
   */
  Script scriptInPlace() {
    return hasRunAllSteps() && !transaction.hasLimitedValues() ? script : null;
  }

  /** With the writer's lock held. */
  TransactionLostException failed(ReplicaFault fault) {
    return transaction.lose(registry.writerFailed(fault));
  }

  /**
   * Hands the commit to the log: before what others write, if that is kept back, unless the steps
   * stand on some of it.
   */
  boolean propose(BooleanSupplier proposal) {
    return onCommittedState ? log.pass(proposal) : proposal.getAsBoolean();
  }

  int triggerDigest() {
    return triggerDigest;
  }

  /** Keeps back what others write, until the commit is proposed. Blocks. */
  void holdLog() {
    log.works();
    Blocking.run(() -> log.hold(sql, List.of(), () -> true));
  }

  /** Whether what others write is kept back for the transaction. For any thread; never blocks. */
  boolean hasLog() {
    return log.isHeld();
  }

  /** Others need not wait for the transaction any more. For any thread. */
  void letGo() {
    Reservation present = reservation;
    if (present != null) {
      present.end();
    }
    log.letGo();
  }

  @Override
  public boolean isOver(long allNanos, long nanos) {
    return patience.isOver(allNanos, nanos);
  }

  @Override
  public void interrupt() {
    access.interruptRunning();
  }
}
