package dev.lockstep.server.lock;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A waiting request for one or more locks. The locks are granted all together or not at all. */
public final class LockRequest {
  /** How a wait has ended. */
  public enum Outcome {
    GRANTED,
    /**
     * The request failed because waiting would cause a deadlock that cannot be resolved by taking a
     * lock away from its holder.
     */
    DEADLOCK,
    /**
     * The wait has ended, but the row is still locked. If the lock is requested again soon, the
     * request keeps its place in the queue.
     */
    ASK_AGAIN,
    WITHDRAWN
  }

  /**
   * Why a request waits.
   *
   * @param wanted the lock of the request
   * @param other the conflicting lock of the blocker
   * @param held whether the blocker holds that lock, or has only asked for it earlier
   */
  record Conflict(LockOwner blocker, Lock wanted, Lock other, boolean held) {
    boolean isPinned() {
      return held && other.mode().isPinned();
    }

    /** Whether the blocker holds the lock only for a statement that it must run again anyway. */
    boolean isUnused() {
      return held && other.mode().isOfStatement() && blocker.unused.contains(other);
    }
  }

  final LockOwner owner;
  final List<Lock> locks;
  final long sinceNanos;

  /** A Bloom filter of the tables of the locks. Requests without a common bit cannot conflict. */
  private long tables;

  /**
   * This request does not have to queue behind the requests of these lock owners. An owner is added
   * when waiting behind it would cause a deadlock.
   */
  final Set<LockOwner> passed = new HashSet<>(0);

  /**
   * Whom this request is waiting for, and for which lock. These conflicts form the wait-for graph.
   * Null after a wait has ended with {@link Outcome#ASK_AGAIN}, until the lock is requested again.
   */
  Conflict conflict;

  /** Whether a blocker has released locks, and this request still waits. */
  boolean missedTurn;

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  LockRequest(LockOwner owner, List<Lock> locks, long sinceNanos) {
    this.owner = owner;
    this.locks = locks;
    this.sinceNanos = sinceNanos;
    for (Lock lock : locks) {
      String table = lock.range().table();
      tables |= table == null ? -1L : 1L << table.hashCode();
    }
  }

  /**
   * Whether a later change must wait because it would block one of this request's locks. A stream
   * of changes could otherwise starve the request. Changes may pass during its first wait, so that
   * one slow blocker does not stall them all.
   */
  boolean holdsBack(Lock later, Lock own) {
    return missedTurn && later.mode() == LockMode.CHANGE && own.waitsFor(later);
  }

  /** Whether this request overtakes an earlier one, because waiting behind it would deadlock. */
  boolean passes(LockRequest earlier) {
    return passed.contains(earlier.owner)
        || (earlier.conflict != null && earlier.conflict.blocker() == owner);
  }

  /**
   * Returns the future outcome of the wait. The future is completed under the lock manager's
   * monitor, so its callbacks must not block.
   */
  public CompletableFuture<Outcome> outcome() {
    return outcome;
  }

  /**
   * Returns a conflict between this request and an earlier queued request, or null if there is
   * none.
   */
  Conflict conflictWith(LockRequest earlier) {
    if ((tables & earlier.tables) == 0) {
      return null;
    }
    for (Lock wanted : locks) {
      // A commit lock never waits for queued requests, because the sooner a commit finishes, the
      // sooner its locks are free. Every other lock waits behind any earlier request that it
      // conflicts with, even a commit's.
      for (int i = 0; wanted.mode() != LockMode.COMMIT && i < earlier.locks.size(); i++) {
        if (wanted.waitsFor(earlier.locks.get(i))
            || earlier.holdsBack(wanted, earlier.locks.get(i))) {
          return new Conflict(earlier.owner, wanted, earlier.locks.get(i), false);
        }
      }
    }
    return null;
  }
}
