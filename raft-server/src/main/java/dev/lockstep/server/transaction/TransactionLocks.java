package dev.lockstep.server.transaction;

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
import dev.lockstep.server.transaction.TransactionCounters.Event;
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
import java.util.stream.Stream;

/**
 * Acquires locks for the key ranges that a transaction reads and changes. Confined to the thread
 * that runs the transaction, except where noted.
 */
final class TransactionLocks {
  /** The maximum number of {@link #reads} that are remembered. */
  private static final int READS_MAX = 1_024;

  /**
   * The maximum number of changed rows that one transaction marks as locked. The marks block other
   * transactions' FOR UPDATE queries.
   */
  private static final int CHANGED_ROWS_MAX = 10_000;

  private static final Lock WRITER = new Lock(LockMode.WRITER, KeyRange.EVERYTHING);
  private static final Lock WRITER_USE = new Lock(LockMode.WRITER_USE, KeyRange.EVERYTHING);

  private record Read(Site site, KeyRange range) {}

  private final TransactionContext context;
  private final LockManager manager;
  private final LockOwner owner;
  private final boolean optimistic;
  private final boolean readCommitted;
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

  /** The number of {@link LockMode#WRITTEN} locks taken so far. */
  private int guardedRows;

  /**
   * Whether the current request has already waited for its turn on the write connection. After the
   * wait, the request starts over but holds no lock to show for it. This flag keeps it from queuing
   * again, behind the next long transaction.
   */
  private boolean awaitsWriter;

  /** The changes that FOR UPDATE treats as locked. Any thread may clear them in {@link #close}. */
  private final Set<KeyRange> pinned = ConcurrentHashMap.newKeySet();

  TransactionLocks(TransactionContext context, long id, TransactionStart start) {
    this.context = context;
    this.manager = context.locks;
    this.owner = new LockOwner(id);
    this.optimistic = start.mode() == TransactionMode.OPTIMISTIC;
    this.readCommitted = start.isolation() == Isolation.READ_COMMITTED;
  }

  /** Returns the transaction's identity in the lock manager. Thread-safe. */
  LockOwner owner() {
    return owner;
  }

  /**
   * Returns the locking statistics shared by all transactions that begin with the same SQL as this
   * one, or null before this transaction's first request.
   */
  Profile profile() {
    return profile;
  }

  /**
   * Sets whether the transaction is being replayed after a failover, in which case it gets its
   * locks without waiting.
   */
  void setResuming(boolean now) {
    resuming = now;
  }

