package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockRequest.Conflict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Finds and breaks the cycles of the wait-for graph, whose edges are waits for row locks and for
 * range locks alike. Not thread-safe.
 */
final class Deadlocks {
  /** What a blocker risks if a request passes it, from the least to the worst. */
  private enum Harm {
    NONE,
    ANOTHER_WAIT,
    RERUN,
    BROKEN_LOCK,
    ABORT,
    FORBIDDEN
  }

  private final HeldLocks held;
  private final Revocation revocation;
  private long count;

  Deadlocks(HeldLocks held, Revocation revocation) {
    this.held = held;
    this.revocation = revocation;
  }

  /** Returns how many deadlocks have cost somebody a lock or a request. */
  long count() {
    return count;
  }

  /**
   * Returns the cycle of waiting requests that starts at {@code first}, or an empty list.
   *
   * @param waiters the number of all requests
   */
  static List<LockRequest> cycleFrom(LockRequest first, int waiters) {
    List<LockRequest> path = new ArrayList<>();
    LockRequest next = first;
    do {
      path.add(next);
      next = next.conflict.blocker().request;
    } while (next != null && next != first && next.conflict != null && path.size() < waiters);
    return next == first ? path : List.of();
  }

  /**
   * Breaks a deadlock by letting one request of the cycle pass its blocker. Range locks in its way
   * are revoked. Row locks are passed, and both owners are broken. An earlier request in the queue
   * is overtaken.
   *
   * <p>The request that does the least harm is chosen; on a tie, the one with the youngest blocker.
   *
   * @return that request, or null if none may pass. One of them must fail then
   */
  LockRequest resolve(List<LockRequest> cycle) {
    LockRequest winner =
        Collections.min(
            cycle,
            Comparator.comparing(Deadlocks::harmOfPassing)
                .thenComparingLong(request -> -request.conflict.blocker().id()));
    LockOwner victim = winner.conflict.blocker();
    if (harmOfPassing(winner) == Harm.FORBIDDEN) {
      count++;
      return null;
    }
    if (winner.conflict.isUnused()) {
      held.remove(victim, winner.conflict.other()::equals);
    } else if (winner.conflict.isPinned()) {
      count++;
      victim.yieldedTo = winner.owner;
      victim.broken = true;
      winner.owner.broken = true;
      winner.passedHolders.add(victim);
    } else if (winner.conflict.held()) {
      count++;
      victim.yieldedTo = winner.owner;
      revocation.revoke(winner);
    } else {
      winner.passed.add(victim);
    }
    return winner;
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
}
