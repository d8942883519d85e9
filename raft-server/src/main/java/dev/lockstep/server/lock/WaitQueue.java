package dev.lockstep.server.lock;

import static com.google.common.base.Verify.verify;

import dev.lockstep.server.lock.LockRequest.Conflict;
import dev.lockstep.server.lock.LockRequest.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests that wait for locks of either kind, in arrival order. Each has one edge in the
 * wait-for graph, and is rechecked when its blocker releases a lock or leaves the queue. Not
 * thread-safe, except where noted.
 */
final class WaitQueue {
  /**
   * How long a request waits for a row that is locked with FOR UPDATE before it is told to retry.
   * Its place in the queue is then kept for the same time again, so that the retry does not lose
   * its turn.
   */
  private static final long PINNED_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final HeldLocks held;
  private final Revocation revocation;
  private final Deadlocks deadlocks;
  private final LongSupplier nanoTime;

  /** Asks for a later call of {@link #tick}. */
  private final Runnable alarm;

  private final List<LockRequest> queue = new ArrayList<>();

  /**
   * The owners that have released a lock or left the queue. The requests that wait for them must be
   * rechecked.
   */
  private final Queue<LockOwner> changed = new ArrayDeque<>();

  private volatile int waiting;

  private boolean alarmSet;
  private long revocations;

  WaitQueue(HeldLocks held, Revocation revocation, LongSupplier nanoTime, Runnable alarm) {
    this.held = held;
    this.revocation = revocation;
    this.deadlocks = new Deadlocks(held, revocation);
    this.nanoTime = nanoTime;
    this.alarm = alarm;
  }

  /**
   * See {@link LockManager#acquire}.
   *
   * @param onlyQueues whether the request ignores the locks that are held
   */
  LockRequest acquire(LockOwner owner, List<Lock> locks, boolean onlyQueues) {
    if (owner.closed) {
      return null;
    } else if (!mayQueue(owner) && held.areFree(owner, locks)) {
      held.grantAtOnce(owner, locks);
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
      held.grantAtOnce(owner, missing);
      return null;
    }
    boolean pins = missing.stream().anyMatch(lock -> lock.mode() == LockMode.ROW);
    boolean asksAgain = owner.request != null && owner.request.conflict == null;
    if (asksAgain && !pins && findConflict(request, 0) == null) {
      // The owner is retrying a statement that had to wait for a row lock, and first needs these
      // other locks. Grant them, but leave its earlier request in the queue, so that it keeps its
      // turn for the row.
      held.grantAtOnce(owner, missing);
      return null;
    }
    if (owner.request != null && pins) {
      queue.set(queue.indexOf(owner.request), request);
      changed.add(owner);
    } else {
      leave(owner, Outcome.WITHDRAWN);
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

  /** Returns a request that ends when nobody else holds locks against those the owner has. */
  LockRequest awaitHolders(LockOwner owner, List<Lock> locks) {
    LockRequest request = new LockRequest(owner, locks, nanoTime.getAsLong());
    if (locks.isEmpty() || findHeld(request) == null) {
      return null;
    }
    leave(owner, Outcome.WITHDRAWN);
    queue.add(request);
    owner.request = request;
    examine(request);
    settle();
    return request;
  }

  /** Releases some of an owner's locks. */
  void release(LockOwner owner, Predicate<Lock> filter) {
    held.remove(owner, filter);
    recheckWaitersOf(owner);
  }

  void recheckWaitersOf(LockOwner owner) {
    changed.add(owner);
    settle();
  }

  /** Withdraws the owner's request, unless it only keeps a place. Call {@link #settle} next. */
  void stopWaiting(LockOwner owner) {
    if (owner.request != null && owner.request.conflict != null) {
      leave(owner, Outcome.WITHDRAWN);
    }
  }

  void close(LockOwner owner) {
    owner.closed = true;
    owner.unused.clear();
    leave(owner, Outcome.WITHDRAWN);
    release(owner, lock -> true);
  }

  /** Revokes the locks of owners that have been idle too long, and ends timed-out waits. */
  void tick() {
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
        leave(request.owner, Outcome.WITHDRAWN);
      } else if (waited >= PINNED_WAIT_NANOS
          && request.conflict != null
          && request.conflict.wanted().mode() == LockMode.ROW) {
        request.conflict = null;
        request.outcome().complete(Outcome.ASK_AGAIN);
      }
    }
    revokeOverdue(blocker -> true);
  }

