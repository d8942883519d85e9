package dev.lockstep.server.lock;

import com.google.common.collect.Iterables;
import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The row locks of READ COMMITTED: those of all owners but {@link Role#SERIALIZABLE}. A
 * transaction's lock on one row or key is hashed by that key. All others are ranges. Not
 * thread-safe.
 */
final class RowLockIndex {
  /** The hashed locks, by table and key. */
  private final Map<String, Map<Object, List<Held>>> hashed = new HashMap<>();

  private final RangeIndex<Held> ranges = new RangeIndex<>(List.of(), held -> rowsOf(held.lock()));

  private static KeyRange rowsOf(Lock lock) {
    return lock.range().withAllColumns();
  }

  private static boolean hasOneKey(Lock lock) {
    return lock.isNewKey() || lock.range().namesRow();
  }

  private static boolean isHashed(Held held) {
    return held.owner().role == Role.READ_COMMITTED && hasOneKey(held.lock());
  }

  void add(Held held) {
    KeyRange range = held.lock().range();
    if (isHashed(held)) {
      hashed
          .computeIfAbsent(range.table(), table -> new HashMap<>())
          .computeIfAbsent(range.uniqueKey(), key -> new ArrayList<>(1))
          .add(held);
    } else {
      ranges.add(held);
    }
  }

  /** Removes a lock, and returns false if it is a range, which {@link #removeRanges} must do. */
  boolean removeHashed(Held held) {
    if (!isHashed(held)) {
      return false;
    }
    Map<Object, List<Held>> keys = hashed.get(held.lock().range().table());
    if (keys != null) {
      keys.computeIfPresent(
          held.lock().range().uniqueKey(),
          (key, all) -> all.remove(held) && all.isEmpty() ? null : all);
      if (keys.isEmpty()) {
        hashed.remove(held.lock().range().table());
      }
    }
    return true;
  }

  void removeRanges(Predicate<Held> filter) {
    ranges.removeIf(filter);
  }

  /** Returns a lock that excludes the wanted one and passes the filter, or null. */
  Held find(Lock wanted, Predicate<Held> filter) {
    Predicate<Held> test = held -> wanted.excludesRow(held.lock()) && filter.test(held);
    for (Held held : hashedCandidates(wanted)) {
      if (test.test(held)) {
        return held;
      }
    }
    return ranges.isEmpty() ? null : ranges.find(rowsOf(wanted), test);
  }

  private Iterable<Held> hashedCandidates(Lock wanted) {
    KeyRange range = wanted.range();
    if (range.table() == null) {
      return hashed.keySet().stream().flatMap(this::hashedIn).toList();
    }
    Map<Object, List<Held>> keys = hashed.getOrDefault(range.table(), Map.of());
    return hasOneKey(wanted)
        ? keys.getOrDefault(range.uniqueKey(), List.of())
        : Iterables.concat(keys.values());
  }

  private Stream<Held> hashedIn(String table) {
    return hashed.getOrDefault(table, Map.of()).values().stream().flatMap(List::stream);
  }

  Stream<Held> stream() {
    return Stream.concat(hashed.keySet().stream().flatMap(this::hashedIn), ranges.stream());
  }

  /** Returns the locks of transactions on the stored rows of a table. */
  Stream<Held> ofTransactions(String table) {
    return Stream.concat(hashedIn(table), ranges.stream())
        .filter(held -> held.owner().role == Role.READ_COMMITTED)
        .filter(held -> table.equals(held.lock().range().table()) && !held.lock().isNewKey());
  }
}