  /**
   * Limits how many similar transactions run at once; call before each request. Transactions are
   * similar if they begin with the same SQL. Only a transaction's first request may have to wait.
   */
  void admit(String sql) throws LockWaitException {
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
  void lockReads(int shape, List<KeyRange> read) throws LockWaitException {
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
  void noteIntent(List<KeyRange> changes) {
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
  void learnFromLoss(List<KeyRange> changes) {
    noteIntent(changes, true);
    context.policy.learn(profile, true, sites);
  }

  /**
   * Locks the key ranges that a write reads and changes.
   *
   * @param observed the rowids that SQLite generated for the write and that will be returned to the
   *     client; they get update locks
   */
  void lockWrite(
      StepRanges step, List<KeyRange> read, List<KeyRange> changes, List<KeyRange> observed)
      throws LockWaitException {
    List<Lock> locks = new ArrayList<>(read.size() + changes.size());
    boolean changesEverything = changes.contains(KeyRange.EVERYTHING);
    boolean changesNoRow = Iterables.all(changes, KeyRange::isCounter);
    RangeIndex<KeyRange> targets = changesNoRow ? RangeIndex.of(step.coarseChanges()) : null;
    for (KeyRange range : read) {
      if (isLockable(range) || changesEverything) {
        boolean missed = changesNoRow && context.policy.locksMissedRow(range, targets);
        locks.add(
            missed
                ? new Lock(LockMode.UPDATE, range.withAllColumns())
                : new Lock(LockMode.STABLE, range));
      }
    }
    changes.forEach(range -> locks.add(new Lock(LockMode.CHANGE, range)));
    observed.forEach(range -> locks.add(new Lock(LockMode.UPDATE, range)));
    acquire(
        readCommitted
            ? WrittenRows.wantedBy(read, changesNoRow ? step.coarseChanges() : changes)
            : List.of(),
        locks);
  }

  /**
   * Locks the rows that this transaction has changed, so that other transactions' FOR UPDATE
   * queries cannot take them. Never waits.
   */
  void pinChanges(List<KeyRange> changes, StepRanges step) {
    Set<String> appendedTables = step.appendedTables();
    List<Lock> locks = new ArrayList<>(changes.size());
    // Large batches may use half of the pins, so that the rest is left for later statements.
    for (KeyRange change : step.existingRowsAmong(changes, CHANGED_ROWS_MAX / 2 - pinned.size())) {
      // Where SQLite generates rowids, a change that names no single row is an insert.
      boolean named =
          change.table() != null && (change.isOneRow() || !appendedTables.contains(change.table()));
      if (named && pinned.size() < CHANGED_ROWS_MAX && pinned.add(change)) {
        locks.add(new Lock(LockMode.CHANGED_ROW, change));
      }
    }
    manager.acquireAtOnce(owner, locks);
    // The pins have the keys of a large batch, but no new rows.
    guard(Stream.concat(changes.stream(), locks.stream().map(Lock::range)));
  }

  /** At READ COMMITTED, keeps the writers of that level away from single rows. Never waits. */
  private void guard(Stream<KeyRange> ranges) {
    if (readCommitted) {
      List<Lock> locks =
          ranges
              .filter(KeyRange::isOneRow)
              .distinct()
              .limit(CHANGED_ROWS_MAX - guardedRows)
              .map(row -> new Lock(LockMode.WRITTEN, row))
              .toList();
      guardedRows += locks.size();
      manager.acquireAtOnce(owner, locks);
    }
  }

  /**
   * Locks the rows that a FOR UPDATE query returns, and the ranges that it read to find them.
   *
   * @throws RowLockedException if another transaction has locked a row and the query must not wait
   */
  void lockRows(List<Lock> rows, List<KeyRange> read, RowLock.WhenTaken whenTaken)
      throws LockWaitException, RowLockedException {
    boolean waits = whenTaken == RowLock.WhenTaken.WAIT;
    List<Lock> wanted = new ArrayList<>(rows);
    for (int i = 0; !optimistic && i < read.size(); i++) {
      if (isLockable(read.get(i))) {
        wanted.add(new Lock(LockMode.UPDATE, read.get(i)));
      }
    }
    List<Lock> locks = escalation.widen(wanted);
    if (waits && !resuming) {
      await(manager.acquire(owner, locks));
    } else if (!manager.acquireAtOnce(owner, locks)) {
      throw new RowLockedException(waits);
    }
    escalation.granted(locks);
    guard(rows.stream().map(Lock::range));
  }

  /** Waits until no other transaction has uncommitted changes in the range. */
  void awaitChanges(KeyRange range) throws LockWaitException {
    if (!optimistic && !resuming) {
      await(manager.acquire(owner, List.of(new Lock(LockMode.RESERVED, range))));
    }
  }

  List<Lock> pinnedByOthers(String table) {
    return manager.pinnedByOthers(owner, table);
  }

  /**
   * Waits until no long transaction occupies the write connection. If {@code isLong} is true, also
   * locks the connection for this transaction.
   */
  void lockWriter(boolean isLong) throws LockWaitException {
    if (isLong) {
      acquire(List.of(WRITER));
    } else if (!awaitsWriter) {
      awaitsWriter = true;
      acquire(List.of(WRITER_USE));
    }
    awaitsWriter = false;
  }

  void unlockWriter() {
    manager.release(owner, mode -> mode == LockMode.WRITER);
  }

  /** See {@link LockEscalation#setLocksTables}. */
  void setLocksTables(boolean locksTables) {
    escalation.setLocksTables(locksTables);
  }

  /**
   * Takes commit locks on the changed ranges, which must wait for other transactions' read locks on
   * those ranges.
   */
  void lockCommit(List<KeyRange> changes) throws LockWaitException {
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
  void releaseReads() {
    manager.release(
        owner, mode -> mode != LockMode.COMMIT && mode != LockMode.WRITER && !mode.isPinned());
  }

  /** Releases the locks of a transaction that has only read and no longer expects to write. */
  void releaseRevocable() {
    manager.release(owner, mode -> !mode.isPinned());
  }

  private void acquire(List<Lock> wanted) throws LockWaitException {
    acquire(List.of(), wanted);
  }

  /**
   * Takes locks, after waiting for single rows.
   *
   * @param rows requests that never escalate. They stand first, so that the transaction which has
   *     written such a row does not lose its other locks to this request
   */
  private void acquire(List<Lock> rows, List<Lock> wanted) throws LockWaitException {
    if (optimistic || wanted.isEmpty()) {
      return;
    }
    List<Lock> locks = escalation.widen(wanted);
    if (resuming) {
      manager.acquireAtOnce(owner, locks);
    } else {
      await(
          manager.acquire(
              owner,
              rows.isEmpty() ? locks : Stream.concat(rows.stream(), locks.stream()).toList()));
    }
    escalation.granted(locks);
  }

  private void await(LockRequest request) throws LockWaitException {
    if (request != null) {
      LockManager.Wait wait = manager.waitOf(owner);
      if (wait != null) {
        context.counters.countWait(wait.mode().waitType());
      }
      if (wait != null && wait.mode().isPinned()) {
        // A wait for a row lock is unbounded. Mark the transaction as idle, so that its other locks
        // can be revoked meanwhile.
        owner.setIdle(context.nanoTime.getAsLong(), this::mayPauseLong);
      }
      throw new LockWaitException(request);
    }
  }

  /** Marks the transaction as idle, so that others may revoke its locks after a while. */
  void setIdle() {
    awaitsWriter = false;
    manager.setIdle(owner, this::mayPauseLong);
  }

  /**
   * Called before a query that may run for a long time. Marks the transaction as idle, so that
   * others can revoke its locks instead of waiting for the query to end.
   *
   * @param expectsWrite whether to be as patient as with a transaction that has written
   */
  void setScanning(boolean expectsWrite) {
    owner.setIdle(context.nanoTime.getAsLong(), () -> (wrote || expectsWrite) && mayPauseLong());
  }

  private boolean mayPauseLong() {
    return profile != null && context.policy.allowsLongPause(profile);
  }

  /**
   * Whether another transaction is waiting for a revocable lock of this transaction. Thread-safe.
   */
  boolean areWaitedFor() {
    return manager.isWaitedFor(owner);
  }

  /**
   * Records that a statement gave a different result when replayed, and returns the serialization
   * failure (SQLSTATE 40001) to throw.
   */
  TransactionLostException conflict() {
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
  void noteConflict() {
    hadConflict = true;
    LockOwner winner = owner.yieldedTo();
    if (winner != null) {
      context.counters.count(Event.LOST_DEADLOCK);
      context.policy.lostDeadlock(profile, (Profile) winner.tag());
    }
  }

  boolean hadConflict() {
    return hadConflict;
  }

  /** Releases all locks. Called once, by any thread. */
  void close() {
    manager.close(owner);
    // An idle connection keeps its finished transaction in memory.
    pinned.clear();
    synchronized (this) {
      left = true;
      if (profile != null) {
        context.policy.learn(profile, wrote, sites);
        context.policy.ended(profile);
      }
    }
  }
}
