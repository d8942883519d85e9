package dev.lockstep.server.lock;

import static com.google.common.base.Verify.verify;

import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The granted locks on rows, which are never revoked. The {@linkplain Role roles} of their owners
 * say who waits for whom. Not thread-safe.
 */
final class RowLockTable {
  /** The {@link LockMode#ROW} locks of all owners, by row, because one may hold very many. */
  private final Map<Lock.Row, Held> forUpdate = new HashMap<>();

  /** The other locks of serializable transactions, for which only FOR UPDATE waits. */
  private final LocksByTable serializable = new LocksByTable();

  /** All locks of the other owners. */
  private final RowLockIndex readCommitted = new RowLockIndex();

  /** The number of locks with the role {@link Role#BYPASS}. */
  private int bypasses;

  private long youngestOwner;

  void add(Held held) {
    if (held.lock().mode() == LockMode.ROW) {
      forUpdate.put(held.lock().row(), held);
    }
    if (held.owner().role != Role.SERIALIZABLE) {
      readCommitted.add(held);
      youngestOwner = Math.max(youngestOwner, held.owner().id());
      bypasses += held.owner().role == Role.BYPASS ? 1 : 0;
      if (bypasses > 0) {
        breakOverlapping(held);
      }
    } else if (held.lock().mode() != LockMode.ROW) {
      serializable.add(held);
    }
  }

  /** Marks the transactions that share a row with a bypass, whichever of the two has come first. */
  private void breakOverlapping(Held added) {
    if (added.owner().role == Role.BYPASS) {
      readCommitted.find(
          added.lock(),
          held -> {
            held.owner().broken |=
                held.owner().role == Role.READ_COMMITTED && breaks(added.lock(), held.lock());
            return false;
          });
    } else if (readCommitted.find(
            added.lock(),
            held -> held.owner().role == Role.BYPASS && breaks(held.lock(), added.lock()))
        != null) {
      added.owner().broken = true;
    }
  }

  /** A new key keeps only the same key out, and certification finds that among many. */
  private static boolean breaks(Lock bypass, Lock row) {
    return !row.isNewKey() || bypass.range().isOneRow();
  }

  /**
   * Removes a lock, and maybe others that the filter accepts. See {@link LocksByTable#removeIn}.
   */
  void remove(LockOwner owner, Lock lock, Predicate<Held> filter, Set<Object> cleaned) {
    if (lock.mode() == LockMode.ROW) {
      forUpdate.remove(lock.row());
    }
    if (owner.role == Role.SERIALIZABLE) {
      serializable.removeIn(lock, filter, cleaned);
    } else if (!readCommitted.removeHashed(new Held(owner, lock)) && cleaned.add(readCommitted)) {
      readCommitted.removeRanges(filter);
    }
    bypasses -= owner.role == Role.BYPASS ? 1 : 0;
  }

  /**
   * Returns a lock of another owner that the wanted one must wait for, or null.
   *
   * @param counts accepts the owners whose locks of READ COMMITTED count
   */
  Held blockerOf(LockOwner owner, Lock wanted, Predicate<LockOwner> counts) {
    if (wanted.mode() == LockMode.ROW) {
      Held holder = forUpdate.get(wanted.row());
      if (holder == null) {
        holder = serializable.find(owner, withKeyColumns(wanted));
      }
      if (holder != null && holder.owner() != owner) {
        return holder;
      } else if (holder != null && owner.role == Role.SERIALIZABLE) {
        return null;
      }
    }
    return readCommitted.find(
        wanted,
        held ->
            held.owner() != owner
                && waitsFor(owner, wanted, held)
                && counts.test(held.owner())
                && !isKept(owner, wanted, held));
  }

  /** FOR NO KEY UPDATE lacks the columns of keys, but waits for their changes too. */
  private static Lock withKeyColumns(Lock row) {
    return row.range().namesRow()
        ? new Lock(LockMode.ROW, row.range().withAllColumns(), row.rowKey())
        : row;
  }

