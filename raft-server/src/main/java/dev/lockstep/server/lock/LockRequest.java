package dev.lockstep.server.lock;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A request for locks that has to wait. It gets all of them or none. */
public final class LockRequest {
  /** How a wait has ended. */
  public enum Outcome {
    GRANTED,
    /** It is part of a cycle of pinned locks. */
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

  /** The owners whose earlier requests it may pass, to resolve a deadlock. */
  final Set<LockOwner> passed = new HashSet<>(0);

  /** The request's edge in the wait-for graph; null while the owner is away to ask again. */
  Conflict conflict;

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  LockRequest(LockOwner owner, List<Lock> locks, long sinceNanos) {
    this.owner = owner;
    this.locks = locks;
    this.sinceNanos = sinceNanos;
  }

  /** Completed with the lock manager's monitor held, so it must have no callbacks that block. */
  public CompletableFuture<Outcome> outcome() {
    return outcome;
  }

  /** A conflict of one of its locks with those of an earlier request, or null. */
  Conflict conflictWith(LockRequest earlier) {
    for (Lock wanted : locks) {
      // Readers queue behind a commit, but a commit, which frees locks, queues behind nobody.
      for (int i = 0; wanted.mode() != LockMode.COMMIT && i < earlier.locks.size(); i++) {
        if (wanted.waitsFor(earlier.locks.get(i))) {
          return new Conflict(earlier.owner, wanted, earlier.locks.get(i), false);
        }
      }
    }
    return null;
  }
}
