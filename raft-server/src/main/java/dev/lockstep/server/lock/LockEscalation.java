package dev.lockstep.server.lock;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the number of range locks that one owner holds in each table. Beyond the bound, a request
 * locks the {@linkplain KeyRange#hulls hulls} of its own and all earlier ranges of the same mode.
 * It thereby also takes back locks that were revoked. Pinned locks stay exact. Not thread-safe.
 */
public final class LockEscalation {
  private static final int EXACT_MAX = 1_024;

  /**
   * Bounds the hulls that pile up: after this many requests, an escalated table is locked whole.
   */
  private static final int REQUESTS_MAX = 128;

  private record Group(String table, LockMode mode) {}

  /** The granted locks of the tables that have not escalated. */
  private final ListMultimap<String, Lock> exact = ArrayListMultimap.create();

  private final Set<String> escalatedTables = new HashSet<>();
  private final Map<Group, List<Lock>> hulls = new HashMap<>();

  /** The number of granted requests that locked ranges of a table. */
  private int requests;

  private boolean locksTables = true;

  /**
   * Says whether an owner that has made many requests locks an escalated table whole. If not, it
   * takes no further range locks there, so that a long job leaves the table to others.
   */
  public void setLocksTables(boolean locksTables) {
    this.locksTables = locksTables;
  }

  /** Returns the locks to request in place of the wanted ones. */
  public List<Lock> widen(List<Lock> wanted) {
    if (escalatedTables.isEmpty()) {
      return wanted;
    }
    List<Lock> locks = new ArrayList<>();
    byGroup(wanted)
        .forEach((group, some) -> {
          if (!isEscalated(group)) {
            locks.addAll(some);
          } else if (locksTables || requests < REQUESTS_MAX) {
            locks.addAll(hullsWith(group, some));
          }
        });
    return locks;
  }

  /** Widens a request that has too many locks by itself, such as the commit of many rows. */
  public static List<Lock> widenAlone(List<Lock> wanted) {
    if (wanted.size() <= EXACT_MAX) {
      return wanted;
    }
    LockEscalation escalation = new LockEscalation();
    escalation.granted(wanted);
    return escalation.widen(wanted);
  }

  /** Records that the locks from {@link #widen} have been granted. */
  public void granted(List<Lock> locks) {
    boolean counts = false;
    List<Lock> toMerge = new ArrayList<>(0);
    for (Lock lock : locks) {
      String table = lock.range().table();
      if (table == null || lock.mode().isPinned()) {
        continue;
      }
      counts = true;
      exact.put(table, lock);
      if (escalatedTables.contains(table) || exact.get(table).size() > EXACT_MAX) {
        escalatedTables.add(table);
        toMerge.addAll(exact.removeAll(table));
      }
    }
    requests += counts ? 1 : 0;
    if (!toMerge.isEmpty()) {
      byGroup(toMerge).forEach((group, added) -> hulls.put(group, hullsWith(group, added)));
    }
  }

  private List<Lock> hullsWith(Group group, List<Lock> added) {
    List<Lock> all = new ArrayList<>(hulls.getOrDefault(group, List.of()));
    all.addAll(added);
    return KeyRange.hulls(Lists.transform(all, Lock::range)).stream()
        .map(hull -> new Lock(group.mode(), requests < REQUESTS_MAX ? hull : hull.toTable()))
        .toList();
  }

  private boolean isEscalated(Group group) {
    return escalatedTables.contains(group.table()) && !group.mode().isPinned();
  }

  /** Groups locks in the order of their first appearance. */
  private static Map<Group, List<Lock>> byGroup(List<Lock> locks) {
    return Multimaps.asMap(
        Multimaps.index(locks, lock -> new Group(lock.range().table(), lock.mode())));
  }
}
