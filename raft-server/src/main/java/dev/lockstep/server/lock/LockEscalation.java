package dev.lockstep.server.lock;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the number of range locks that one owner takes in each table, by making them wider. Pinned
 * locks are neither counted nor widened. Not thread-safe.
 */
public final class LockEscalation {
  /** Above this many locks in a table, a request locks the hulls of its ranges there. */
  private static final int EXACT_MAX = 1_024;

  /** Above this many locks in a table, a request locks the whole table. */
  private static final int HULLS_MAX = 2 * EXACT_MAX;

  /** Has a table's name once for each counted lock in it. */
  private final Multiset<String> tables = HashMultiset.create();

  /** Counts locks that have been granted. */
  public void count(List<Lock> granted) {
    for (Lock lock : granted) {
      if (isCounted(lock)) {
        tables.add(lock.range().table());
      }
    }
  }

  /** Returns locks that cover the wanted ones, and are wider in tables with many counted locks. */
  public List<Lock> widen(List<Lock> wanted) {
    return widen(wanted, HULLS_MAX);
  }

  /** Returns locks that cover an owner's last request, with hulls where it has many in a table. */
  public static List<Lock> widenLast(List<Lock> wanted) {
    LockEscalation escalation = new LockEscalation();
    escalation.count(wanted);
    return escalation.widen(wanted, Integer.MAX_VALUE);
  }

  private List<Lock> widen(List<Lock> wanted, int hullsMax) {
    if (tables.size() <= EXACT_MAX) {
      return wanted;
    }
    List<Lock> locks = new ArrayList<>();
    Map<LockMode, List<KeyRange>> toMerge = new EnumMap<>(LockMode.class);
    for (Lock lock : wanted) {
      int counted = isCounted(lock) ? tables.count(lock.range().table()) : 0;
      if (counted <= EXACT_MAX) {
        locks.add(lock);
      } else {
        toMerge
            .computeIfAbsent(lock.mode(), mode -> new ArrayList<>())
            .add(counted <= hullsMax ? lock.range() : lock.range().toTable());
      }
    }
    toMerge.forEach(
        (mode, ranges) -> KeyRange.hulls(ranges).forEach(hull -> locks.add(new Lock(mode, hull))));
    return locks;
  }

  private static boolean isCounted(Lock lock) {
    return lock.range().table() != null && !lock.mode().isPinned();
  }
}
