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
 * Members that a leader hears nothing from: news once when it has lasted, and once when it is over.
 * For one thread.
 */
final class SilentMembers {
  /** Longer than a restart of the process or a pause of its machine should take. */
  static final long NEWS_SECONDS = 10;

  private final Map<String, Long> silentSinceNanos = new HashMap<>();
  private final Set<String> told = new HashSet<>();

  /**
   * @param members all of them
   * @param alive those that have answered just now
   * @param nowNanos the time, by any clock that never goes back
   * @return what is new, one line each
   */
  List<String> look(Collection<String> members, Collection<String> alive, long nowNanos) {
    silentSinceNanos.keySet().retainAll(members);
    told.retainAll(members);
    List<String> news = new ArrayList<>();
    for (String member : members) {
      if (alive.contains(member)) {
        silentSinceNanos.remove(member);
        if (told.remove(member)) {
          news.add(member + " answers again");
        }
      } else {
        long since = silentSinceNanos.computeIfAbsent(member, first -> nowNanos);
        if (nowNanos - since >= TimeUnit.SECONDS.toNanos(NEWS_SECONDS) && told.add(member)) {
          news.add(member + " does not answer; it catches up automatically when it is back");
        }
      }
    }
    return news;
  }

  /** This member does not lead: it cannot know. */
  void forget() {
    silentSinceNanos.clear();
    told.clear();
  }
}