  void revokeOverdue(Predicate<LockOwner> blockers) {
    for (LockRequest request : List.copyOf(queue)) {
      if (request.conflict != null
          && blockers.test(request.conflict.blocker())
          && (request.conflict.isAtGate() || revocation.isDue(request))) {
        examine(request);
      }
    }
    settle();
  }

  /**
   * Rechecks, in arrival order, the requests whose blocker has released a lock or left the queue.
   */
  void settle() {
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
      alarm.run();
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
        request.locks.forEach(lock -> held.grantAfterWait(request.owner, lock));
        leave(request.owner, Outcome.GRANTED);
      } else if (revocation.isDue(request)) {
        revocations++;
        revocation.revoke(request);
        changed.add(request.conflict.blocker());
      } else {
        if (request.missedTurn && request.isParked()) {
          takeFreeRows(request);
        }
        List<LockRequest> cycle = Deadlocks.cycleFrom(request, queue.size());
        if (cycle.isEmpty() || !resolveDeadlock(cycle)) {
          return;
        }
      }
    }
  }

  /** Returns whether the cycle's first request must be examined again. */
  private boolean resolveDeadlock(List<LockRequest> cycle) {
    LockRequest winner = deadlocks.resolve(cycle);
    if (winner == null) {
      leave(cycle.getFirst().owner, Outcome.DEADLOCK);
      return false;
    }
    changed.add(winner.conflict.blocker());
    return winner == cycle.getFirst();
  }

  /** Keeps a write of many rows from starving, since they may never all be free at once. */
  private void takeFreeRows(LockRequest request) {
    for (Lock lock : request.locks) {
      if (lock.mode().isPinned()
          && lock.mode() != LockMode.ROW
          && request.owner.role != LockOwner.Role.BYPASS
          && conflictOf(request, lock) == null) {
        held.grantAfterWait(request.owner, lock);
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
    Conflict holder = request.onlyQueues ? null : findHeld(request);
    return holder != null || request.owner.role == LockOwner.Role.BYPASS
        ? holder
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
    return held.conflict(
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

  private void leave(LockOwner owner, Outcome outcome) {
    LockRequest request = owner.request;
    if (request != null) {
      queue.remove(queue.lastIndexOf(request));
      owner.request = null;
      request.conflict = null;
      request.outcome().complete(outcome);
      changed.add(owner);
    }
  }

  Stream<LockRequest> stream() {
    return queue.stream();
  }

  /** Thread-safe. */
  boolean isEmpty() {
    return waiting == 0;
  }

  long revocations() {
    return revocations;
  }

  long deadlocks() {
    return deadlocks.count();
  }

  /** Checks that no request is forgotten, waits without a reason, or is in a cycle. */
  void checkInvariants() {
    verify(changed.isEmpty() && waiting == queue.size(), "the queue has not settled");
    verify(queue.isEmpty() || alarmSet, "no alarm is set");
    verify(Set.copyOf(queue).size() == queue.size(), "a request is queued twice");
    for (LockRequest request : queue) {
      Conflict conflict = request.conflict;
      verify(request.owner.request == request && !request.owner.closed, "a request has no owner");
      // A waiter that gives up cancels the outcome at any time, and leaves the queue later.
      verify(
          request.outcome().isDone() == (conflict == null) || request.outcome().isCancelled(),
          "a request has the wrong outcome");
      if (conflict != null) {
        LockOwner blocker = conflict.blocker();
        verify(
            conflict.held() ? blocker.locks.contains(conflict.other()) : blocker.request != null,
            "a request waits for %s, which is gone",
            conflict.other());
        verify(Deadlocks.cycleFrom(request, queue.size()).isEmpty(), "a deadlock is left");
      }
    }
  }
}
