package dev.lockstep.server.waiting;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which watchers wait for a write to which tables. A watch fires once and is then removed.
 * The cost of a write depends only on the watchers that it triggers. Thread-safe.
 *
 * @param <W> the type of the watchers
 */
final class TableWatches<W> {
  /**
   * The map key for watchers of all tables. It cannot collide with a table name, because table
   * names are stored in lower case.
   */
  private static final String ANY_TABLE = "ANY";

  private final Map<W, Set<String>> tablesByWatcher = new HashMap<>();
  private final Map<String, Set<W>> watchersByTable = new HashMap<>();

  /**
   * Registers a watcher for the given tables, replacing its previous registration. If {@code
   * tables} is null, a write to any table triggers the watcher.
   */
  synchronized void watch(W watcher, Set<String> tables) {
    cancel(watcher);
    Set<String> keys = tables == null ? Set.of(ANY_TABLE) : tables;
    tablesByWatcher.put(watcher, keys);
    for (String key : keys) {
      watchersByTable.computeIfAbsent(key, unused -> new LinkedHashSet<>()).add(watcher);
    }
  }

  synchronized void cancel(W watcher) {
    for (String key : tablesByWatcher.getOrDefault(watcher, Set.of())) {
      Set<W> watchers = watchersByTable.get(key);
      watchers.remove(watcher);
      if (watchers.isEmpty()) {
        watchersByTable.remove(key);
      }
    }
    tablesByWatcher.remove(watcher);
  }

  /** Removes and returns the watchers of the written tables, or all if {@code written} is null. */
  synchronized List<W> trigger(Set<String> written) {
    Set<W> triggered = new LinkedHashSet<>();
    if (written == null) {
      triggered.addAll(tablesByWatcher.keySet());
    } else {
      triggered.addAll(watchersByTable.getOrDefault(ANY_TABLE, Set.of()));
      written.forEach(table -> triggered.addAll(watchersByTable.getOrDefault(table, Set.of())));
    }
    triggered.forEach(this::cancel);
    return List.copyOf(triggered);
  }

  synchronized boolean isEmpty() {
    return tablesByWatcher.isEmpty();
  }
}
