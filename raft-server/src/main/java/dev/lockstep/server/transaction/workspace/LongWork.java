package dev.lockstep.server.transaction.workspace;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.WriterLease;
import dev.lockstep.server.apply.WriterLock;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.TransactionCounters;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets slow work finish although other writes compete for the single write connection. Each such
 * write rolls back the transaction's uncommitted work, which must then be replayed. Protection
 * escalates in three stages:
 *
 * <ol>
 *   <li>Waiting threads may interrupt the transaction three times, and it is retried each time.
 *   <li>After a replay, the transaction reserves the write connection between its requests, for as
 *       long as the replay took.
 *   <li>The transaction keeps other writes out of the log until it commits, its client pauses, or
 *       it {@linkplain #endPriority lets them through}.
 * </ol>
 *
 * A <em>migration</em> begins at the last stage, and may pause for longer. A {@link BlockingBudget}
 * limits how long other writes wait. Thread-safe; the monitor is held only briefly.
 */
public final class LongWork implements WriterLock.Interruptible {
  /**
   * Limits how long an idle transaction keeps blocking other writes. The limit is this factor times
   * the client's previous pause between two requests.
   */
  private static final int PAUSE_MARGIN = 4;

  /** The longest pause of a migration's client for which other writes wait. */
  private static final long MIGRATION_PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  /** How long any idle migration keeps a hold that nobody waits for. A new one costs a replay. */
  private static final long UNCONTENDED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TransactionContext context;
  private final SessionId session;
  private final TransactionState state;
  private final TransactionLocks locks;
  private final BlockingBudget budget;

  /**
   * The barrier with which this transaction keeps other writes out of the log, or null if it has
   * none.
   */
  private volatile LogHold hold;

  /**
   * The most recent hold with which this transaction kept other writes out of the Raft log. Unlike
   * {@code hold}, this field is not cleared on release, because a released hold finishes closing
   * asynchronously. Used only by the thread that runs the transaction.
   */
  private LogHold lastHold;

  /** Whether the current attempt at a step has asked for a hold, with or without success. */
  private volatile boolean hasAskedForHold;

  private volatile WriterLease reservation;
  private volatile boolean mayHang;

  private boolean isAutocommit;

  /** Whether the transaction has DDL, or is long and its session has a named lock. */
  private volatile boolean isMigration;

  /** The processor time that a transaction with priority is expected to take, otherwise 0. */
  private volatile long expectedNanos;

  // When the time spent blocking other writes was last deducted from the budget. This field and the
  // following ones are guarded by {@code this}.
  private long polledNanos;
  private boolean working;
  private boolean worksUntilProposal;
  private boolean rested;
  private long idleSinceNanos;
  private long idleNanosMax;
  private long pauseNanos;

  public LongWork(
      TransactionContext context,
      SessionId session,
      TransactionState state,
      TransactionLocks locks,
      long budgetMillis) {
    this.context = context;
    this.session = session;
    this.state = state;
    this.locks = locks;
    this.budget = new BlockingBudget(budgetMillis);
  }

  public BlockingBudget budget() {
    return budget;
  }

  /** Lets the transaction hold the log at once; {@code nanos} is its expected processor time. */
  void prioritize(long nanos) {
    expectedNanos = nanos;
    budget.skipInterruptions();
  }

  /**
   * Whether a transaction whose replay takes this long should take a hold now.
   *
   * @param isIntact whether its work is still on the writer. A hold's first entry undoes that work
   */
  boolean deservesHold(long replayNanos, boolean isIntact) {
    if (isMigration) {
      return !isIntact || replayNanos <= BlockingBudget.SHORT_NANOS;
    }
    return !isIntact
        && budget.isStarved()
        && Math.max(replayNanos, expectedNanos) > BlockingBudget.SHORT_NANOS;
  }

  /** Records that the transaction is long. Migration tools run under a named lock. */
  void noteLong() {
    if (hasNamedLock()) {
      becomeMigration();
    }
  }

  private boolean hasNamedLock() {
    return !isAutocommit && context.replica.sessions().lockHolders().contains(session);
  }

  /** Lets the waiting writes through. Slow work must then earn its priority anew. */
  void endPriority() {
    release();
    budget.renew();
  }

  private void becomeMigration() {
    isMigration = true;
    // A migration cannot be split into shorter transactions.
    budget.allow(BlockingBudget.LONGEST_MILLIS);
  }

  /** An autocommit write advances sequences itself, and would skip all numbers set aside. */
  public void noteAutocommit() {
    isAutocommit = true;
  }

  public void noteMayHang() {
    mayHang = true;
  }

  @Override
  public boolean mayHang() {
    return mayHang;
  }

  /**
   * A step that has begun without a hold is interrupted so that it takes one, even if the
   * transaction has been interrupted often. It would otherwise keep an entry of the log from being
   * applied, and all reads wait for that.
   */
  @Override
  public boolean isOver(long allNanos, long nanos) {
    return budget.isOver(allNanos, nanos)
        || (hold == null
            && !hasAskedForHold
            && budget.isStarved()
            && allNanos >= BlockingBudget.SHORT_NANOS);
  }

  @Override
  public void interrupt() {
    context.writer.interruptRunning();
  }

  /**
   * Records that the given statements are about to run on the write connection. May block if the
   * transaction is keeping other writes out of the Raft log (see {@link LogHold}).
   */
  public void begin(List<StatementCommand> statements) {
    synchronized (this) {
      long now = context.nanoTime.getAsLong();
      working = true;
      hasAskedForHold = false;
      pauseNanos = rested ? now - idleSinceNanos : 0;
      polledNanos = hold == null ? now : polledNanos;
    }
    if (ScriptContext.containsDefinition(statements)) {
      becomeMigration();
    }
    expect(statements);
  }

  /**
   * Waits until the numbers that a hold has set aside are returned, if the statements could notice
   * that they are missing. Call also before a query on a snapshot.
   */
  public void expect(List<StatementCommand> statements) {
    if (lastHold != null) {
      lastHold.expect(statements, () -> !state.isCancelledOrEnded());
    }
  }

  /**
   * Records the end of a request, and decides how long the transaction may keep blocking other
   * writes while it waits for the next one.
   *
   * @param replayNanos how long it would take to rerun the transaction if another write rolled it
   *     back. Other writes are blocked for at most this long. Unless this is a migration, they are
   *     not blocked at all if the client's last pause was longer
   */
  synchronized void end(long replayNanos) {
    working = worksUntilProposal;
    rested = true;
    idleSinceNanos = context.nanoTime.getAsLong();
    long workNanos = Math.max(replayNanos, expectedNanos);
    if (isMigration) {
      idleNanosMax = Math.min(workNanos, MIGRATION_PAUSE_NANOS_MAX);
      return;
    }
    long shortPause = TimeUnit.MILLISECONDS.toNanos(context.options.lendAfterMillis());
    idleNanosMax =
        pauseNanos < workNanos
            ? Math.min(workNanos, Math.max(shortPause, PAUSE_MARGIN * pauseNanos))
            : 0;
  }

  /**
   * Makes the transaction count as busy until its commit is proposed to the Raft log. A transaction
   * that appears idle loses its {@link LogHold}, which keeps other writes from getting ahead of it.
   * Call only after the client's last request has arrived.
   */
  public synchronized void workUntilProposal() {
    worksUntilProposal = true;
  }

  void lockWriter() {
    context.writer.lock().lockForSteps(reservation);
  }

  /**
   * Records that a statement was interrupted to let waiting writes through, and is about to be
   * retried. Aborts the transaction if it has already blocked other writes for too long.
   */
  void interrupted() throws TransactionLostException {
    context.counters.count(Event.INTERRUPTION);
    budget.interrupted();
    hasAskedForHold = false;
    if (hasNamedLock()) {
      // The statement may be part of a migration.
      budget.allow(BlockingBudget.LONGEST_MILLIS);
    }
    if (budget.isStarved() && budget.isUsedUp()) {
      throw state.lose(budget.exceeded());
    }
  }

  /**
   * Reserves the write connection for this transaction, whose statements have just been rerun.
   * Otherwise another write could take the connection at once and roll them back again. The caller
   * must hold the write connection's lock.
   *
   * @param nanos how long the rerun took, which is also how long the reservation lasts
   */
  void replayed(long nanos) {
    synchronized (this) {
      if (nanos <= pauseNanos) {
        // Judging by the client's last pause, a reservation of the write connection would expire
        // before the next request arrives, so make none.
        return;
      }
    }
    context.counters.count(Event.RESERVATION);
    reservation = new WriterLease(nanos);
    context.writer.lock().reserve(reservation);
  }

  boolean holdsLog() {
    return hold != null;
  }

  /**
   * Tries to acquire a {@link LogHold}, which keeps other writes out of the log. Blocks; the caller
   * must not hold the write connection's lock.
   *
   * @param statements all statements that the transaction has run or is about to run, the current
   *     ones first
   * @return whether the transaction now has a hold; false if, for example, another transaction has
   *     one
   */
  boolean holdLog(List<StatementCommand> statements) {
    hasAskedForHold = true;
    LogHold.Source source = context.holds;
    if (!isInForce(hold)) {
      releaseLog();
    }
    if (hold != null || source == null || budget.isUsedUp()) {
      return hold != null;
    }
    context.counters.countWait(TransactionCounters.LOG_HOLD);
    state.setWaitType(TransactionCounters.LOG_HOLD);
    try {
      Blocking.run(() -> takeHold(source, statements));
    } finally {
      state.setWaitType(null);
    }
    if (state.isOver()) {
      release();
    }
    return hold != null;
  }

  private void takeHold(LogHold.Source source, List<StatementCommand> statements) {
    BooleanSupplier wanted = () -> !state.isCancelledOrEnded();
    LogHold made =
        source.hold(session, statements.get(0).call().sql(), wanted, this::pollOrRelease);
    if (made == null) {
      return;
    }
    try {
      if (isAutocommit) {
        made.setNothingAside();
      } else {
        made.setNumbersAside(statements, wanted);
      }
    } catch (RuntimeException | Error e) {
      made.close();
      throw e;
    }
    synchronized (this) {
      polledNanos = context.nanoTime.getAsLong();
      hold = made;
      locks.owner().setIrrevocable(true);
    }
    lastHold = made;
    if (isMigration) {
      budget.skipInterruptions();
    }
  }

  private void pollOrRelease() {
    try {
      poll();
    } catch (RuntimeException | Error e) {
      // The exception cancels this periodic check, so nothing would limit how long the transaction
      // blocks other writes. Stop blocking them now.
      release();
      throw e;
    }
  }

  /**
   * Checks whether this transaction has blocked other writes for too long. Called periodically. If
   * it has, and it is running a request, it is aborted. If it is idle instead, it stays open but
   * stops blocking the writes. It also stops blocking them if its client pauses too long between
   * requests.
   */
  public void poll() {
    boolean works;
    boolean pauses;
    boolean locksAreWaitedFor = locks.areWaitedFor();
    synchronized (this) {
      if (hold == null && !working) {
        return;
      }
      long now = context.nanoTime.getAsLong();
      boolean waitedFor = locksAreWaitedFor || (hold != null && hold.isWaitedFor());
      // If others are waiting for this transaction, deduct the elapsed time from the time for which
      // it may block them. Threads that wait for the write connection's lock deduct their waiting
      // time themselves, so avoid deducting it twice.
      if (waitedFor && (hold != null || !context.writer.lock().isWaitedFor())) {
        budget.spend(now - polledNanos);
      }
      polledNanos = now;
      works = working && (waitedFor || hold != null);
      long idleNanosMin = isMigration && !waitedFor ? UNCONTENDED_PAUSE_NANOS : 0;
      pauses = !working && now - idleSinceNanos >= Math.max(idleNanosMin, idleNanosMax);
    }
    if (works && budget.isUsedUp()) {
      state.end(budget.exceeded());
    } else if (pauses || budget.isUsedUp()) {
      // Stop keeping other writes out of the Raft log. They may roll back this transaction's
      // uncommitted work, which its next request must then rerun. A commit that is already proposed
      // is unaffected.
      releaseLog();
    }
  }

  /**
   * Runs {@code proposal} and returns its result. If this transaction is keeping other writes out
   * of the log, the proposal goes ahead of them.
   */
  public boolean propose(BooleanSupplier proposal) {
    LogHold present = hold;
    return present == null ? proposal.getAsBoolean() : present.pass(proposal);
  }

  /**
   * Returns the barrier with which this transaction currently keeps other writes out of the log, or
   * null.
   */
  public LogHold hold() {
    return hold;
  }

  /**
   * Whether this transaction is still keeping other writes out of the log with the given barrier.
   * False for null.
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean isInForce(LogHold one) {
    return one != null && one == hold && !one.isClosed();
  }

  /**
   * Runs {@code proposal} ahead of the writes that the hold {@code required} is keeping out of the
   * log, and returns its result.
   *
   * @throws TransactionLostException with 40001 if that hold is null or has been released, because
   *     the data may then have changed; the proposal is not run
   */
  public boolean proposeUnder(LogHold required, BooleanSupplier proposal)
      throws TransactionLostException {
    boolean[] inForce = {false};
    boolean given =
        required != null
            && required.pass(() -> {
              inForce[0] = isInForce(required);
              return inForce[0] && proposal.getAsBoolean();
            });
    if (!inForce[0]) {
      throw new TransactionLostException(
          SqlState.SERIALIZATION_FAILURE,
          "could not serialize access: other writes may have come between the check of"
              + " the steps and the commit");
    }
    return given;
  }

  /**
   * Stops blocking other writes, both on the write connection and in the log. Idempotent; never
   * blocks.
   */
  public void release() {
    endLease();
    releaseLog();
  }

  /** Lets others use the write connection, but keeps their writes out of the log. */
  void endLease() {
    WriterLease present = reservation;
    if (present != null) {
      present.end();
    }
  }

  private void releaseLog() {
    LogHold ended;
    synchronized (this) {
      ended = hold;
      hold = null;
      locks.owner().setIrrevocable(false);
    }
    if (ended != null) {
      ended.close();
    }
  }
}
