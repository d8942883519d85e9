package dev.lockstep.server.lock;

import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.ArrayList;
import java.util.List;

/**
 * What only row locks need. They are requested and released through the {@link LockManager}, whose
 * monitor guards this class too.
 *
 * <p>A row lock is never revoked. If a deadlock or a {@linkplain #bypass bypass} passes it, its
 * owner counts as {@linkplain LockOwner#isBroken broken}, and must not rely on it. Thread-safe;
 * never blocks.
 */
public final class RowLockManager {
  private final LockManager monitor;
  private final HeldLocks held;
  private final WaitQueue queue;
  private final Invariants invariants;

  RowLockManager(LockManager monitor, HeldLocks held, WaitQueue queue, Invariants invariants) {
    this.monitor = monitor;
    this.held = held;
    this.queue = queue;
    this.invariants = invariants;
  }

  /**
   * Requests the ranges that an autocommit write may touch. It waits only for its turn after the
   * transactions that wait for such writes, whatever locks are held.
   */
  public LockRequest acquireInTurn(LockOwner owner, List<Lock> locks) {
    synchronized (monitor) {
      LockRequest request = queue.acquire(owner, locks, /* onlyQueues= */ true);
      invariants.check(owner);
      return request;
    }
  }

  /**
   * Makes row locks last until the owner is closed. Those that a write has acquired are otherwise
   * released when the owner is {@linkplain LockManager#setIdle idle} again.
   */
  public void keep(LockOwner owner, List<Lock> rows) {
    synchronized (monitor) {
      if (!owner.closed) {
        for (Lock row : rows) {
          held.add(owner, row);
          owner.unused.remove(row);
        }
        owner.hasUnusedRows &= !owner.unused.isEmpty();
      }
      invariants.check(owner);
    }
  }

  /** Releases the locks that the owner's request has acquired and not kept. */
  void releaseUnused(LockOwner owner) {
    synchronized (monitor) {
      queue.stopWaiting(owner);
      owner.hasUnusedRows = false;
      if (owner.unused.stream().anyMatch(owner::takesTentatively)) {
        queue.release(owner, lock -> owner.takesTentatively(lock) && owner.unused.contains(lock));
      } else {
        queue.settle();
      }
      invariants.check(owner);
    }
  }

  /**
   * Grants row locks to an owner with the role {@link LockOwner.Role#BYPASS}, and breaks those that
   * they meet until it is closed. A {@linkplain #seal sealed} owner may not learn of that any more,
   * so its commit must come first.
   *
   * @return null, or a request that ends when those commits have; call again then
   */
  public LockRequest bypass(LockOwner owner, List<Lock> locks) {
    synchronized (monitor) {
      if (owner.closed) {
        return null;
      }
      held.grantAtOnce(owner, locks);
      LockRequest request = queue.awaitHolders(owner, locks);
      invariants.check(owner);
      return request;
    }
  }

  /**
   * Lets the owner's commit rely on its row locks, and returns false if they are broken. The owner
   * must not wait for a lock until it is closed or {@linkplain #unseal unsealed}.
   */
  public boolean seal(LockOwner owner) {
    synchronized (monitor) {
      owner.sealed = !owner.broken;
      invariants.check(owner);
      return owner.sealed;
    }
  }

  /** Takes {@link #seal} back, because the commit is not in the log after all. */
  public void unseal(LockOwner owner) {
    synchronized (monitor) {
      owner.sealed = false;
      queue.recheckWaitersOf(owner);
      invariants.check(owner);
    }
  }

  /** Whether the owner would have to wait for another transaction to get these row locks. */
  public boolean isTaken(LockOwner owner, List<Lock> rows) {
    synchronized (monitor) {
      return rows.stream().anyMatch(row -> held.isTaken(owner, row));
    }
  }

  /** Whether a transaction at READ COMMITTED has locked a stored row against one of these locks. */
  public boolean hasLockedRow(List<Lock> locks) {
    synchronized (monitor) {
      return locks.stream().anyMatch(held.rows::hasLockedRow);
    }
  }

  /**
   * Returns the row locks that other owners hold or wait for in the table. A request for several
   * rows would starve if SKIP LOCKED took each of them as it comes free.
   */
  public List<Lock> pinnedByOthers(LockOwner owner, String table) {
    synchronized (monitor) {
      List<Lock> pinned = new ArrayList<>(held.rows.heldByOthers(owner, table));
      queue.stream().forEach(request -> pinned.addAll(request.rowsKeptFrom(owner, table)));
      return pinned;
    }
  }

  /**
   * Returns the stored rows of a table that other transactions at READ COMMITTED have changed.
   * Transactions that begin after a statement's first call do not count, so that its waits end.
   */
  public List<KeyRange> changedByOthers(LockOwner owner, String table) {
    synchronized (monitor) {
      owner.youngestAwaited = Math.min(owner.youngestAwaited, held.rows.youngestOwner());
      return held.rows.changedByOthers(owner, table);
    }
  }
}
