package dev.lockstep.server.log.jraft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks followers that do not respond to the leader, and reports each outage and each recovery
 * once. Not thread-safe.
 */
final class FollowerOutages {
  /**
   * How long a follower must be silent before it is reported. A process restart or a machine pause
   * should take less time.
   */
  static final long REPORT_AFTER_SECONDS = 10;

  private final Map<String, Long> silentSinceNanos = new HashMap<>();
  private final Set<String> reported = new HashSet<>();

  /**
   * Returns one message for each new outage or recovery.
   *
   * @param alive the members that have responded recently
   * @param nowNanos the time on a monotonic clock
   */
  List<String> poll(Collection<String> members, Collection<String> alive, long nowNanos) {
    silentSinceNanos.keySet().retainAll(members);
    reported.retainAll(members);
    List<String> news = new ArrayList<>();
    for (String member : members) {
      if (alive.contains(member)) {
        silentSinceNanos.remove(member);
        if (reported.remove(member)) {
          news.add(member + " answers again");
        }
      } else {
        long since = silentSinceNanos.computeIfAbsent(member, first -> nowNanos);
        if (nowNanos - since >= TimeUnit.SECONDS.toNanos(REPORT_AFTER_SECONDS)
            && reported.add(member)) {
          news.add(member + " does not answer; it catches up automatically when it is back");
        }
      }
    }
    return news;
  }

  /** Forgets which followers were unresponsive. Call when this member is no longer the leader. */
  void forget() {
    silentSinceNanos.clear();
    reported.clear();
  }
}
