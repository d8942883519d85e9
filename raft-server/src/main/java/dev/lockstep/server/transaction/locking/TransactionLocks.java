package dev.lockstep.server.transaction.locking;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockEscalation;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.policy.Profile;
import dev.lockstep.server.policy.Site;
import dev.lockstep.server.policy.TransactionPolicy.Admission;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Acquires locks for the key ranges that a transaction reads and changes. Confined to the thread
 * that runs the transaction, except where noted.
 */
public final class TransactionLocks {
  /** The maximum number of {@link #reads} that are remembered. */
  private static final int READS_MAX = 1_024;

  private static final Lock WRITER = new Lock(LockMode.WRITER, KeyRange.EVERYTHING);
  private static final Lock WRITER_USE = new Lock(LockMode.WRITER_USE, KeyRange.EVERYTHING);

  private record Read(Site site, KeyRange range) {}

  private final TransactionContext context;
  private final LockManager manager;
  private final LockOwner owner;
  private final boolean optimistic;
  public final RowLocks rows;
  private final LockEscalation escalation = new LockEscalation();

  /** The ranges that the transaction has read and not yet tried to change. */
  private final List<Read> reads = new ArrayList<>();

  private final Map<Site, Boolean> sites = new ConcurrentHashMap<>();
  private volatile Profile profile;
  private volatile boolean wrote;
  private volatile boolean hadConflict;
  private boolean left;

  /** The admission that the transaction has not been granted yet, or null. */
  private Admission admission;

  private boolean resuming;

  /** False while a step runs whose reads will not be certified, and so need no locks. */
  private boolean locksReads = true;

  /**
   * Whether the current request has already waited for its turn on the write connection. After the
   * wait, the request starts over but holds no lock to show for it. This flag keeps it from queuing
   * again, behind the next long transaction.
   */
  private boolean awaitsWriter;

  public TransactionLocks(TransactionContext context, long id, TransactionStart start) {
    this.context = context;
    this.manager = context.locks;
    this.owner =
        new LockOwner(
            id,
            start.isolation() == Isolation.READ_COMMITTED
                ? LockOwner.Role.READ_COMMITTED
                : LockOwner.Role.SERIALIZABLE);
    this.optimistic = start.mode() == TransactionMode.OPTIMISTIC;
    this.rows = new RowLocks(context, owner, start);
  }

  /** Returns the transaction's identity in the lock manager. Thread-safe. */
  public LockOwner owner() {
    return owner;
  }

  /**
   * Returns the locking statistics shared by all transactions that begin with the same SQL as this
   * one, or null before this transaction's first request.
   */
  public Profile profile() {
    return profile;
  }

  /**
   * Sets whether the transaction is being replayed after a failover, in which case it gets its
   * locks without waiting.
   */
  public void setResuming(boolean now) {
    resuming = now;
  }

  public void setLocksReads(boolean now) {
    locksReads = now;
  }

  /**
   * Limits how many similar transactions run at once; call before each request. Transactions are
   * similar if they begin with the same SQL. Only a transaction's first request may have to wait.
   */
  public void admit(String sql) throws LockWaitException {
    synchronized (this) {
      if (profile == null) {
        profile = context.policy.began(sql);
        owner.setTag(profile);
        admission = context.policy.admission(profile);
        if (left) {
          context.policy.ended(profile);
        }
      }
    }
    if (admission != null) {
      owner.setAdmissionLimit(admission.limit());
      acquire(List.of(admission.gate()));
      admission = null;
    }
  }

  /**
   * Locks the ranges that a query reads.
   *
   * @param shape a hash of the query's SQL without its literals
   */
  public void lockReads(int shape, List<KeyRange> read) throws LockWaitException {
    if (!locksReads) {
      return;
    }
    List<Lock> locks = new ArrayList<>(read.size());
    for (KeyRange range : read) {
      LockMode mode =
          context.policy.modeOfRead(profile, new Site(shape, range.table()), range, wrote);
      if (mode != null) {
        locks.add(new Lock(mode, range));
      }
    }
    acquire(locks);
    for (KeyRange range : read) {
      if (reads.size() < READS_MAX) {
        Site site = new Site(shape, range.table());
        reads.add(new Read(site, range));
        sites.putIfAbsent(site, false);
      }
    }
  }

  /**
   * Whether a write or FOR UPDATE query should lock this entire key range, which it has read. False
   * if the range is unbounded or covers the whole database; only the rows actually found are locked
   * then.
   */
  private static boolean isLockable(KeyRange read) {
    return !read.isOpen() && read.table() != null;
  }

