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
     * The request failed because waiting would cause a deadlock, and none of the locks involved can
     * be revoked.
     */
    DEADLOCK,
    /** The row is still locked. The request keeps its place if the owner asks again soon. */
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
  }

  final LockOwner owner;
  final List<Lock> locks;
  final long sinceNanos;

  /**
   * The owners whose earlier requests this request may overtake in the queue, to resolve a
   * deadlock.
   */
  final Set<LockOwner> passed = new HashSet<>(0);

  /**
   * The conflict that blocks this request, which is its edge in the wait-for graph. Null between
   * {@link Outcome#ASK_AGAIN} and the owner's retry.
   */
  Conflict conflict;

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  LockRequest(LockOwner owner, List<Lock> locks, long sinceNanos) {
    this.owner = owner;
    this.locks = locks;
    this.sinceNanos = sinceNanos;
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
    for (Lock wanted : locks) {
      // A commit lock skips the queue, because finishing the commit frees locks. Any other lock
      // waits for conflicting earlier requests, including queued commits.
      for (int i = 0; wanted.mode() != LockMode.COMMIT && i < earlier.locks.size(); i++) {
        if (wanted.waitsFor(earlier.locks.get(i))) {
          return new Conflict(earlier.owner, wanted, earlier.locks.get(i), false);
        }
      }
    }
    return null;
  }
}
