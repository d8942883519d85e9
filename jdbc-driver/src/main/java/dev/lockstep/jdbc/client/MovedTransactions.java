package dev.lockstep.jdbc.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides which read-only transactions begin at a node, because others with the same first query
 * had to move there from the replica. After a move, the next one does, which may be its retry. That
 * number doubles with each move, until a transaction stays local. Thread-safe.
 */
final class MovedTransactions {
  private static final int TEXTS_MAX = 1_000;
  private static final int BACKOFF_MAX = 1_024;

  /** How many transactions begin at a node after the latest move, and how many have asked. */
  private record Backoff(int transactions, AtomicLong asked) {}

  private final Map<String, Backoff> byFirstQuery = new ConcurrentHashMap<>();

  boolean beginsAtNode(String firstSql) {
    Backoff backoff = byFirstQuery.get(firstSql);
    return backoff != null && backoff.asked.incrementAndGet() <= backoff.transactions;
  }

  void moved(String firstSql) {
    if (byFirstQuery.size() >= TEXTS_MAX) {
      byFirstQuery.clear();
    }
    byFirstQuery.compute(
        firstSql,
        (sql, last) ->
            new Backoff(
                last == null ? 1 : Math.min(BACKOFF_MAX, 2 * last.transactions), new AtomicLong()));
  }

  void stayedLocal(String firstSql) {
    byFirstQuery.remove(firstSql);
  }
}