  /**
   * Records which of the transaction's earlier reads it now tries to change, so that similar
   * transactions can take update locks for those reads. It does not matter whether the changes
   * succeed.
   */
  public void noteIntent(List<KeyRange> changes) {
    noteIntent(changes, false);
  }

  private void noteIntent(List<KeyRange> changes, boolean lost) {
    wrote = true;
    RangeIndex<KeyRange> changed = RangeIndex.of(changes);
    for (Iterator<Read> each = reads.iterator(); each.hasNext(); ) {
      Read read = each.next();
      if (context.policy.isRewritten(profile, read.site, read.range, changed, lost)) {
        sites.put(read.site, true);
        each.remove();
      }
    }
  }

  /**
   * Records that the transaction was aborted while attempting these changes, so that its retry
   * locks the affected rows as soon as it reads them.
   */
  public void learnFromLoss(List<KeyRange> changes) {
    noteIntent(changes, true);
    context.policy.learn(profile, true, sites);
  }

  /**
   * Locks the key ranges that a write reads and changes.
   *
   * @param observed the rowids that SQLite generated for the write and that will be returned to the
   *     client; they get update locks
   */
  public void lockWrite(
      StepRanges step, List<KeyRange> read, List<KeyRange> changes, List<KeyRange> observed)
      throws LockWaitException {
    List<Lock> locks = new ArrayList<>(read.size() + changes.size());
    boolean changesEverything = changes.contains(KeyRange.EVERYTHING);
    boolean changesNoRow = Iterables.all(changes, KeyRange::isCounter);
    RangeIndex<KeyRange> targets = changesNoRow ? RangeIndex.of(step.coarseChanges()) : null;
    for (KeyRange range : read) {
      if (locksReads && (isLockable(range) || changesEverything)) {
        boolean missed = changesNoRow && context.policy.locksMissedRow(range, targets);
        locks.add(
            missed
                ? new Lock(LockMode.UPDATE, range.withAllColumns())
                : new Lock(LockMode.STABLE, range));
      }
    }
    changes.forEach(range -> locks.add(new Lock(LockMode.CHANGE, range)));
    observed.forEach(range -> locks.add(new Lock(LockMode.UPDATE, range)));
    acquire(locks);
  }

  /** Waits for the rows that a write at READ COMMITTED needs. See {@link RowLocks#acquire}. */
  public void lockRows(RowWatch.Needs needs) throws LockWaitException {
    await(rows.acquire(needs, !optimistic && !resuming));
  }

  /**
   * Locks the rows that a query with FOR UPDATE or FOR SHARE returns, and the ranges that it read
   * to find them.
   *
   * @throws RowLockedException if another transaction has locked a row and the query must not wait
   */
  public void lockRows(List<Lock> found, List<KeyRange> read, RowLock.WhenTaken whenTaken)
      throws LockWaitException, RowLockedException {
    boolean waits = whenTaken == RowLock.WhenTaken.WAIT;
    List<Lock> wanted = new ArrayList<>(found);
    for (int i = 0; !optimistic && i < read.size(); i++) {
      if (isLockable(read.get(i))) {
        wanted.add(new Lock(LockMode.UPDATE, read.get(i)));
      }
    }
    List<Lock> locks = escalation.widen(wanted);
    boolean mayWait = waits && !resuming;
    if (!mayWait && manager.rows().isTaken(owner, found)) {
      throw new RowLockedException(waits);
    }
    if (!mayWait && rows.isReadCommitted() && !resuming) {
      // Only autocommit writes can have the rows now, and those end in a moment.
      await(manager.acquire(owner, found));
    }
    if (mayWait) {
      await(manager.acquire(owner, locks));
    } else if (!manager.acquireAtOnce(owner, locks)) {
      throw new RowLockedException(waits);
    }
    escalation.granted(locks);
    rows.noteLocked(found);
    manager.rows().keep(owner, found);
    if (!rows.isReadCommitted()) {
      rows.claim(found.stream().map(Lock::range).toList());
    }
  }

  /** Waits until no other transaction has uncommitted changes in the range. */
  public void awaitChanges(KeyRange range) throws LockWaitException {
    if (!optimistic && !resuming) {
      await(manager.acquire(owner, List.of(new Lock(LockMode.RESERVED, range))));
    }
  }

  /** See {@link dev.lockstep.server.lock.RowLockManager#changedByOthers}. */
  public List<KeyRange> changedByOthers(String table) {
    return manager.rows().changedByOthers(owner, table);
  }

  public List<Lock> pinnedByOthers(String table) {
    return manager.rows().pinnedByOthers(owner, table);
  }

