package dev.lockstep.server.node.placement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds the new copies that make no progress, so that they keep no other waiting. Thread-safe. */
final class Stalls {
  static final long STILL_MILLIS_MAX = 15_000;

  /** The most that a copy has reached, so that a download which starts over is no progress. */
  private record Reached(long amount, long millis) {}

  private final Map<String, Reached> reached = new HashMap<>();
  private final Map<String, String> failures = new HashMap<>();

  /** Records why the node could not make a copy of this database. */
  synchronized void failed(String id, String why) {
    failures.put(id, why);
  }

  /** Forgets the failures of all databases but these, of which the node still lacks a copy. */
  synchronized void keepFailuresOf(Set<String> lacking) {
    failures.keySet().retainAll(lacking);
  }

  synchronized Map<String, String> failures() {
    return Map.copyOf(failures);
  }

  /**
   * Returns the ids of the stalled databases.
   *
   * @param progress for each copy on this node, a number that grows while data arrives
   */
  synchronized Set<String> among(Map<String, Long> progress, long nowMillis) {
    reached.keySet().retainAll(progress.keySet());
    Set<String> stalled = new HashSet<>(failures.keySet());
    progress.forEach((id, amount) -> {
      Reached most =
          reached.merge(
              id,
              new Reached(amount, nowMillis),
              (before, now) -> now.amount() > before.amount() ? now : before);
      if (nowMillis - most.millis() > STILL_MILLIS_MAX) {
        stalled.add(id);
      }
    });
    return stalled;
  }
}
