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
  private final Set<String> failing = new HashSet<>();

  /** Records whether the last step towards a copy of this database has failed. */
  synchronized void stepEnded(String id, boolean failed) {
    if (failed) {
      failing.add(id);
    } else {
      failing.remove(id);
    }
  }

  /**
   * Returns the ids of the stalled databases.
   *
   * @param progress for each copy on this node, a number that grows while data arrives
   */
  synchronized Set<String> among(Map<String, Long> progress, long nowMillis) {
    reached.keySet().retainAll(progress.keySet());
    Set<String> stalled = new HashSet<>(failing);
    progress.forEach(
        (id, amount) -> {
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
