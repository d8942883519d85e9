package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest.Conflict;
import dev.lockstep.sql.facts.rows.KeyRange;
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
  record Held(LockOwner owner, Lock lock) {}

  private final Map<LockMode, Map<String, RangeIndex<Held>>> ranges = new EnumMap<>(LockMode.class);

  /**
   * The {@link LockMode#ROW} locks. They are indexed by row, because one owner may hold very many.
   */
  private final Map<Lock.Row, Held> rows = new HashMap<>();

  private final RowLockTable rowLocks = new RowLockTable();

  /** The number of locks with the role {@link Role#BYPASS}. */
  private int bypasses;

  private long youngestOwner;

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
    if (isOfReadCommitted(owner, lock)) {
      rowLocks.add(held);
      youngestOwner = Math.max(youngestOwner, owner.id());
      bypasses += owner.role == Role.BYPASS ? 1 : 0;
      if (bypasses > 0) {
        breakOverlapping(held);
      }
    }
    if (lock.mode() == LockMode.ROW) {
      rows.put(lock.row(), held);
    } else if (!isOfReadCommitted(owner, lock)) {
      ranges.get(lock.mode()).computeIfAbsent(tableOf(lock), table -> newIndex()).add(held);
    }
  }

  private static boolean isOfReadCommitted(LockOwner owner, Lock lock) {
    return owner.role != Role.SERIALIZABLE && lock.mode().isPinned();
  }

  /** Marks the transactions that share a row with a bypass, whichever of the two has come first. */
  private void breakOverlapping(Held added) {
    if (added.owner.role == Role.BYPASS) {
      rowLocks.find(
          added.lock,
          held -> {
            held.owner.broken |=
                held.owner.role == Role.READ_COMMITTED && breaks(added.lock, held.lock);
            return false;
          });
    } else if (rowLocks.find(
            added.lock, held -> held.owner.role == Role.BYPASS && breaks(held.lock, added.lock))
        != null) {
      added.owner.broken = true;
    }
  }

  boolean hasLockedRow(Lock lock) {
    return rowLocks.find(lock, held -> held.owner.role == Role.READ_COMMITTED && !held.lock.isNewKey())
        != null;
  }

  long youngestOwner() {
    return youngestOwner;
  }

  List<KeyRange> changedByOthers(LockOwner owner, String table) {
    return rowLocks
        .ofTransactions(table)
        .filter(held -> held.lock.mode() == LockMode.CHANGED_ROW)
        .filter(held -> held.owner != owner && held.owner.id() <= owner.youngestAwaited)
        .map(held -> held.lock.range())
        .toList();
  }

  /** A new key keeps only the same key out, and certification finds that among many. */
  private static boolean breaks(Lock bypass, Lock row) {
    return !row.isNewKey() || bypass.range().isOneRow();
  }

  /** Removes those of an owner's locks that the filter accepts. */
  void remove(LockOwner owner, Predicate<Lock> filter) {
    Set<RangeIndex<Held>> cleaned = Collections.newSetFromMap(new IdentityHashMap<>(8));
    boolean rangesAreCleaned = false;
    for (Iterator<Lock> each = owner.locks.iterator(); each.hasNext(); ) {
      Lock lock = each.next();
      if (!filter.test(lock)) {
        continue;
      }
      if (lock.mode() == LockMode.ROW) {
        rows.remove(lock.row());
      }
      if (isOfReadCommitted(owner, lock)
          && !rowLocks.removeHashed(new Held(owner, lock))
          && !rangesAreCleaned) {
        rowLocks.removeRanges(held -> held.owner == owner && filter.test(held.lock));
        rangesAreCleaned = true;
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
      bypasses -= owner.role == Role.BYPASS ? 1 : 0;
    }
  }

  /**
   * Returns a conflict between the wanted lock and a lock that another owner holds, or null if
   * there is none.
   *
   * @param counts accepts the owners whose row locks of READ COMMITTED count
   */
  Conflict conflict(LockOwner owner, Lock wanted, Predicate<LockOwner> counts) {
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
    if (found == null && wanted.mode().isPinned()) {
      found =
          rowLocks.find(
              wanted,
              held ->
                  held.owner != owner
                      && waitsForRow(owner, wanted, held)
                      && counts.test(held.owner));
    }
    return found == null ? null : new Conflict(found.owner, wanted, found.lock, true);
  }

  private static boolean waitsForRow(LockOwner owner, Lock wanted, Held held) {
    Role holder = held.owner.role;
    if (wanted.mode() == LockMode.ROW && held.lock.mode() == LockMode.ROW) {
      // The key has decided this, and the range may be a whole table.
      return false;
    }
    return switch (owner.role) {
      case SERIALIZABLE ->
          holder == Role.READ_COMMITTED && wanted.mode().waitsFor(held.lock.mode());
      case READ_COMMITTED -> holder == Role.READ_COMMITTED || holder == Role.AUTOCOMMIT;
      case AUTOCOMMIT -> holder == Role.READ_COMMITTED;
      case BYPASS -> held.owner.sealed && breaks(wanted, held.lock);
    };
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
    // FOR NO KEY UPDATE lacks the columns of keys, but waits for their changes too.
    Lock whole =
        wanted.mode() == LockMode.ROW && wanted.range().namesRow()
            ? new Lock(LockMode.ROW, wanted.range().withAllColumns(), wanted.rowKey())
            : wanted;
    return list.find(whole.range(), held -> held.owner != owner && whole.waitsFor(held.lock));
  }

  /** Returns the pinned (irrevocable) row locks that other owners hold in the table. */
  List<Lock> pinnedByOthers(LockOwner owner, String table) {
    return Stream.of(
            rows.values().stream(),
            ranges.get(LockMode.CHANGED_ROW).getOrDefault(table, newIndex()).stream(),
            rowLocks
                .ofTransactions(table)
                .filter(held ->
                    held.lock.mode() == LockMode.CHANGED_ROW
                        || (held.lock.mode() == LockMode.SHARED_ROW
                            && owner.role != Role.SERIALIZABLE)))
        .flatMap(held -> held)
        .filter(held -> held.owner != owner && table.equals(tableOf(held.lock)))
        .map(Held::lock)
        .toList();
  }
}
