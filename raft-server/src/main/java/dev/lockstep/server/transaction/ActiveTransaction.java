package dev.lockstep.server.transaction;

import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.state.WalLimit;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.SchemaDependencies;
import dev.lockstep.server.transaction.shared.SnapshotQuery;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionCounters;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.server.transaction.state.TransactionState.Phase;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.server.transaction.workspace.LongWork;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.server.transaction.workspace.SnapshotWorkspace;
import dev.lockstep.server.transaction.workspace.TransactionKeys;
import dev.lockstep.server.transaction.workspace.WriterSession;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * A read-write transaction on the leader, until its commit is applied. Each client request that
 * runs statements is called a step. See {@link StepRouter}.
 *
 * <p>Each client request must be enclosed by {@link #beginRequest} and {@link #endRequest}. Steps
 * and the commit block on SQLite, but throw {@link LockWaitException} instead of waiting for a
 * lock. {@link #cancel}, {@link #rollback} and {@link #committed} are thread-safe; the other
 * methods must be called by one thread at a time.
 */
public final class ActiveTransaction {
  /**
   * How long a transaction may be idle before it releases its SQLite snapshot. Applies only while
   * too many snapshots are open or the WAL has grown long.
   */
  private static final long SNAPSHOT_IDLE_MILLIS = 1_000;

  /** Beyond this many steps, checking them all after each one costs more than a round trip. */
  private static final int CERTAIN_STEPS_MAX = 256;

  private final TransactionContext context;
  final TransactionStart start;
  private final TransactionLimits limits;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final LongWork longWork;
  private final SnapshotWorkspace snapshot;
  private final WriterSession session;
  private final StepRouter statements;
  private final TransactionKeys keys;
  private final Committer committer;

  /** The last applied log index when the transaction began. It never sees an older state. */
  final long startIndex;

  /**
   * Whether the transaction's reads are sure to see every commit made before it began. Set once
   * this node has caught up with the log before the transaction's first query.
   */
  private boolean fresh;

  private volatile boolean confinedToSnapshot;
  private volatile boolean inRequest;
  private volatile boolean isReturningHolder;

  /**
   * The registry of open transactions, as seen by one transaction. The transaction calls it to
   * reserve memory and to report that it has ended.
   */
  interface Host {
    /**
     * Sets the transaction's total memory reservation. Returns false if the node's budget is used
     * up.
     */
    boolean reserveMemory(long id, long bytes);

    void ended(long id);
  }

  ActiveTransaction(
      TransactionContext context,
      Host host,
      long id,
      TransactionStart start,
      TransactionLimits limits,
      long budgetMillis) {
    this.context = context;
    this.start = start;
    this.limits = limits;
    this.startIndex = context.replica.appliedIndex();
    this.state = new TransactionState(context.nanoTime, () -> release(host));
    SchemaDependencies schema =
        new SchemaDependencies(context.writer, context.analyzer.schemaVersion());
    this.steps = new ExecutedSteps(limits, schema, bytes -> host.reserveMemory(id, bytes));
    this.locks = new TransactionLocks(context, id, start);
    this.longWork = new LongWork(context, start.session(), state, locks, budgetMillis);
    this.snapshot = new SnapshotWorkspace(context, start, state, steps, locks);
    this.session = new WriterSession(context, start, state, steps, locks, longWork);
    this.committer = new Committer(context, start, state, steps, locks, longWork, session);
    this.statements =
        new StepRouter(context, state, steps, locks, longWork, session, snapshot, committer);
    this.keys = new TransactionKeys(context, steps, session, statements.numbers());
  }

  private void release(Host host) {
    try {
      host.ended(locks.owner().id());
      context.keys.release(locks.owner());
      statements.numbers().end();
    } finally {
      locks.close();
    }
    interrupt();
    snapshot.dropSnapshot();
    context.writer.abandon(session);
    committer.forget();
    if (!inRequest) {
      drop();
    }
  }

  private void drop() {
    steps.drop();
    session.form.drop();
  }

  /** Names the connection's previous transaction, of which this one may be a retry. */
  public void follow(ActiveTransaction previous) {
    statements.follow(previous.statements);
  }

  // ---- requests

  /**
   * Marks the start of a client request. The caller must call {@link #endRequest} afterwards, even
   * if this method throws.
   */
  public void beginRequest() throws TransactionLostException {
    inRequest = true;
    state.beginRequest();
    locks.owner().setBusy();
  }

  /**
   * Marks the end of a client request, whether it succeeded or failed. Idempotent; never blocks.
   */
  public void endRequest() {
    statements.endRequest();
    locks.setResuming(false);
    state.endRequest();
    if (state.phase() == Phase.IDLE) {
      locks.setIdle();
    }
    inRequest = false;
    if (state.isOver()) {
      drop();
      // Another thread may have ended the transaction and released its reserved primary keys while
      // this request was still reserving more. Release those too.
      context.keys.release(locks.owner());
    }
  }

  /**
   * Protects the locks while the node analyses a statement before or between requests. The first
   * analysis can take seconds, which are no pause of the client. Call {@link #endAnalysis}
   * afterwards.
   */
  public void beginAnalysis() {
    locks.owner().setBusy();
  }

  /** Lets others revoke the locks again if the client pauses. */
  public void endAnalysis() {
    if (state.phase() == Phase.IDLE) {
      locks.setIdle();
    }
  }

  /**
   * Marks this request as a replay of statements that the transaction ran on a previous leader.
   * Such a replay does not wait for locks.
   */
  public void resume() {
    locks.setResuming(true);
  }

  /**
   * Handles the outcome of a lock wait. A deadlock aborts the transaction.
   *
   * @throws RowLockedException if the row is still locked and the client should retry the request
   */
  public void waited(LockRequest.Outcome outcome)
      throws TransactionLostException, RowLockedException {
    state.check();
    // The request is planned again after the wait.
    steps.schema.forgetPlanned();
    locks.owner().setBusy();
    if (outcome == LockRequest.Outcome.ASK_AGAIN) {
      throw new RowLockedException(true);
    }
    if (outcome == LockRequest.Outcome.DEADLOCK) {
      throw state.lose(
          SqlState.DEADLOCK_DETECTED,
          "deadlock: two transactions wait for rows that the other one has locked");
    }
  }

  /** Waits until this node has applied all committed log entries (a Raft read index). */
  public interface ReadIndex<E extends Exception> {
    /**
     * Blocks until this node has applied all committed log entries, and returns whether it had to
     * wait.
     */
    boolean await() throws E;
  }

  /**
   * Waits until this node has applied all committed log entries, so that the transaction's first
   * query sees all earlier commits. Call before each request. The method waits only if this is the
   * transaction's first request, savepoints aside, and it consists of queries only. At READ
   * COMMITTED it waits before each query, until the transaction writes or locks rows.
   */
  public <E extends Exception> void refresh(List<StatementCommand> step, ReadIndex<E> readIndex)
      throws E {
    boolean isFirst = !fresh && steps.dataSteps() == 0;
    boolean isReader = start.isolation() == Isolation.READ_COMMITTED && steps.onlyPlainReads();
    if ((isFirst || isReader) && StepRanges.arePlainQueries(step)) {
      state.setWaitType(TransactionCounters.READ_INDEX);
      try {
        if (readIndex.await()) {
          context.counters.countWait(TransactionCounters.READ_INDEX);
        }
      } finally {
        state.setWaitType(null);
      }
      if (isFirst) {
        snapshot.dropSnapshot();
        fresh = true;
      }
    }
  }

  /**
   * Whether a transaction that begins with this request keeps its snapshot while the WAL is long.
   */
  public boolean needsSnapshot(List<StatementCommand> firstStep) {
    return context.policy.needsSnapshot(firstStep.get(0).call().sql());
  }

  /**
   * Lets this transaction block other writes for up to {@code millis}, if that is longer than its
   * current limit. The value is the client's query timeout.
   */
  public void allow(int millis) {
    longWork.budget().allow(millis);
  }

  /**
   * Sets the memory budget for those of the transaction's queries that run on a read-only snapshot
   * instead of the write connection.
   */
  public void setRoom(QueryMemory newRoom) {
    snapshot.room = newRoom;
  }

  public QueryMemory room() {
    return snapshot.room;
  }

  // ---- steps

  /** Returns the object through which requests run their statements. */
  public StepRouter statements() {
    return statements;
  }

  /** The schema as the transaction sees it. */
  public TransactionSchema schema() {
    return new TransactionSchema(this, context.writer, steps.schema);
  }

  /**
   * Makes all further queries of the transaction read its current snapshot, instead of advancing to
   * newer commits. From now on the caller must reject writes and FOR UPDATE queries.
   */
  public void confineToSnapshot() {
    confinedToSnapshot = true;
    snapshot.freeze();
  }

  /**
   * Runs a query on the snapshot to which the transaction is {@linkplain #confineToSnapshot
   * confined}.
   */
  public <T, E extends Exception> T onSnapshot(SnapshotQuery<T, E> query)
      throws TransactionLostException, E {
    try {
      return snapshot.read(query);
    } catch (Interrupted e) {
      state.check();
      throw state.lose(
          SqlState.SERIALIZATION_FAILURE, "cancelling the query ended the transaction's snapshot");
    }
  }

  public boolean isConfinedToSnapshot() {
    return confinedToSnapshot;
  }

  public TransactionKeys keys() {
    return keys;
  }

  public SequenceReservations numbers() {
    return statements.numbers();
  }

  /**
   * Returns whether the transaction is classified as long. Transactions share one write connection,
   * so another thread may roll back this transaction's uncommitted work. To restore that work, a
   * long transaction reruns all its earlier statements, whereas a short one reruns only those that
   * its next request depends on.
   */
  public boolean isLong() {
    return session.isLong();
  }

  /**
   * Returns a log index at or after every state that the transaction has read. A snapshot can show
   * an entry before the replica reports it as applied.
   */
  public long seenIndex() {
    return Math.max(context.replica.appliedIndex(), steps.validAt());
  }

  public TransactionStart start() {
    return start;
  }

  /**
   * Stops the idle timer until {@link #endEarlyRead}, if the next query can be an early read: the
   * transaction is open, at READ COMMITTED, and has no step but savepoints. Call between requests.
   */
  public boolean beginEarlyRead() {
    if (start.isolation() != Isolation.READ_COMMITTED || steps.dataSteps() > 0) {
      return false;
    }
    try {
      state.beginRequest();
      return true;
    } catch (TransactionLostException over) {
      return false;
    }
  }

  public void endEarlyRead() {
    state.endRequest();
  }

  /** Whether the transaction has run a DDL statement. */
  public boolean definesSchema() {
    return steps.definesSchema();
  }

  /** Returns the maximum size in bytes of the rows that a statement may return. */
  public int resultBytesMax() {
    return limits.resultBytesMax();
  }

  /** Stops blocking other writes, because the transaction's own client needs the log. */
  public void releaseLog() {
    longWork.release();
  }

  /** Records that the transaction has locked rows, and that its client resumes it even if idle. */
  public void becomeReturningHolder() {
    isReturningHolder = true;
  }

  boolean isReturningHolder() {
    return isReturningHolder;
  }

  /** Throws if the transaction has ended. Thread-safe. */
  public void checkOpen() throws TransactionLostException {
    state.check();
  }

  /** Resets the idle timer while the client fetches rows. Thread-safe. */
  public void used() {
    state.touch();
  }

  /** Interrupts the transaction's running request, which then fails with SQLSTATE 57014. */
  public void cancel() {
    state.cancel();
    interrupt();
  }

  private void interrupt() {
    longWork.release();
    context.writer.lock().interrupt(longWork);
    snapshot.interrupt();
  }

  // ---- the end

  /**
   * Whether the transaction has run anything other than non-locking queries and savepoints. If so,
   * it must commit through the log, which requires a client session.
   */
  public boolean hasWritten() {
    return !steps.onlyPlainReads();
  }

  /**
   * Whether the transaction has not written, and its reads are known to include every commit made
   * before it began.
   *
   * <p>If this is false for a transaction that has not written, the reads may be stale. The caller
   * must then wait for this node to catch up with the log before calling {@link #commit}.
   */
  public boolean hasReadOneState() {
    return !hasWritten() && (fresh || steps.dataSteps() == 0);
  }

  /**
   * Whether {@link #commit} will not block, because there is nothing to log and no query to rerun.
   */
  public boolean commitsAtOnce() {
    return hasReadOneState() && steps.ranOnSameSnapshot();
  }

  /**
   * Whether all steps were queries on one snapshot, taken after a read index. The transaction then
   * has its place in the serial order, whatever becomes of this node. Call during a request, since
   * an ended transaction drops its steps afterwards.
   */
  public boolean isCommitCertain() {
    int count = steps.count();
    return count > 0
        && count <= CERTAIN_STEPS_MAX
        && steps.list().get(count - 1).ranAt >= 0
        && commitsAtOnce();
  }

  /** Sets the result of the commit, if the transaction stands for an autocommit request. */
  public void answerWith(CommandResult.Executed result) {
    committer.answerWith(result);
  }

  /** Makes the commit fail unless its session still has these named locks. */
  public void relyOn(HeldLocks namedLocks) {
    committer.namedLocks = namedLocks;
  }

  /**
   * Whether the client could lower the level to READ COMMITTED. Under a named lock, the driver may
   * have raised it from there.
   */
  public boolean couldBeReadCommitted() {
    return start.isolation() != Isolation.READ_COMMITTED
        && !context.replica.sessions().lockHolders().contains(start.session());
  }

  /** Whether other transactions are waiting for this transaction's locks. */
  public boolean isWaitedFor() {
    return locks.areWaitedFor();
  }

  /**
   * Commits the transaction. If {@link #hasWritten} is false, the transaction ends in this call.
   * Otherwise its commit is proposed to the log, and the caller must call {@link #committed} when
   * the proposal succeeds or fails.
   *
   * @param committing the committing session, which must be the session that began the transaction
   *     unless that was {@link SessionId#NONE}
   * @return whether a command was passed to the proposer
   */
  public boolean commit(SessionId committing, long sequence, Proposer proposer)
      throws TransactionLostException, LockWaitException {
    state.check();
    try {
      if (!hasWritten()) {
        snapshot.certify(hasReadOneState());
        state.end(null);
        return false;
      }
      if (!start.session().isNone() && !committing.equals(start.session())) {
        throw state.lose(
            SqlState.INVALID_TRANSACTION_STATE,
            "the transaction began with another session than it is committed with");
      }
      snapshot.dropSnapshot();
      committer.commit(committing, sequence, proposer);
      return true;
    } catch (Interrupted e) {
      state.check();
      throw state.lose(SqlState.QUERY_CANCELED, "the commit was cancelled");
    } catch (SQLException e) {
      throw state.lose(e);
    }
  }

  /**
   * Allows another request to {@link #commit}, after replicas have returned the entry without
   * running it. The transaction has kept its steps, and the locks on what it changes.
   */
  public void commitReturned() {
    state.takeBackCommit();
    committer.returned();
  }

  /** Ends the transaction after its commit entry was applied or has failed. Idempotent. */
  public void committed() {
    state.end(null);
  }

  /**
   * Reports that the replicas rejected this transaction's commit with a serialization failure, so
   * that the contention statistics are updated. Call before {@link #committed}, which must be
   * called even for a failed commit.
   */
  public void refused() {
    committer.refused();
  }

  /** Rolls back the transaction, in any state. Idempotent; never blocks. */
  public void rollback() {
    state.end(null);
  }

  // ---- for the registry, and for trial runs of autocommit writes

  public long operations() {
    return steps.operations();
  }

  public TransactionState state() {
    return state;
  }

  public LongWork longWork() {
    return longWork;
  }

  public Committer committer() {
    return committer;
  }

  /**
   * Aborts the transaction if it has timed out or has blocked other writes for too long. May also
   * release the snapshot of an idle transaction. Called periodically.
   */
  void sweep(long now) {
    if (state.phase() == Phase.COMMITTING) {
      return;
    }
    state.endIfTimedOut(now, limits, context.locks.waitOf(locks.owner()));
    boolean tooOld = snapshot.isTooOld();
    if (!confinedToSnapshot
        && context.readers.areScarce()
        && (tooOld || state.isInactiveFor(SNAPSHOT_IDLE_MILLIS, now))) {
      snapshot.dropSnapshot();
    }
    if (tooOld && context.readers.areScarce() && snapshot.isTooOld()) {
      state.lose(SqlState.SNAPSHOT_TOO_OLD, WalLimit.TOO_OLD);
    }
    longWork.poll();
  }

  /** The {@code transaction_id} in {@code lockstep.transactions}. */
  public long id() {
    return locks.owner().id();
  }

  TransactionView view(long now) {
    LockManager.Wait wait = context.locks.waitOf(locks.owner());
    String waitType = wait != null ? wait.mode().waitType() : state.waitType();
    Phase phase = state.phase();
    String name =
        phase == Phase.COMMITTING
            ? "committing"
            : waitType != null
                ? "waiting"
                : locks.owner().wasRevoked()
                    ? "lent"
                    : phase == Phase.IDLE && steps.count() == 0 ? "new" : "active";
    return new TransactionView(
        start.session(),
        start.mode().name().toLowerCase(Locale.ROOT),
        name,
        TimeUnit.NANOSECONDS.toMillis(Math.max(0, now - state.beganNanos())),
        phase == Phase.IDLE
            ? TimeUnit.NANOSECONDS.toMillis(Math.max(0, now - state.activeNanos()))
            : 0,
        steps.count(),
        hasWritten(),
        locks.owner().id(),
        wait == null ? null : wait.blockerId(),
        wait == null ? null : wait.resource(),
        waitType,
        session.progress.view(),
        start.isolation());
  }
}
