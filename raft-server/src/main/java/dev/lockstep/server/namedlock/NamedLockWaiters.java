package dev.lockstep.server.namedlock;

import dev.lockstep.server.apply.CommittedSessions;
import dev.lockstep.server.apply.ReplicaListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * FIFO queues of the requests that wait for named locks. The head of a queue retries when the lock
 * is released, and also periodically, because lease expiry raises no event. So do those that
 * {@linkplain WaitsForGraph#mayPass may pass} it. Retries run on the timer thread. Thread-safe;
 * never blocks.
 */
public final class NamedLockWaiters implements ReplicaListener {
  /**
   * The interval at which the first waiter retries a lock that has not been released, in case the
   * holder's lease has expired.
   */
  private static final long PERIOD_MILLIS = 250;

  /** How long a request waits before the search for a deadlock, as in PostgreSQL. */
  private static final long DEADLOCK_MILLIS = 1_000;

  private final ScheduledThreadPoolExecutor timer;
  private final CommittedSessions sessions;
  private final Map<String, Deque<NamedLockRequest>> queues = new HashMap<>();

  public NamedLockWaiters(ScheduledThreadPoolExecutor timer, CommittedSessions sessions) {
    this.timer = timer;
    this.sessions = sessions;
  }

  /** Appends the request to the queue for the named lock. */
  void add(String name, NamedLockRequest request) {
    synchronized (queues) {
      Deque<NamedLockRequest> queue = queues.computeIfAbsent(name, key -> new ArrayDeque<>());
      queue.add(request);
      if (queue.size() == 1) {
        tick(name);
      }
    }
  }

  /** Removes a finished request from its queue. */
  void remove(String name, NamedLockRequest request) {
    synchronized (queues) {
      Deque<NamedLockRequest> queue = queues.get(name);
      if (queue == null || !queue.remove(request)) {
        return;
      }
      if (queue.isEmpty()) {
        queues.remove(name);
      } else {
        later(() -> tryPassing(name), 0);
      }
    }
  }

  /** Whether a shared request must let an earlier one for the exclusive lock go first. */
  boolean mustYield(String name, NamedLockRequest request) {
    synchronized (queues) {
      return queues.containsKey(name)
          && new WaitsForGraph(sessions, queues).mustYield(name, request);
    }
  }

  /**
   * Schedules a search for a cycle of waiting sessions that a request is part of. One search is
   * enough, because only a new waiter can close a cycle.
   */
  void watchForDeadlock(String name, NamedLockRequest request) {
    later(
        () -> {
          if (removeIfDeadlocked(name, request)) {
            request.deadlocked();
          }
        },
        DEADLOCK_MILLIS);
  }

  /** The victim leaves its queue at once, so that the cycle has no second one. */
  private boolean removeIfDeadlocked(String name, NamedLockRequest request) {
    synchronized (queues) {
      if (!queues.containsKey(name) || !queues.get(name).contains(request)) {
        return false;
      }
      if (!new WaitsForGraph(sessions, queues).isDeadlocked(name, request)) {
        return false;
      }
      remove(name, request);
      return true;
    }
  }

  /** Schedules a retry for the first waiter of each released lock. Called on the apply thread. */
  @Override
  public void locksReleased(Set<String> names) {
    synchronized (queues) {
      for (String name : names) {
        if (queues.containsKey(name)) {
          later(() -> tryFirst(name), 0);
        }
      }
    }
  }

  /** Returns the number of waiting requests. */
  public int count() {
    synchronized (queues) {
      return queues.values().stream().mapToInt(Deque::size).sum();
    }
  }

  private void tick(String name) {
    later(
        () -> {
          if (tryFirst(name)) {
            tick(name);
          }
        },
        PERIOD_MILLIS);
  }

  private void later(Runnable task, long delayMillis) {
    try {
      timer.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException stopped) {
      // The node has stopped; its connections are closed.
    }
  }

  /** Retries the first waiter for a lock. Returns false if there is none. */
  private boolean tryFirst(String name) {
    NamedLockRequest first;
    do {
      synchronized (queues) {
        Deque<NamedLockRequest> queue = queues.get(name);
        first = queue == null ? null : queue.peek();
      }
      // tryAgain() returns false for a request that has ended. Such a request leaves the queue, so
      // the next iteration tries the following waiter.
    } while (first != null && !first.tryAgain());
    tryPassing(name);
    return first != null;
  }

  private void tryPassing(String name) {
    List<NamedLockRequest> passing;
    synchronized (queues) {
      Deque<NamedLockRequest> queue = queues.get(name);
      if (queue == null
          || (queue.stream().noneMatch(NamedLockRequest::isShared)
              && sessions.lockSharers(name).isEmpty())) {
        return;
      }
      WaitsForGraph graph = new WaitsForGraph(sessions, queues);
      passing = queue.stream().filter(each -> graph.mayPass(name, each)).toList();
    }
    passing.forEach(NamedLockRequest::tryAgain);
  }
}
