package dev.lockstep.server.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rows that open transactions have taken with FOR UPDATE, or are found to have changed, in the
 * memory of the leader. They keep out others that ask with FOR UPDATE, so that what is done about a
 * row outside of the database is done by one at a time. That no change is lost does not depend on
 * them: commits are certified. Of use with the registry's monitor held.
 */
final class RowLocks {
  /** Of one transaction. */
  static final int ROWS_MAX = 100_000;

  /**
   * A row.
   *
   * @param table in lower case
   * @param key what tells it apart in its table
   */
  record Row(String table, Object key) {}

  private final Map<Row, ProvisionalTransaction> holders = new HashMap<>();
  private final Map<ProvisionalTransaction, List<Row>> taken = new HashMap<>();

  /** Rows that are a transaction's too, while another one has them. */
  private final Map<ProvisionalTransaction, Set<Row>> inherits = new HashMap<>();

  /** For whom a transaction waits that has found a row taken. */
  private final Map<ProvisionalTransaction, ProvisionalTransaction> waits = new HashMap<>();

  /**
   * Takes the rows for a transaction, all or none.
   *
   * @return who has one of them; null if it has them now
   */
  ProvisionalTransaction take(ProvisionalTransaction transaction, List<Row> rows) {
    waits.remove(transaction);
    for (Row row : rows) {
      ProvisionalTransaction holder = holders.get(row);
      if (holder != null && holder != transaction && !mayTakeOver(transaction, holder, row)) {
        return holder;
      }
    }
    for (Row row : rows) {
      ProvisionalTransaction former = holders.put(row, transaction);
      if (former != transaction) {
        taken.computeIfAbsent(transaction, first -> new ArrayList<>()).add(row);
        if (former != null) {
          // It has the row again if this one is over first.
          inherit(former, row);
        }
      }
    }
    return null;
  }

  /** A commit that is proposed need not be waited for, unless an open one is next for the row. */
  private boolean mayTakeOver(
      ProvisionalTransaction transaction, ProvisionalTransaction holder, Row row) {
    return transaction.seesCommitOf(holder)
        && inherits.entrySet().stream()
            .filter(heir -> heir.getKey() != transaction && heir.getValue().contains(row))
            .allMatch(heir -> transaction.seesCommitOf(heir.getKey()));
  }

  /** Takes those of the rows that nobody has, and the others when their holders are over. */
  void takeFree(ProvisionalTransaction transaction, Collection<Row> rows) {
    if (!rows.isEmpty()) {
      List<Row> own = taken.computeIfAbsent(transaction, first -> new ArrayList<>());
      for (Row row : rows) {
        ProvisionalTransaction holder = holders.putIfAbsent(row, transaction);
        if (holder == null) {
          own.add(row);
        } else if (holder != transaction) {
          inherit(transaction, row);
        }
      }
    }
  }

  private void inherit(ProvisionalTransaction heir, Row row) {
    inherits.computeIfAbsent(heir, first -> new HashSet<>()).add(row);
  }

  /**
   * A transaction waits for another one.
   *
   * @return false if that one waits for it, so that neither could go on
   */
  boolean await(ProvisionalTransaction transaction, ProvisionalTransaction holder) {
    for (ProvisionalTransaction next = holder; next != null; next = waits.get(next)) {
      if (next == transaction) {
        return false;
      }
    }
    waits.put(transaction, holder);
    return true;
  }

  /** The transaction does not ask again for the row that it has found taken. */
  void stopWaiting(ProvisionalTransaction transaction) {
    waits.remove(transaction);
  }

  /** The keys of rows that others than this transaction have, by table. */
  Map<String, List<Object>> ofOthers(ProvisionalTransaction transaction) {
    Map<String, List<Object>> keys = new HashMap<>();
    holders.forEach(
        (row, holder) -> {
          if (holder != transaction) {
            keys.computeIfAbsent(row.table(), first -> new ArrayList<>()).add(row.key());
          }
        });
    return keys;
  }

  int count(ProvisionalTransaction transaction) {
    return taken.getOrDefault(transaction, List.of()).size();
  }

  /** The transaction is over. */
  void release(ProvisionalTransaction transaction) {
    waits.remove(transaction);
    inherits.remove(transaction);
    List<Row> rows = taken.remove(transaction);
    if (rows != null) {
      rows.forEach(row -> holders.remove(row, transaction));
      for (ProvisionalTransaction heir : List.copyOf(inherits.keySet())) {
        takeFree(heir, inherits.remove(heir));
      }
    }
  }
}
