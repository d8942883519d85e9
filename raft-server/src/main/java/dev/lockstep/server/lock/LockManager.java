package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockRequest.Conflict;
import dev.lockstep.server.lock.LockRequest.Outcome;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Grants locks on key ranges. Waiting requests are served in arrival order.
 *
 * <p>Locks are advisory: correctness comes from validating each commit when its log entry is
 * applied. A lock that is not {@linkplain LockMode#isPinned pinned} can therefore be revoked when
 * its owner has been idle for too long, or to resolve a deadlock. A row lock is never revoked. If a
 * deadlock or a {@linkplain #bypass bypass} passes it, its owner counts as {@linkplain
 * LockOwner#isBroken broken}, and must not rely on it.
 *
 * <p>Each waiting request has one edge in the wait-for graph, and is rechecked when its blocker
 * releases a lock or leaves the queue. Thread-safe; never blocks.
 */
public final class LockManager {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * How long a request waits for a row that is locked with FOR UPDATE before it is told to retry.
   * Its place in the queue is then kept for the same time again, so that the retry does not lose
   * its turn.
   */
  private static final long PINNED_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Bounds the wait for a lock owner that pauses too briefly to ever reach its idle timeout. After
   * a request has waited for {@code ROW_WAIT_FACTOR * longIdleNanos}, the range locks that block it
   * may be revoked during any pause of their owner.
   */
  private static final int ROW_WAIT_FACTOR = 4;

  /**
   * A description of a lock wait.
   *
   * @param resource a human-readable name of the locked resource
   */
  public record Wait(long blockerId, LockMode mode, String resource, long sinceNanos) {}

  private final LongSupplier nanoTime;
  private final Alarm alarm;
  private final long shortIdleNanos;
  private final long longIdleNanos;
  private final LockTable table = new LockTable();
  private final List<LockRequest> queue = new ArrayList<>();

  /**
   * The owners that have released a lock or left the queue. The requests that wait for them must be
   * rechecked.
   */
  private final Queue<LockOwner> changed = new ArrayDeque<>();

  private volatile int waiting;

  private boolean alarmSet;
  private long revocations;
  private long deadlocks;

  /**
   * Creates a lock manager.
   *
   * @param shortIdleMillis how long an owner may be idle before its locks are revoked
   * @param longIdleMillis the same limit for an owner marked as {@code patient} in {@link #setIdle}
   */
  public LockManager(
      LongSupplier nanoTime, Alarm alarm, long shortIdleMillis, long longIdleMillis) {
    this.nanoTime = nanoTime;
    this.alarm = alarm;
    this.shortIdleNanos = TimeUnit.MILLISECONDS.toNanos(shortIdleMillis);
    this.longIdleNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(shortIdleMillis, longIdleMillis));
  }

  /**
   * Requests locks, replacing any earlier request of the same owner.
   *
   * @return null if the locks were granted or the owner is closed, otherwise the request, which may
   *     already have completed
   */
  public synchronized LockRequest acquire(LockOwner owner, List<Lock> locks) {
    return acquire(owner, locks, false);
  }

  /**
   * Requests the ranges that an autocommit write may touch. It waits only for its turn after the
   * transactions that wait for such writes, whatever locks are held.
   */
  public synchronized LockRequest acquireInTurn(LockOwner owner, List<Lock> locks) {
    return acquire(owner, locks, true);
  }

  private LockRequest acquire(LockOwner owner, List<Lock> locks, boolean onlyQueues) {
    if (owner.closed) {
      return null;
    } else if (!mayQueue(owner) && areFree(owner, locks)) {
      grantAtOnce(owner, locks);
      return null;
    }
    List<Lock> missing = new ArrayList<>(new LinkedHashSet<>(locks));
    missing.removeIf(owner.locks::contains);
    if (missing.isEmpty()) {
      return null;
    }
    LockRequest request = new LockRequest(owner, missing, nanoTime.getAsLong());
    request.onlyQueues = onlyQueues;
    if (owner.request == null && findConflict(request, queue.size()) == null) {
      grantAtOnce(owner, missing);
      return null;
    }
    boolean pins = missing.stream().anyMatch(lock -> lock.mode() == LockMode.ROW);
    boolean asksAgain = owner.request != null && owner.request.conflict == null;
    if (asksAgain && !pins && findConflict(request, 0) == null) {
      // The owner is retrying a statement that had to wait for a row lock, and first needs these
      // other locks. Grant them, but leave its earlier request in the queue, so that it keeps its
      // turn for the row.
      grantAtOnce(owner, missing);
      return null;
    }
    if (owner.request != null && pins) {
      queue.set(queue.indexOf(owner.request), request);
      changed.add(owner);
    } else {
      leaveQueue(owner, Outcome.WITHDRAWN);
      queue.add(request);
    }
    owner.request = request;
    examine(request);
    settle();
    return request.outcome().getNow(null) == Outcome.GRANTED ? null : request;
  }

  /** Whether the queue can matter to a new request. Transactions pass all parked requests. */
  private boolean mayQueue(LockOwner owner) {
    for (LockRequest request : queue) {
      if (request.owner == owner
          || !request.isParked()
          || owner.role == LockOwner.Role.AUTOCOMMIT) {
        return true;
      }
    }
    return false;
  }

  /** Whether no lock of another owner conflicts with these. */
  private boolean areFree(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (table.conflict(owner, lock, other -> true) != null) {
        return false;
      }
    }
    return true;
  }

  /**
   * Grants the locks immediately, even if other owners hold conflicting locks. The exception is FOR
   * UPDATE: if one of its rows is {@linkplain #isTaken taken}, nothing is granted and false is
   * returned.
   */
  public synchronized boolean acquireAtOnce(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (lock.mode() == LockMode.ROW && isTaken(owner, lock)) {
        return false;
      }
    }
    if (!owner.closed) {
      grantAtOnce(owner, locks);
    }
    return true;
  }

  /** Returns those of the locks that the owner does not have. */
  public synchronized List<Lock> notHeld(LockOwner owner, List<Lock> locks) {
    return locks.stream().filter(lock -> !owner.locks.contains(lock)).toList();
  }

  /** Whether the owner would have to wait for another transaction to get these row locks. */
  public synchronized boolean isTaken(LockOwner owner, List<Lock> rows) {
    return rows.stream().anyMatch(row -> isTaken(owner, row));
  }

  /** Whether a transaction at READ COMMITTED has locked a stored row against one of these locks. */
  public synchronized boolean hasLockedRow(List<Lock> locks) {
    return locks.stream().anyMatch(table::hasLockedRow);
  }

  private boolean isTaken(LockOwner owner, Lock row) {
    return table.conflict(owner, row, other -> other.role != LockOwner.Role.AUTOCOMMIT) != null;
  }

  /**
   * Grants row locks to an owner with the role {@link LockOwner.Role#BYPASS}, and breaks those that
   * they meet until it is closed. A {@linkplain #seal sealed} owner may not learn of that any more,
   * so its commit must come first.
   *
   * @return null, or a request that ends when those commits have; call again then
   */
  public synchronized LockRequest bypass(LockOwner owner, List<Lock> locks) {
    if (owner.closed) {
      return null;
    }
    grantAtOnce(owner, locks);
    LockRequest request = new LockRequest(owner, locks, nanoTime.getAsLong());
    if (locks.isEmpty() || findHeld(request) == null) {
      return null;
    }
    leaveQueue(owner, Outcome.WITHDRAWN);
    queue.add(request);
    owner.request = request;
    examine(request);
    settle();
    return request;
  }

  /**
   * Lets the owner's commit rely on its row locks, and returns false if they are broken. The owner
   * must not wait for a lock until it is closed or {@linkplain #unseal unsealed}.
   */
  public synchronized boolean seal(LockOwner owner) {
    owner.sealed = !owner.broken;
    return owner.sealed;
  }

  /** Takes {@link #seal} back, because the commit is not in the log after all. */
  public synchronized void unseal(LockOwner owner) {
    owner.sealed = false;
    changed.add(owner);
    settle();
  }

  /**
   * Makes row locks last until the owner is closed. Those that {@link #acquire} grants to a write
   * are otherwise released when the owner is {@linkplain #setIdle idle} again.
   */
  public synchronized void keep(LockOwner owner, List<Lock> rows) {
    if (!owner.closed) {
      for (Lock row : rows) {
        table.add(owner, row);
        owner.unused.remove(row);
      }
      owner.hasUnusedRows &= !owner.unused.isEmpty();
    }
  }

  private void grantAtOnce(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (isTentative(owner, lock)) {
        grantTentatively(owner, lock);
      } else if (lock.mode() != LockMode.RESERVED) {
        table.add(owner, lock);
      }
    }
  }

  private static boolean isTentative(LockOwner owner, Lock lock) {
    return owner.role == LockOwner.Role.READ_COMMITTED
        && lock.mode().isPinned()
        && lock.mode() != LockMode.ROW;
  }

  private void grantTentatively(LockOwner owner, Lock row) {
    if (!owner.locks.contains(row)) {
      table.add(owner, row);
      owner.unused.add(row);
      owner.hasUnusedRows = true;
    }
  }

  private void grantAfterWait(LockOwner owner, Lock lock) {
    owner.hasUnusedRows |= isTentative(owner, lock);
    table.add(owner, lock);
    owner.unused.add(lock);
    owner.hasReserved |= lock.mode() == LockMode.RESERVED;
    if (lock.mode() == LockMode.STABLE) {
      grantAfterWait(owner, new Lock(LockMode.RESERVED, lock.range()));
    }
  }

  /**
   * Returns the pinned (irrevocable) row locks that other owners hold or wait for in the table. A
   * request for several rows would starve if SKIP LOCKED took each of them as it comes free.
   */
  public synchronized List<Lock> pinnedByOthers(LockOwner owner, String tableName) {
    List<Lock> pinned = new ArrayList<>(table.pinnedByOthers(owner, tableName));
    for (LockRequest request : queue) {
      pinned.addAll(request.rowsKeptFrom(owner, tableName));
    }
    return pinned;
  }

  /**
   * Returns the stored rows of a table that other transactions at READ COMMITTED have changed.
   * Transactions that begin after a statement's first call do not count, so that its waits end.
   */
  public synchronized List<KeyRange> changedByOthers(LockOwner owner, String tableName) {
    owner.youngestAwaited = Math.min(owner.youngestAwaited, table.youngestOwner());
    return table.changedByOthers(owner, tableName);
  }

  /**
   * Marks the owner as idle, and withdraws its waiting request. The owner's locks may be revoked
   * until it is {@linkplain LockOwner#setBusy busy} again.
   *
   * @param patient whether the longer idle timeout applies
   */
  public void setIdle(LockOwner owner, BooleanSupplier patient) {
    if (owner.hasUnusedRows) {
      releaseUnusedRows(owner);
    }
    owner.unused.clear();
    owner.youngestAwaited = Long.MAX_VALUE;
    owner.setIdle(nanoTime.getAsLong(), patient);
    if (waiting > 0 || owner.hasReserved) {
      synchronized (this) {
        if (owner.request != null && owner.request.conflict != null) {
          leaveQueue(owner, Outcome.WITHDRAWN);
        }
        if (owner.hasReserved) {
          owner.hasReserved = false;
          release(owner, mode -> mode == LockMode.RESERVED);
        }
        revokeOverdue(blocker -> blocker == owner);
      }
    }
  }

  private synchronized void releaseUnusedRows(LockOwner owner) {
    if (owner.request != null && owner.request.conflict != null) {
      leaveQueue(owner, Outcome.WITHDRAWN);
    }
    owner.hasUnusedRows = false;
    if (owner.unused.stream().anyMatch(lock -> isTentative(owner, lock))) {
      table.remove(owner, lock -> isTentative(owner, lock) && owner.unused.contains(lock));
      changed.add(owner);
    }
    settle();
  }

  /** Releases each of the owner's locks whose mode matches {@code modes}. */
  public synchronized void release(LockOwner owner, Predicate<LockMode> modes) {
    table.remove(owner, lock -> modes.test(lock.mode()));
    changed.add(owner);
    settle();
  }

  /**
   * Releases all of the owner's locks and withdraws its request. The owner is granted no further
   * locks. Idempotent.
   */
  public synchronized void close(LockOwner owner) {
    owner.closed = true;
    owner.unused.clear();
    leaveQueue(owner, Outcome.WITHDRAWN);
    release(owner, mode -> true);
  }

  /**
   * Revokes the locks of owners that have been idle too long, and ends timed-out waits. Called
   * periodically by the {@link Alarm}.
   */
  public synchronized void tick() {
    alarmSet = false;
    setAlarm();
    long now = nanoTime.getAsLong();
    for (LockRequest request : List.copyOf(queue)) {
      if (request.conflict != null && request.conflict.blocker().closed) {
        // Memory has run out while the blocker released its locks.
        close(request.conflict.blocker());
      }
      long waited = now - request.sinceNanos;
      if (request.conflict == null && waited >= 2 * PINNED_WAIT_NANOS) {
        leaveQueue(request.owner, Outcome.WITHDRAWN);
      } else if (waited >= PINNED_WAIT_NANOS
          && request.conflict != null
          && request.conflict.wanted().mode() == LockMode.ROW) {
        request.conflict = null;
        request.outcome().complete(Outcome.ASK_AGAIN);
      }
    }
    revokeOverdue(blocker -> true);
  }

  private void revokeOverdue(Predicate<LockOwner> blockers) {
    for (LockRequest request : List.copyOf(queue)) {
      if (request.conflict != null
          && blockers.test(request.conflict.blocker())
          && (request.conflict.isAtGate() || isRevocable(request, request.conflict))) {
        examine(request);
      }
    }
    settle();
  }

  /**
   * Rechecks, in arrival order, the requests whose blocker has released a lock or left the queue.
   */
  private void settle() {
    for (LockOwner owner = changed.poll(); owner != null; owner = changed.poll()) {
      for (LockRequest request : queue.isEmpty() ? queue : List.copyOf(queue)) {
        if (request.conflict != null
            && (request.conflict.blocker() == owner || request.conflict.isAtGate())) {
          request.missedTurn |= request.conflict.held();
          examine(request);
        }
      }
    }
    waiting = queue.size();

    setAlarm();
  }

  private void setAlarm() {
    if (waiting > 0 && !alarmSet) {
      alarm.after(TICK_NANOS, this::tick);
      alarmSet = true;
    }
  }

  /**
   * Grants the request if possible. Otherwise records its blocker in the wait-for graph, and
   * resolves any resulting deadlock.
   */
  private void examine(LockRequest request) {
    while (request.owner.request == request) {
      boolean wasParked = request.isParked();
      request.conflict = findConflict(request, queue.lastIndexOf(request));
      if (request.isParked() && !wasParked) {
        // Those who have queued behind the request may pass it now.
        changed.add(request.owner);
      }
      if (request.conflict == null) {
        request.locks.forEach(lock -> grantAfterWait(request.owner, lock));
        leaveQueue(request.owner, Outcome.GRANTED);
      } else if (isRevocable(request, request.conflict)) {
        revocations++;
        revoke(request);
      } else {
        if (request.missedTurn && request.isParked()) {
          takeFreeRows(request);
        }
        List<LockRequest> cycle = cycleFrom(request);
        if (cycle.isEmpty() || !resolveDeadlock(cycle)) {
          return;
        }
      }
    }
  }

  /** Keeps a write of many rows from starving, since they may never all be free at once. */
  private void takeFreeRows(LockRequest request) {
    for (Lock lock : request.locks) {
      if (lock.mode().isPinned()
          && lock.mode() != LockMode.ROW
          && request.owner.role != LockOwner.Role.BYPASS
          && conflictOf(request, lock) == null) {
        grantAfterWait(request.owner, lock);
      }
    }
  }

  /**
   * Returns a conflict with a held lock or with the first {@code ahead} queued requests, or null.
   */
  private Conflict findConflict(LockRequest request, int ahead) {
    if (request.locks.get(0).mode() == LockMode.ADMISSION) {
      // Only the first in line watches the holders, so that a release rechecks one request.
      Conflict queued = findQueued(request, ahead);
      return queued != null ? queued : findHeld(request);
    }
    Conflict held = request.onlyQueues ? null : findHeld(request);
    return held != null || request.owner.role == LockOwner.Role.BYPASS
        ? held
        : findQueued(request, ahead);
  }

  private Conflict findHeld(LockRequest request) {
    for (Lock lock : request.locks) {
      Conflict conflict = conflictOf(request, lock);
      if (conflict != null) {
        return conflict;
      }
    }
    return null;
  }

  private Conflict conflictOf(LockRequest request, Lock lock) {
    // Younger owners may write other rows of a range all the time, which would starve the request.
    boolean onlyOlder = lock.isOnManyRows() && request.owner.role != LockOwner.Role.BYPASS;
    return table.conflict(
        request.owner,
        lock,
        other ->
            !request.passedHolders.contains(other)
                && (!onlyOlder || other.id() < request.owner.id()));
  }

  private Conflict findQueued(LockRequest request, int ahead) {
    for (int i = ahead - 1; i >= 0; i--) {
      LockRequest earlier = queue.get(i);
      Conflict conflict = request.conflictWith(earlier);
      if (conflict != null && !request.passes(earlier)) {
        return conflict;
      }
    }
    return null;
  }

  private boolean isRevocable(LockRequest request, Conflict conflict) {
    LockOwner.Idleness idleness = idlenessOf(conflict.blocker());
    if (idleness == null
        || request.isParked()
        || !conflict.held()
        || conflict.isPinned()
        || conflict.blocker().irrevocable) {
      return false;
    }
    long now = nanoTime.getAsLong();
    // The lock on the write connection is revoked sooner than other locks. It blocks all other
    // writers, and a transaction that loses it merely has to rerun its statements.
    boolean writer = conflict.other().mode() == LockMode.WRITER;
    boolean patient = !writer && shortIdleNanos > 0 && idleness.patient().getAsBoolean();
    return now - idleness.sinceNanos() >= (patient ? longIdleNanos : shortIdleNanos)
        || now - request.sinceNanos >= (writer ? 1 : ROW_WAIT_FACTOR) * longIdleNanos;
  }

  /** An owner that waits through another's pause counts as pausing itself. Null if it is busy. */
  private static LockOwner.Idleness idlenessOf(LockOwner owner) {
    return owner.request != null && owner.request.isParked()
        ? new LockOwner.Idleness(owner.request.sinceNanos, () -> true)
        : owner.idleness;
  }

  /**
   * Takes the conflicting locks away from the owner that blocks this request. Pinned (irrevocable)
   * locks are kept.
   */
  private void revoke(LockRequest request) {
    LockOwner blocker = request.conflict.blocker();
    table.remove(blocker, held -> !held.mode().isPinned() && request.waitsFor(held));
    blocker.revoked = true;
    changed.add(blocker);
  }

  /**
   * Returns the cycle of waiting requests that starts at {@code first}, or an empty list if there
   * is none.
   */
  private List<LockRequest> cycleFrom(LockRequest first) {
    List<LockRequest> path = new ArrayList<>();
    LockRequest next = first;
    do {
      path.add(next);
      next = next.conflict.blocker().request;
    } while (next != null && next != first && next.conflict != null && path.size() < queue.size());
    return next == first ? path : List.of();
  }

  /**
   * Breaks a deadlock by letting one request of the cycle proceed. If that request is blocked by
   * held locks, they are revoked; row locks are passed, and both owners are broken. If it is
   * blocked by an earlier request in the queue, it overtakes that request.
   *
   * <p>The request that does the least harm is chosen; on a tie, the one with the youngest blocker.
   * If no lock in the cycle can be revoked, the request that completed the cycle fails instead.
   *
   * @return whether the cycle's first request must be examined again
   */
  private boolean resolveDeadlock(List<LockRequest> cycle) {
    LockRequest winner =
        Collections.min(
            cycle,
            Comparator.comparing(LockManager::harmOfPassing)
                .thenComparingLong(request -> -request.conflict.blocker().id()));
    LockOwner victim = winner.conflict.blocker();
    if (harmOfPassing(winner) == Harm.FORBIDDEN) {
      deadlocks++;
      leaveQueue(cycle.get(0).owner, Outcome.DEADLOCK);
      return false;
    }
    if (winner.conflict.isUnused()) {
      table.remove(victim, winner.conflict.other()::equals);
      changed.add(victim);
    } else if (winner.conflict.isPinned()) {
      deadlocks++;
      victim.yieldedTo = winner.owner;
      victim.broken = true;
      winner.owner.broken = true;
      winner.passedHolders.add(victim);
      changed.add(victim);
    } else if (winner.conflict.held()) {
      deadlocks++;
      victim.yieldedTo = winner.owner;
      revoke(winner);
    } else {
      winner.passed.add(victim);
      changed.add(victim);
    }
    return winner == cycle.get(0);
  }

  /** What a blocker risks if a request passes it, from the least to the worst. */
  private enum Harm {
    NONE,
    ANOTHER_WAIT,
    RERUN,
    BROKEN_LOCK,
    ABORT,
    FORBIDDEN
  }

  private static Harm harmOfPassing(LockRequest request) {
    Conflict conflict = request.conflict;
    if (!conflict.held()) {
      return Harm.NONE;
    }
    if (conflict.isUnused()) {
      return conflict.other().mode() == LockMode.RESERVED ? Harm.ANOTHER_WAIT : Harm.NONE;
    }
    if (conflict.wanted().mode() == LockMode.RESERVED) {
      return Harm.ANOTHER_WAIT;
    }
    if (conflict.isPinned()) {
      return conflict.mayPassRow() ? Harm.BROKEN_LOCK : Harm.FORBIDDEN;
    }
    return conflict.other().mode().guardsResult() ? Harm.ABORT : Harm.RERUN;
  }

  private void leaveQueue(LockOwner owner, Outcome outcome) {
    LockRequest request = owner.request;
    if (request != null) {
      queue.remove(queue.lastIndexOf(request));
      owner.request = null;
      request.conflict = null;
      request.outcome().complete(outcome);
      changed.add(owner);
    }
  }

  /** What the owner waits for; null if it does not wait. */
  public synchronized Wait waitOf(LockOwner owner) {
    Conflict conflict = owner.request == null ? null : owner.request.conflict;
    if (conflict == null) {
      return null;
    }
    Lock named = conflict.wanted().range().table() == null ? conflict.other() : conflict.wanted();
    return new Wait(
        conflict.blocker().id(),
        conflict.wanted().mode(),
        named.describe(),
        owner.request.sinceNanos);
  }

  /** Whether a request other than FOR UPDATE waits for one of the owner's locks. */
  public boolean isWaitedFor(LockOwner owner) {
    if (waiting == 0) {
      return false;
    }
    synchronized (this) {
      return queue.stream()
          .map(request -> request.conflict)
          .anyMatch(conflict ->
              conflict != null
                  && conflict.isWith(owner)
                  && (!conflict.isPinned() || conflict.mayPassRow()));
    }
  }

  /** Returns the number of waiting requests. */
  public synchronized long waiting() {
    return queue.stream().filter(request -> request.conflict != null).count();
  }

  /** How often locks were revoked from an idle owner. */
  public synchronized long revocations() {
    return revocations;
  }

  public synchronized long deadlocks() {
    return deadlocks;
  }
}
