package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest.Conflict;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * All granted locks. A row lock and a range lock never conflict, so each kind has its own table.
 * Not thread-safe.
 */
final class HeldLocks {
  final RangeLockTable ranges = new RangeLockTable();
  final RowLockTable rows = new RowLockTable();

  /** Grants a lock that lasts until it is removed. */
  void add(LockOwner owner, Lock lock) {
    if (!lock.mode().isHeld() || !owner.locks.add(lock)) {
      return;
    }
    if (lock.mode().isPinned()) {
      rows.add(new Held(owner, lock));
    } else {
      ranges.add(new Held(owner, lock));
    }
  }

  void grantAtOnce(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (owner.takesTentatively(lock) && !owner.locks.contains(lock)) {
        add(owner, lock);
        owner.unused.add(lock);
        owner.hasUnusedRows = true;
      } else if (lock.mode() != LockMode.RESERVED) {
        add(owner, lock);
      }
    }
  }

  void grantAfterWait(LockOwner owner, Lock lock) {
    owner.hasUnusedRows |= owner.takesTentatively(lock);
    add(owner, lock);
    owner.unused.add(lock);
    owner.hasReserved |= lock.mode() == LockMode.RESERVED;
    if (lock.mode() == LockMode.STABLE) {
      grantAfterWait(owner, new Lock(LockMode.RESERVED, lock.range()));
    }
  }

  /** Removes those of an owner's locks that the filter accepts. */
  void remove(LockOwner owner, Predicate<Lock> filter) {
    Set<Object> cleaned = Collections.newSetFromMap(new IdentityHashMap<>(8));
    Predicate<Held> ofOwner = held -> held.owner() == owner && filter.test(held.lock());
    for (Iterator<Lock> each = owner.locks.iterator(); each.hasNext(); ) {
      Lock lock = each.next();
      if (!filter.test(lock)) {
        continue;
      }
      if (lock.mode().isPinned()) {
        rows.remove(owner, lock, ofOwner, cleaned);
      } else {
        ranges.remove(lock, ofOwner, cleaned);
      }
      // The owner forgets the lock last, so that a release without memory can be repeated.
      each.remove();
    }
  }

  /**
   * Returns a conflict between the wanted lock and a lock that another owner holds, or null.
   *
   * @param counts accepts the owners whose row locks of READ COMMITTED count
   */
  Conflict conflict(LockOwner owner, Lock wanted, Predicate<LockOwner> counts) {
    Held found =
        wanted.mode().isPinned()
            ? rows.blockerOf(owner, wanted, counts)
            : ranges.blockerOf(owner, wanted);
    return found == null ? null : new Conflict(found.owner(), wanted, found.lock(), true);
  }

  /** Whether no lock of another owner conflicts with these. */
  boolean areFree(LockOwner owner, List<Lock> locks) {
    for (Lock lock : locks) {
      if (conflict(owner, lock, other -> true) != null) {
        return false;
      }
    }
    return true;
  }

  /** Whether the owner would have to wait for another transaction to get this row lock. */
  boolean isTaken(LockOwner owner, Lock row) {
    return rows.blockerOf(owner, row, other -> other.role != Role.AUTOCOMMIT) != null;
  }
}
