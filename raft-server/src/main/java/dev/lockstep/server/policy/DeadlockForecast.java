package dev.lockstep.server.policy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates how many similar transactions can safely run at once. The goal is that deadlocks abort
 * at most one transaction in a thousand.
 *
 * <p>Two transactions deadlock if both read and then change the same two rows, in opposite orders.
 * If two transactions share s rows on average, the probability is about s²/4. This class measures s
 * on finished transactions of different clients, so it can set a limit before any deadlock occurs.
 *
 * <p>A table counts only if a transaction changes several of its rows, because applications visit
 * different tables in a fixed order. Transactions that take these rows in key order are limited
 * too: their other reads can still deadlock, and their waits for several rows can add up until
 * locks are revoked. Not thread-safe.
 */
final class DeadlockForecast {
  /** The result of {@link #limit} if deadlocks are too rare to limit anything. */
  static final int NO_LIMIT = Integer.MAX_VALUE;

  /** The number of earlier transactions with which each finished transaction is compared. */
  private static final int HISTORY = 128;

  /** The number of writers within which the estimate follows a burst of them. */
  private static final int BURST = 16;

  private static final int ROWS_MAX = 32;
  private static final int LIMIT_MAX = 64;
  private static final double LOSSES_MAX = 0.001;

  /**
   * The minimum number of compared transaction pairs for an estimate. Four transactions make six
   * pairs.
   */
  private static final int PAIRS_MIN = 6;

  /**
   * The result of comparing a finished transaction with the transactions before it.
   *
   * @param rows the hashes of the rows that the transaction read and then changed
   * @param pairs the number of comparisons, one for each earlier transaction of another client
   * @param shared the number of common rows, summed over all comparisons
   */
  private record Sample(Object client, List<Integer> rows, int pairs, int shared) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  private record Use(Object client, int row) {}

  /** The samples' rows, their clients, and the pairs of both. */
  private final Multiset<Integer> occurrences = HashMultiset.create();

  private final Multiset<Object> clients = HashMultiset.create();
  private final Multiset<Use> uses = HashMultiset.create();

  /**
   * The moving average of the share of transactions that write. Only those can abort each other.
   */
  private double writers = 1;

  private int pairs;
  private int shared;

  /**
   * Updates the deadlock estimate with a finished transaction.
   *
   * @param rewritten the rows that the transaction read and then changed, as one range per row
   */
  void learn(Object client, List<KeyRange> rewritten) {
    List<Integer> rows = hashesOfSeveral(rewritten);
    if (rows.isEmpty() && samples.isEmpty()) {
      return;
    }
    int common = 0;
    for (int row : rows) {
      common += occurrences.add(row, 1) - uses.add(new Use(client, row), 1);
    }
    int rivals = samples.size() - clients.add(client, 1);
    pairs += rivals;
    shared += common;
    samples.addLast(new Sample(client, rows, rivals, common));
    if (samples.size() > HISTORY) {
      Sample oldest = samples.removeFirst();
      pairs -= oldest.pairs;
      shared -= oldest.shared;
      clients.remove(oldest.client);
      for (int row : oldest.rows) {
        occurrences.remove(row);
        uses.remove(new Use(oldest.client, row));
      }
    }
  }

  void count(boolean wrote) {
    writers += wrote ? (1 - writers) / BURST : -writers / HISTORY;
  }

  /** Returns the hashes of the rows in those tables that have more than one of the given rows. */
  private static List<Integer> hashesOfSeveral(List<KeyRange> rows) {
    Map<String, Set<Integer>> byTable = new HashMap<>();
    for (KeyRange row : rows.subList(0, Math.min(rows.size(), ROWS_MAX))) {
      byTable.computeIfAbsent(row.table(), table -> new HashSet<>()).add(row.rowHash());
    }
    List<Integer> hashes = new ArrayList<>();
    for (Set<Integer> ofTable : byTable.values()) {
      if (ofTable.size() > 1) {
        hashes.addAll(ofTable);
      }
    }
    return hashes;
  }

  int limit() {
    if (pairs < PAIRS_MIN || shared == 0) {
      return NO_LIMIT;
    }
    double sharedByPair = (double) shared / pairs;
    double others = LOSSES_MAX / (writers * writers * sharedByPair * sharedByPair / 4);
    return others < LIMIT_MAX ? 1 + (int) others : NO_LIMIT;
  }
}
