package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.History;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What this process has learnt about the histories behind one URL. It outlives the URL's
 * connections, because a pool may close them all during a recovery. Thread-safe.
 */
final class UrlMemory {
  private static final int REPLACED_MAX = 64;

  /** Only random ids: a cluster that is founded anew can have the cluster id of an earlier one. */
  private final Set<String> replaced = new LinkedHashSet<>();

  private History used;

  /** Records that the history with this id must not be used again. */
  synchronized void retire(String id) {
    if (!id.isEmpty() && replaced.add(id) && replaced.size() > REPLACED_MAX) {
      replaced.remove(replaced.iterator().next());
    }
  }

  synchronized boolean isRetired(History history) {
    return replaced.contains(history.id());
  }

  /** Records the history that connections use now; null if there is doubt about it. */
  synchronized void use(History history) {
    used = history;
  }

  synchronized boolean wasUsed(History history) {
    return used != null && used.mayBe(history);
  }
}
