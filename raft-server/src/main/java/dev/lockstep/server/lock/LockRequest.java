package dev.lockstep.server.lock;

import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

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

    /** Whether the request waits for any one holder of an admission lock, not just the blocker. */
    boolean isAtGate() {
      return held && wanted.mode() == LockMode.ADMISSION;
    }

    boolean isWith(LockOwner someOwner) {
      return blocker == someOwner || (isAtGate() && someOwner.locks.contains(other));
    }

    /** Whether the blocker holds the lock only for a statement that it must run again anyway. */
    boolean isUnused() {
      boolean isTentative =
          other.mode().isOfStatement() || (other.mode().isPinned() && other.mode() != LockMode.ROW);
      return held && isTentative && blocker.unused.contains(other);
    }

    /**
     * Whether a deadlock may let the request pass a row lock. FOR UPDATE passes only shared ones.
     */
    boolean mayPassRow() {
      return isPinned() && (wanted.mode() != LockMode.ROW || other.mode() == LockMode.SHARED_ROW);
    }
  }

  final LockOwner owner;
  final List<Lock> locks;
  final long sinceNanos;
  private final RangeIndex<Lock> byRange;
  private final Map<Lock.Row, Lock> byRow = new HashMap<>();

  /** The owners whose row locks this request passes, because waiting would cause a deadlock. */
  final Set<LockOwner> passedHolders = new HashSet<>(0);

  /** Whether this request only queues behind others, and ignores the locks that are held. */
  boolean onlyQueues;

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
    this.byRange = new RangeIndex<>(locks, Lock::range);
    this.sinceNanos = sinceNanos;
    for (Lock lock : locks) {
      if (lock.mode() == LockMode.ROW) {
        byRow.put(lock.row(), lock);
      }
    }
  }

  /**
   * Returns one of this request's locks that shares a row with {@code other} and passes the filter,
   * or null.
   */
  Lock find(Lock other, Predicate<Lock> filter) {
    Lock sameRow = other.mode() == LockMode.ROW ? byRow.get(other.row()) : null;
    return sameRow != null && filter.test(sameRow) ? sameRow : byRange.find(other.range(), filter);
  }

  /**
   * Whether a later request must queue behind one of this request's locks. That includes a change
   * that would block the lock, since a stream of changes could otherwise starve the request.
   * Changes may pass during its first wait, so that one slow blocker does not stall them all.
   */
  boolean holdsBack(Lock later, Lock own) {
    if (own.mode().isPinned() && own.mode() != LockMode.ROW) {
      return false;
    }
    return (own.mode() != LockMode.RESERVED && later.waitsFor(own))
        || (missedTurn && later.mode() == LockMode.CHANGE && own.waitsFor(later));
  }

  /** Whether this is a write or FOR SHARE that waits for a row, which may take minutes. */
  boolean isParked() {
    return conflict != null && conflict.isPinned() && conflict.wanted().mode() != LockMode.ROW;
  }

  boolean waitsFor(Lock held) {
    return find(held, wanted -> wanted.waitsFor(held)) != null;
  }

  /**
   * Returns the wanted rows of a table, or none if this request waits for a row of {@code other}.
   */
  List<Lock> rowsKeptFrom(LockOwner other, String table) {
    if (other == owner
        || byRow.isEmpty()
        || other.locks.stream().anyMatch(held -> held.mode().isPinned() && waitsFor(held))) {
      return List.of();
    }
    return byRow.values().stream().filter(row -> table.equals(row.range().table())).toList();
  }

  /** Whether this request overtakes an earlier one, because waiting behind it would deadlock. */
  boolean passes(LockRequest earlier) {
    return passed.contains(earlier.owner)
        || (earlier.conflict != null && earlier.conflict.blocker() == owner)
        || owner.locks.stream().anyMatch(held -> !held.mode().isPinned() && earlier.waitsFor(held));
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
   * none. Nobody queues behind a {@linkplain #isParked parked} request.
   */
  Conflict conflictWith(LockRequest earlier) {
    if (owner.role == LockOwner.Role.AUTOCOMMIT) {
      return turnAfter(earlier);
    }
    if (earlier.isParked() || !byRange.mayShareTable(earlier.byRange)) {
      return null;
    }
    for (Lock wanted : locks) {
      // A commit lock never waits for queued requests, because the sooner a commit finishes, the
      // sooner its locks are free. Every other lock waits behind any earlier request that it
      // conflicts with, even a commit's.
      if (wanted.mode() == LockMode.COMMIT) {
        continue;
      }
      Lock other = earlier.find(wanted, lock -> earlier.holdsBack(wanted, lock));
      if (other != null) {
        return new Conflict(earlier.owner, wanted, other, false);
      }
    }
    return null;
  }

  /** Autocommit writes overlap in time, so they would starve a transaction that waits for them. */
  private Conflict turnAfter(LockRequest earlier) {
    Conflict waits = earlier.conflict;
    if (waits == null || !waits.held() || waits.blocker().role != LockOwner.Role.AUTOCOMMIT) {
      return null;
    }
    return locks.stream()
        .filter(waits.wanted()::excludesRow)
        .findFirst()
        .map(wanted -> new Conflict(earlier.owner, wanted, waits.wanted(), false))
        .orElse(null);
  }
}