  /**
   * Whether FOR UPDATE asks for a row that it has. It then waits only if it needs more columns, for
   * those who share the row's key.
   */
  private boolean isKept(LockOwner owner, Lock wanted, Held other) {
    Held own = wanted.mode() == LockMode.ROW ? forUpdate.get(wanted.row()) : null;
    return own != null && own.owner() == owner && own.lock().excludesRow(other.lock());
  }

  private static boolean waitsFor(LockOwner owner, Lock wanted, Held held) {
    Role holder = held.owner().role;
    if (wanted.mode() == LockMode.ROW && held.lock().mode() == LockMode.ROW) {
      // The key has decided this, and the range may be a whole table.
      return false;
    }
    return switch (owner.role) {
      case SERIALIZABLE ->
          holder == Role.READ_COMMITTED && wanted.mode().waitsFor(held.lock().mode());
      case READ_COMMITTED -> holder == Role.READ_COMMITTED || holder == Role.AUTOCOMMIT;
      case AUTOCOMMIT -> holder == Role.READ_COMMITTED;
      case BYPASS -> held.owner().sealed && breaks(wanted, held.lock());
    };
  }

  boolean hasLockedRow(Lock lock) {
    return readCommitted.find(
            lock, held -> held.owner().role == Role.READ_COMMITTED && !held.lock().isNewKey())
        != null;
  }

  long youngestOwner() {
    return youngestOwner;
  }

  List<KeyRange> changedByOthers(LockOwner owner, String table) {
    return readCommitted
        .ofTransactions(table)
        .filter(held -> held.lock().mode() == LockMode.CHANGED_ROW)
        .filter(held -> held.owner() != owner && held.owner().id() <= owner.youngestAwaited)
        .map(held -> held.lock().range())
        .toList();
  }

  /** Returns the locks that other transactions hold on the stored rows of a table. */
  List<Lock> heldByOthers(LockOwner owner, String table) {
    return Stream.of(
            forUpdate.values().stream(),
            serializable.in(table),
            readCommitted
                .ofTransactions(table)
                .filter(held ->
                    held.lock().mode() == LockMode.CHANGED_ROW
                        || (held.lock().mode() == LockMode.SHARED_ROW
                            && owner.role != Role.SERIALIZABLE)))
        .flatMap(held -> held)
        .filter(held -> held.owner() != owner && table.equals(held.lock().range().table()))
        .map(Held::lock)
        .toList();
  }

  /** Returns all locks. Of one owner's {@link LockMode#ROW} locks on a row, some may be missing. */
  Stream<Held> stream() {
    return Stream.of(forUpdate.values().stream(), serializable.stream(), readCommitted.stream())
        .flatMap(held -> held);
  }

  /** Checks what the commits at READ COMMITTED rely on. */
  void checkInvariants() {
    List<Held> all = readCommitted.stream().toList();
    verify(
        all.stream().filter(held -> held.owner().role == Role.BYPASS).count() == bypasses,
        "the count of bypasses is wrong");
    for (Held held : all) {
      LockOwner owner = held.owner();
      if (owner.role == Role.BYPASS) {
        Held intact =
            readCommitted.find(
                held.lock(),
                other ->
                    other.owner().role == Role.READ_COMMITTED
                        && breaks(held.lock(), other.lock())
                        && !other.owner().broken);
        verify(intact == null, "a bypass has not broken %s", intact);
      } else if (owner.sealed && held.lock().range().isOneRow()) {
        Held second =
            readCommitted.find(
                held.lock(),
                other ->
                    other.owner() != owner
                        && other.owner().sealed
                        && other.lock().range().isOneRow());
        verify(second == null, "two commits rely on %s", second);
      }
    }
  }

  /** Whether this is the only owner of a {@link LockMode#ROW} lock's row. */
  boolean isOnlyOwner(LockOwner owner, Lock row) {
    Held held = forUpdate.get(row.row());
    return held != null && held.owner() == owner;
  }
}
