package dev.lockstep.server.namedlock;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.CommittedSessions;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which sessions wait for each other's named locks, at one moment. A request waits for the holders
 * that it conflicts with. A shared request also <i>yields</i> to the exclusive ones before it,
 * which would otherwise starve. Use it while the queues cannot change.
 */
final class WaitsForGraph {
  private record Wait(String lock, NamedLockRequest request) {}

  private final CommittedSessions sessions;
  private final Map<String, Deque<NamedLockRequest>> queues;
  private final Map<SessionId, Wait> waits = new HashMap<>();

  WaitsForGraph(CommittedSessions sessions, Map<String, Deque<NamedLockRequest>> queues) {
    this.sessions = sessions;
    this.queues = queues;
    queues.forEach((lock, queue) ->
        queue.stream()
            .filter(NamedLockRequest::isUnanswered)
            .forEach(each -> waits.put(each.session(), new Wait(lock, each))));
  }

  /** Whether a queued request is part of a cycle that no change of the queues' order can end. */
  boolean isDeadlocked(String lock, NamedLockRequest request) {
    return reaches(holdersAgainst(lock, request), request.session(), false);
  }

  /** Whether a shared request must yield. It never does to a request that waits for it. */
  boolean mustYield(String lock, NamedLockRequest request) {
    return exclusiveBefore(lock, request).stream()
        .anyMatch(earlier -> !reaches(List.of(earlier), request.session(), true));
  }

  /** Whether a queued request may get its lock before the first of its queue does. */
  boolean mayPass(String lock, NamedLockRequest request) {
    boolean passes =
        request.isShared()
            ? !mustYield(lock, request)
            : sessions.lockSharers(lock).contains(request.session());
    return passes && holdersAgainst(lock, request).isEmpty();
  }

  private Set<SessionId> holdersAgainst(String lock, NamedLockRequest request) {
    Set<SessionId> holders = new HashSet<>();
    SessionId exclusive = sessions.lockHolder(lock);
    if (exclusive != null) {
      holders.add(exclusive);
    }
    if (!request.isShared()) {
      holders.addAll(sessions.lockSharers(lock));
    }
    holders.remove(request.session());
    return holders;
  }

  private List<SessionId> exclusiveBefore(String lock, NamedLockRequest request) {
    return queues.get(lock).stream()
        .takeWhile(each -> !each.equals(request))
        .filter(each -> !each.isShared() && each.isUnanswered())
        .map(NamedLockRequest::session)
        .toList();
  }

  private boolean reaches(Collection<SessionId> from, SessionId target, boolean followsYields) {
    Set<SessionId> visited = new HashSet<>();
    Deque<SessionId> pending = new ArrayDeque<>(from);
    while (!pending.isEmpty()) {
      SessionId session = pending.pop();
      if (session.equals(target)) {
        return true;
      }
      Wait wait = waits.get(session);
      if (wait != null && visited.add(session)) {
        pending.addAll(holdersAgainst(wait.lock(), wait.request()));
        if (followsYields && wait.request().isShared()) {
          pending.addAll(exclusiveBefore(wait.lock(), wait.request()));
        }
      }
    }
    return false;
  }
}
