package dev.lockstep.server.transaction;

import dev.lockstep.server.transaction.ProvisionalTransaction.State;
import dev.lockstep.sql.rows.Footprint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a step with FOR UPDATE asks about the other transactions and their {@link RowLocks}. Safe
 * for use by several threads, by the registry's monitor.
 */
final class RowLocking {
  private final TransactionRegistry registry;
  private final Set<ProvisionalTransaction> open;
  private final RowLocks locks = new RowLocks();

  /**
   * @param open the registry's own set
   */
  RowLocking(TransactionRegistry registry, Set<ProvisionalTransaction> open) {
    this.registry = registry;
    this.open = open;
  }

  /** The other transactions that may have changed rows of a request, and are not in the log. */
  List<ProvisionalTransaction> changingBeside(ProvisionalTransaction transaction) {
    synchronized (registry) {
      return changersOf(transaction).filter(other -> other.state != State.COMMITTING).toList();
    }
  }

  /** Whether there is such a one, be it in the log or not. */
  boolean hasChangers(ProvisionalTransaction transaction) {
    synchronized (registry) {
      return changersOf(transaction).findAny().isPresent();
    }
  }

  private Stream<ProvisionalTransaction> changersOf(ProvisionalTransaction transaction) {
    Footprint rows =
        transaction.isKnownByRows() ? transaction.claims.wanted : Footprint.everything();
    return open.stream()
        .filter(other -> other != transaction && other.hasChanged())
        .filter(other -> other.footprint().conflicts(rows));
  }

  /** A transaction has these rows because it has changed them, unless another one has them. */
  void takeChanged(ProvisionalTransaction transaction, List<RowLocks.Row> rows) {
    synchronized (registry) {
      if (transaction.state != State.ENDED) {
        locks.takeFree(transaction, rows);
      }
    }
  }

  /** The keys of rows that other transactions have taken, by table. */
  Map<String, List<Object>> rowsOfOthers(ProvisionalTransaction transaction) {
    synchronized (registry) {
      return locks.ofOthers(transaction);
    }
  }

  /**
   * Takes rows for a transaction, all or none.
   *
   * @param mayWait whether it will ask again if another one has a row
   * @return null if it has them now
   * @throws TransactionLostException if the other one waits for this one
   */
  RowTakenException takeRows(
      ProvisionalTransaction transaction, List<RowLocks.Row> rows, boolean mayWait)
      throws TransactionLostException {
    synchronized (registry) {
      registry.check(transaction);
      ProvisionalTransaction holder = locks.take(transaction, rows);
      if (holder == null) {
        return null;
      }
      if (!mayWait || locks.await(transaction, holder)) {
        return new RowTakenException(mayWait);
      }
    }
    throw transaction.lose(
        new TransactionLostException(
            "40P01", "deadlock: two transactions wait for rows that the other one has locked"));
  }

  /** The transaction goes on without the row that it has waited for. */
  void stopWaiting(ProvisionalTransaction transaction) {
    synchronized (registry) {
      locks.stopWaiting(transaction);
    }
  }

  /** The transaction is over. */
  void release(ProvisionalTransaction transaction) {
    synchronized (registry) {
      locks.release(transaction);
    }
  }
}
