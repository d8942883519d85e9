package dev.lockstep.server.lock;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The granted locks that can be revoked: those on key ranges, on the write connection, and for
 * admission. Their modes alone say who waits for whom. Not thread-safe.
 */
final class RangeLockTable {
  private static final LockMode[] MODES =
      Stream.of(LockMode.values()).filter(mode -> !mode.isPinned()).toArray(LockMode[]::new);

  private static final Comparator<LockOwner> LONGEST_IDLE_FIRST =
      Comparator.comparing(
          owner -> owner.idleness,
          Comparator.nullsLast((a, b) -> Long.signum(a.sinceNanos() - b.sinceNanos())));

  private final Map<LockMode, LocksByTable> byMode = new EnumMap<>(LockMode.class);

  RangeLockTable() {
    for (LockMode mode : MODES) {
      byMode.put(mode, new LocksByTable());
    }
  }

  void add(Held held) {
    byMode.get(held.lock().mode()).add(held);
  }

  /** See {@link LocksByTable#removeIn}. */
  void remove(Lock lock, Predicate<Held> filter, Set<Object> cleaned) {
    byMode.get(lock.mode()).removeIn(lock, filter, cleaned);
  }

  /** Returns a lock of another owner that the wanted one must wait for, or null. */
  Held blockerOf(LockOwner owner, Lock wanted) {
    if (wanted.mode() == LockMode.ADMISSION) {
      return blockerAtGate(owner, wanted);
    }
    for (LockMode mode : MODES) {
      // Writes that have waited for the same range must not keep each other out.
      boolean passes = owner.hasReserved && mode == LockMode.RESERVED;
      Held found =
          wanted.mode().waitsFor(mode) && !passes ? byMode.get(mode).find(owner, wanted) : null;
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** If the gate is full, returns the holder that has been idle the longest. */
  private Held blockerAtGate(LockOwner owner, Lock gate) {
    List<LockOwner> holders =
        byMode.get(gate.mode()).in(gate.range().table()).map(Held::owner).toList();
    return holders.size() < owner.admissionLimit
        ? null
        : new Held(Collections.min(holders, LONGEST_IDLE_FIRST), gate);
  }

  Stream<Held> stream() {
    return byMode.values().stream().flatMap(LocksByTable::stream);
  }
}
