package dev.lockstep.server.health;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides which databases a node that has just started must still catch up with. Not thread-safe.
 */
public final class CatchUp {
  /**
   * How long a database without a leader is waited for. That outlasts any election. After it, the
   * database has no majority that the next restart could cost it, and must not hold up the others.
   */
  static final long LEADERLESS_MILLIS_MAX = 30_000;

  private final String node;
  private Map<String, Long> leaderlessSinceMillis = Map.of();

  public CatchUp(String node) {
    this.node = node;
  }

  /**
   * Returns the names of the databases that the node waits for.
   *
   * @param hasApplied whether the node's copy of a database has applied all that is committed
   * @param nowMillis of a clock that never goes back
   */
  public List<String> pending(List<Quorum> quorums, Predicate<String> hasApplied, long nowMillis) {
    Map<String, Long> since = new HashMap<>();
    for (Quorum quorum : quorums) {
      if (!quorum.hasLeader()) {
        since.put(
            quorum.database(), leaderlessSinceMillis.getOrDefault(quorum.database(), nowMillis));
      }
    }
    leaderlessSinceMillis = since;
    return quorums.stream()
        .filter(quorum ->
            nowMillis - since.getOrDefault(quorum.database(), nowMillis) < LEADERLESS_MILLIS_MAX)
        .filter(quorum ->
            quorum.lacks(node)
                || (quorum.voters().contains(node) && !hasApplied.test(quorum.database())))
        .map(Quorum::database)
        .toList();
  }
}
