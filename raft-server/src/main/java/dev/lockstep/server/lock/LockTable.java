package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockRequest.Conflict;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The locks that are held, by mode and table. Guarded by the {@link LockManager}. */
final class LockTable {
  /** The map key for ranges that cover all tables. */
  private static final String ALL_TABLES = "";

  private static final LockMode[] MODES = LockMode.values();

  private static final Comparator<LockOwner> LONGEST_IDLE_FIRST =
      Comparator.comparing(
          owner -> owner.idleness,
          Comparator.nullsLast((a, b) -> Long.signum(a.sinceNanos() - b.sinceNanos())));

  /** A granted lock. */
  private record Held(LockOwner owner, Lock lock) {}

  private final Map<LockMode, Map<String, RangeIndex<Held>>> ranges = new EnumMap<>(LockMode.class);

  /**
   * The {@link LockMode#ROW} locks. They are indexed by row, because one owner may hold very many.
   */
  private final Map<Lock.Row, Held> rows = new HashMap<>();

  LockTable() {
    for (LockMode mode : MODES) {
      ranges.put(mode, new HashMap<>());
    }
  }

  private static RangeIndex<Held> newIndex() {
    return new RangeIndex<>(List.of(), held -> held.lock.range());
  }

  private static String tableOf(Lock lock) {
    return lock.range().table() == null ? ALL_TABLES : lock.range().table();
  }

  void add(LockOwner owner, Lock lock) {
    if (!lock.mode().isHeld() || !owner.locks.add(lock)) {
      return;
    }
    Held held = new Held(owner, lock);
    if (lock.mode() == LockMode.ROW) {
      rows.put(lock.row(), held);
    } else {
      ranges.get(lock.mode()).computeIfAbsent(tableOf(lock), table -> newIndex()).add(held);
    }
  }

  /** Removes those of an owner's locks that the filter accepts. */
  void remove(LockOwner owner, Predicate<Lock> filter) {
    Set<RangeIndex<Held>> cleaned = Collections.newSetFromMap(new IdentityHashMap<>(8));
    for (Iterator<Lock> each = owner.locks.iterator(); each.hasNext(); ) {
      Lock lock = each.next();
      if (!filter.test(lock)) {
        continue;
      }
      if (lock.mode() == LockMode.ROW) {
        rows.remove(lock.row());
      }
      Map<String, RangeIndex<Held>> tables = ranges.get(lock.mode());
      RangeIndex<Held> list = tables.get(tableOf(lock));
      if (list != null && cleaned.add(list)) {
        list.removeIf(held -> held.owner == owner && filter.test(held.lock));
        if (list.isEmpty()) {
          tables.remove(tableOf(lock));
        }
      }
      // The owner forgets the lock last, so that a release without memory can be repeated.
      each.remove();
    }
  }

  /**
   * Returns a conflict between the wanted lock and a lock that another owner holds, or null if
   * there is none.
   */
  Conflict conflict(LockOwner owner, Lock wanted) {
    if (wanted.mode() == LockMode.ADMISSION) {
      return conflictAtGate(owner, wanted);
    }
    Held found = wanted.mode() == LockMode.ROW ? rows.get(wanted.row()) : null;
    if (found != null && found.owner == owner) {
      return null;
    }
    for (int i = 0; found == null && i < MODES.length; i++) {
      // Writes that have waited for the same range must not keep each other out.
      boolean passes = owner.hasReserved && MODES[i] == LockMode.RESERVED;
      if (wanted.mode().waitsFor(MODES[i]) && !passes) {
        found = find(ranges.get(MODES[i]), owner, wanted);
      }
    }
    return found == null ? null : new Conflict(found.owner, wanted, found.lock, true);
  }

  /** If the gate is full, returns a conflict with the holder that has been idle the longest. */
  private Conflict conflictAtGate(LockOwner owner, Lock gate) {
    List<LockOwner> holders =
        ranges.get(gate.mode()).getOrDefault(tableOf(gate), newIndex()).stream()
            .map(Held::owner)
            .toList();
    if (holders.size() < owner.admissionLimit) {
      return null;
    }
    return new Conflict(Collections.min(holders, LONGEST_IDLE_FIRST), gate, gate, true);
  }

  private static Held find(Map<String, RangeIndex<Held>> tables, LockOwner owner, Lock wanted) {
    if (wanted.range().table() != null) {
      Held found = find(tables.get(tableOf(wanted)), owner, wanted);
      return found != null ? found : find(tables.get(ALL_TABLES), owner, wanted);
    }
    for (RangeIndex<Held> list : tables.values()) {
      Held found = find(list, owner, wanted);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static Held find(RangeIndex<Held> list, LockOwner owner, Lock wanted) {
    if (list == null) {
      return null;
    }
    // Younger owners may write other rows of a range all the time, which would starve the request.
    boolean onlyOlder = wanted.mode() == LockMode.OVERWRITE && !wanted.range().isOneRow();
    return list.find(
        wanted.range(),
        held ->
            held.owner != owner
                && (!onlyOlder || held.owner.id() < owner.id())
                && wanted.waitsFor(held.lock));
  }

  boolean hasAny(LockMode mode) {
    return !ranges.get(mode).isEmpty();
  }

  /** Returns the pinned (irrevocable) row locks that other owners hold in the table. */
  List<Lock> pinnedByOthers(LockOwner owner, String table) {
    return Stream.concat(
            rows.values().stream(),
            ranges.get(LockMode.CHANGED_ROW).getOrDefault(table, newIndex()).stream())
        .filter(held -> held.owner != owner && table.equals(tableOf(held.lock)))
        .map(Held::lock)
        .toList();
  }
}
