package dev.lockstep.server.lock;

import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Granted locks of one mode, indexed by their ranges. Not thread-safe. */
final class LocksByTable {
  /** The map key for ranges that cover all tables. */
  private static final String ALL_TABLES = "";

  private final Map<String, RangeIndex<Held>> tables = new HashMap<>();

  private static String tableOf(Lock lock) {
    return lock.range().table() == null ? ALL_TABLES : lock.range().table();
  }

  void add(Held held) {
    tables
        .computeIfAbsent(
            tableOf(held.lock()), table -> new RangeIndex<>(List.of(), each -> each.lock().range()))
        .add(held);
  }

  /**
   * Removes the locks that the filter accepts from the table of {@code lock}.
   *
   * @param cleaned the indexes that this filter has already passed; this one is added
   */
  void removeIn(Lock lock, Predicate<Held> filter, Set<Object> cleaned) {
    RangeIndex<Held> index = tables.get(tableOf(lock));
    if (index != null && cleaned.add(index)) {
      index.removeIf(filter);
      if (index.isEmpty()) {
        tables.remove(tableOf(lock));
      }
    }
  }

  /** Returns a lock of another owner that the wanted one waits for, or null. */
  Held find(LockOwner owner, Lock wanted) {
    if (wanted.range().table() != null) {
      Held found = find(tables.get(tableOf(wanted)), owner, wanted);
      return found != null ? found : find(tables.get(ALL_TABLES), owner, wanted);
    }
    for (RangeIndex<Held> index : tables.values()) {
      Held found = find(index, owner, wanted);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static Held find(RangeIndex<Held> index, LockOwner owner, Lock wanted) {
    return index == null
        ? null
        : index.find(wanted.range(), held -> held.owner() != owner && wanted.waitsFor(held.lock()));
  }

  /** Returns the locks whose ranges name this table; null stands for the database. */
  Stream<Held> in(String table) {
    RangeIndex<Held> index = tables.get(table == null ? ALL_TABLES : table);
    return index == null ? Stream.empty() : index.stream();
  }

  Stream<Held> stream() {
    return tables.values().stream().flatMap(RangeIndex::stream);
  }
}
