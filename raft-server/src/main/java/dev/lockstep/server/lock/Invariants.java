package dev.lockstep.server.lock;

import static com.google.common.base.Verify.verify;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the lock table after each operation, if a test has asked for it. Otherwise an operation
 * pays for reading one field. Not thread-safe.
 */
final class Invariants {
  /** The system property that switches the checks on for all lock managers. */
  static final String PROPERTY = "lockstep.invariants";

  /** A table with more locks is checked less often, so that the time stays linear. */
  private static final int LOCKS_MAX = 128;

  private final HeldLocks held;
  private final WaitQueue queue;
  private boolean areOn = Boolean.getBoolean(PROPERTY);
  private int operationsToSkip;

  Invariants(HeldLocks held, WaitQueue queue) {
    this.held = held;
    this.queue = queue;
  }

  void switchOn() {
    areOn = true;
  }

  /**
   * Call at the end of each operation.
   *
   * @param actor the owner that the operation was for, or null
   */
  void check(LockOwner actor) {
    if (!areOn || operationsToSkip-- > 0) {
      return;
    }
    Set<Held> granted =
        Stream.concat(held.ranges.stream(), held.rows.stream()).collect(Collectors.toSet());
    operationsToSkip = granted.size() < LOCKS_MAX ? 0 : granted.size();
    Set<LockOwner> owners = new HashSet<>();
    if (actor != null) {
      owners.add(actor);
    }
    for (Held each : granted) {
      verify(each.owner().locks.contains(each.lock()), "the owner has forgotten %s", each.lock());
      owners.add(each.owner());
    }
    for (LockOwner owner : owners) {
      verify(!owner.closed || owner.locks.isEmpty(), "a closed owner has locks");
      for (Lock lock : owner.locks) {
        verify(
            lock.mode() == LockMode.ROW
                ? held.rows.isOnlyOwner(owner, lock)
                : granted.contains(new Held(owner, lock)),
            "the table has lost %s",
            lock);
      }
    }
    held.rows.checkInvariants();
    queue.checkInvariants();
  }
}