  /**
   * Waits until no long transaction occupies the write connection. If {@code isLong} is true, also
   * locks the connection for this transaction.
   */
  public void lockWriter(boolean isLong) throws LockWaitException {
    if (isLong) {
      acquire(List.of(WRITER));
    } else if (!awaitsWriter) {
      awaitsWriter = true;
      acquire(List.of(WRITER_USE));
    }
    awaitsWriter = false;
  }

  public void unlockWriter() {
    manager.release(owner, mode -> mode == LockMode.WRITER);
  }

  /** See {@link LockEscalation#setLocksTables}. */
  public void setLocksTables(boolean locksTables) {
    escalation.setLocksTables(locksTables);
  }

  /**
   * Takes commit locks on the changed ranges, which must wait for other transactions' read locks on
   * those ranges.
   */
  public void lockCommit(List<KeyRange> changes) throws LockWaitException {
    Set<Lock> distinct = new LinkedHashSet<>();
    for (KeyRange range : changes) {
      distinct.add(new Lock(LockMode.COMMIT, range));
    }
    List<Lock> locks = LockEscalation.widenAlone(List.copyOf(distinct));
    if (optimistic) {
      manager.acquireAtOnce(owner, locks);
    } else {
      await(manager.acquire(owner, locks));
    }
  }

  /**
   * Releases the locks that protect what the transaction has read. They are unnecessary once its
   * commit has a position in the Raft log, because later writes are applied after it.
   */
  public void releaseReads() {
    manager.release(
        owner, mode -> mode != LockMode.COMMIT && mode != LockMode.WRITER && !mode.isPinned());
  }

  /** Releases the locks of a transaction that has only read and no longer expects to write. */
  public void releaseRevocable() {
    manager.release(owner, mode -> !mode.isPinned());
  }

  private void acquire(List<Lock> wanted) throws LockWaitException {
    if (optimistic || wanted.isEmpty()) {
      return;
    }
    List<Lock> locks = escalation.widen(wanted);
    if (resuming) {
      manager.acquireAtOnce(owner, locks);
    } else {
      await(manager.acquire(owner, locks));
    }
    escalation.granted(locks);
  }

  private void await(LockRequest request) throws LockWaitException {
    if (request != null) {
      LockManager.Wait wait = manager.waitOf(owner);
      if (wait != null) {
        context.counters.countWait(wait.mode().waitType());
      }
      if (wait != null && wait.mode() == LockMode.ROW) {
        // A wait for a row lock is unbounded. Mark the transaction as idle, so that its other locks
        // can be revoked meanwhile.
        owner.setIdle(context.nanoTime.getAsLong(), this::mayPauseLong);
      }
      throw new LockWaitException(request);
    }
  }

  /** Marks the transaction as idle, so that others may revoke its locks after a while. */
  public void setIdle() {
    awaitsWriter = false;
    manager.setIdle(owner, this::mayPauseLong);
  }

  /**
   * Called before a query that may run for a long time. Marks the transaction as idle, so that
   * others can revoke its locks instead of waiting for the query to end.
   *
   * @param expectsWrite whether to be as patient as with a transaction that has written
   */
  public void setScanning(boolean expectsWrite) {
    owner.setIdle(context.nanoTime.getAsLong(), () -> (wrote || expectsWrite) && mayPauseLong());
  }

  private boolean mayPauseLong() {
    return profile != null && context.policy.allowsLongPause(profile);
  }

  /**
   * Whether another transaction is waiting for a revocable lock of this transaction. Thread-safe.
   */
  public boolean areWaitedFor() {
    return manager.isWaitedFor(owner);
  }

  /**
   * Records that a statement gave a different result when replayed, and returns the serialization
   * failure (SQLSTATE 40001) to throw.
   */
  public TransactionLostException conflict() {
    context.counters.count(Event.LOST);
    noteConflict();
    return new TransactionLostException(
        SqlState.SERIALIZATION_FAILURE,
        "could not serialize access: what the transaction read has changed");
  }

  /**
   * Records that a conflict has aborted the transaction. If it lost its locks in a deadlock, tells
   * admission control, which may then let fewer similar transactions run at once. Thread-safe.
   */
  public void noteConflict() {
    hadConflict = true;
    LockOwner winner = owner.yieldedTo();
    if (winner != null) {
      context.counters.count(Event.LOST_DEADLOCK);
      context.policy.lostDeadlock(profile, (Profile) winner.tag());
    }
  }

  public boolean hadConflict() {
    return hadConflict;
  }

  /** Releases all locks. Called once, by any thread. */
  public void close() {
    // The commit's bypass goes first, or it would break the locks of those who get the rows next.
    rows.close();
    manager.close(owner);
    synchronized (this) {
      left = true;
      if (profile != null) {
        context.policy.learn(profile, wrote, sites);
        context.policy.ended(profile);
      }
    }
  }
}
