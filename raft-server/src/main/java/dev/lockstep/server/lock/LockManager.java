package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockRequest.Conflict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Grants locks of two kinds, whose requests wait in one queue, so that a deadlock is found whatever
 * it consists of.
 *
 * <p><i>Range locks</i> are advice: correctness comes from validating each commit when its log
 * entry is applied. So they can be revoked when their owner has been idle for too long, or to
 * resolve a deadlock. <i>Row locks</i> are {@linkplain LockMode#isPinned pinned}, and {@link #rows}
 * has their further operations. Thread-safe; never blocks.
 */
public final class LockManager {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * A description of a lock wait.
   *
   * @param resource a human-readable name of the locked resource
   */
  public record Wait(long blockerId, LockMode mode, String resource, long sinceNanos) {}

  private final LongSupplier nanoTime;
  private final HeldLocks held = new HeldLocks();
  private final WaitQueue queue;
  private final Invariants invariants;
  private final RowLockManager rows;

  /**
   * Creates a lock manager.
   *
   * @param shortIdleMillis how long an owner may be idle before its locks are revoked
   * @param longIdleMillis the same limit for an owner marked as {@code patient} in {@link #setIdle}
   */
  public LockManager(
      LongSupplier nanoTime, Alarm alarm, long shortIdleMillis, long longIdleMillis) {
    this.nanoTime = nanoTime;
    Revocation revocation = new Revocation(held, nanoTime, shortIdleMillis, longIdleMillis);
    this.queue =
        new WaitQueue(held, revocation, nanoTime, () -> alarm.after(TICK_NANOS, this::tick));
    this.invariants = new Invariants(held, queue);
    this.rows = new RowLockManager(this, held, queue, invariants);
  }

  public RowLockManager rows() {
    return rows;
  }

  /** Makes each further operation check the invariants, and throw if one is violated. For tests. */
  public synchronized void checkInvariants() {
    invariants.switchOn();
  }

  /**
   * Requests locks, replacing any earlier request of the same owner.
   *
   * @return null if the locks were granted or the owner is closed, otherwise the request, which may
   *     already have completed
   */
  public synchronized LockRequest acquire(LockOwner owner, List<Lock> locks) {
    LockRequest request = queue.acquire(owner, locks, /* onlyQueues= */ false);
    invariants.check(owner);
    return request;
  }

  /**
   * Grants the locks immediately, even if other owners hold conflicting locks. The exception is FOR
   * UPDATE: if one of its rows is {@linkplain RowLockManager#isTaken taken}, nothing is granted and
   * false is returned.
   */
  public synchronized boolean acquireAtOnce(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (lock.mode() == LockMode.ROW && held.isTaken(owner, lock)) {
        return false;
      }
    }
    if (!owner.closed) {
      held.grantAtOnce(owner, locks);
    }
    invariants.check(owner);
    return true;
  }

  /**
   * Marks the owner as idle, and withdraws its waiting request. The owner's locks may be revoked
   * until it is {@linkplain LockOwner#setBusy busy} again.
   *
   * @param patient whether the longer idle timeout applies
   */
  public void setIdle(LockOwner owner, BooleanSupplier patient) {
    if (owner.hasUnusedRows) {
      rows.releaseUnused(owner);
    }
    owner.unused.clear();
    owner.youngestAwaited = Long.MAX_VALUE;
    owner.setIdle(nanoTime.getAsLong(), patient);
    if (!queue.isEmpty() || owner.hasReserved) {
      synchronized (this) {
        queue.stopWaiting(owner);
        if (owner.hasReserved) {
          owner.hasReserved = false;
          queue.release(owner, lock -> lock.mode() == LockMode.RESERVED);
        }
        queue.revokeOverdue(blocker -> blocker == owner);
        invariants.check(owner);
      }
    }
  }

  /** Releases each of the owner's locks whose mode matches {@code modes}. */
  public synchronized void release(LockOwner owner, Predicate<LockMode> modes) {
    queue.release(owner, lock -> modes.test(lock.mode()));
    invariants.check(owner);
  }

  /**
   * Releases all of the owner's locks and withdraws its request. The owner is granted no further
   * locks. Idempotent.
   */
  public synchronized void close(LockOwner owner) {
    queue.close(owner);
    invariants.check(owner);
  }

  /**
   * Revokes the locks of owners that have been idle too long, and ends timed-out waits. Called
   * periodically by the {@link Alarm}.
   */
  public synchronized void tick() {
    queue.tick();
    invariants.check(null);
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
    if (queue.isEmpty()) {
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
    return queue.revocations();
  }

  public synchronized long deadlocks() {
    return queue.deadlocks();
  }
}
