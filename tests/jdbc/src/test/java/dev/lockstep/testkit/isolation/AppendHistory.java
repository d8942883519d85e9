package dev.lockstep.testkit.isolation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Records transactions that append unique numbers to lists, and finds the anomalies that
 * PostgreSQL's READ COMMITTED prevents. Each query reads all lists. Thread-safe.
 */
final class AppendHistory {
  /**
   * One query.
   *
   * @param due the numbers that were committed, or appended by its transaction, before it began
   */
  private record Read(int transaction, Set<Integer> due, List<List<Integer>> lists) {}

  private static final int NOBODY = 0;

  /** The transaction that has appended each number. */
  private final Map<Integer, Integer> appends = new ConcurrentHashMap<>();

  private final Set<Integer> committed = ConcurrentHashMap.newKeySet();
  private final ConcurrentLinkedQueue<Read> reads = new ConcurrentLinkedQueue<>();

  /** Call before the statement is sent. */
  void appending(int transaction, int number) {
    appends.put(number, transaction);
  }

  void committed(int transaction) {
    committed.add(transaction);
  }

  /** Returns the numbers that a query must see if it begins now. */
  Set<Integer> due(int transaction) {
    Set<Integer> numbers = new HashSet<>();
    appends.forEach((number, writer) -> {
      if (writer == transaction || committed.contains(writer)) {
        numbers.add(number);
      }
    });
    return numbers;
  }

  void read(int transaction, Set<Integer> due, List<List<Integer>> lists) {
    reads.add(new Read(transaction, due, lists));
  }

  /** Returns the anomalies, given the lists after all transactions have ended. */
  Set<String> anomalies(List<List<Integer>> last) {
    Set<String> found = new TreeSet<>();
    List<Integer> stored = last.stream().flatMap(List::stream).sorted().toList();
    if (!stored.equals(due(NOBODY).stream().sorted().toList())) {
      found.add("lost, repeated or aborted write");
    }
    // Each transaction, with those whose writes it has seen or overwritten.
    Map<Integer, Set<Integer>> earlier = new HashMap<>();
    for (List<Integer> list : last) {
      for (int i = 1; i < list.size(); i++) {
        earlier
            .computeIfAbsent(writer(list.get(i)), t -> new HashSet<>())
            .add(writer(list.get(i - 1)));
      }
    }
    for (Read read : reads) {
      Set<Integer> writers = check(read, last, found);
      earlier.computeIfAbsent(read.transaction, t -> new HashSet<>()).addAll(writers);
    }
    if (hasCycle(earlier)) {
      found.add("circular information flow");
    }
    return found;
  }

  /** Adds the anomalies of one query, and returns the transactions whose numbers it has seen. */
  private Set<Integer> check(Read read, List<List<Integer>> last, Set<String> found) {
    Set<Integer> seen = new HashSet<>();
    Set<Integer> writers = new HashSet<>();
    for (int i = 0; i < last.size(); i++) {
      seen.addAll(read.lists.get(i));
      List<Integer> others = new ArrayList<>(read.lists.get(i));
      others.removeIf(number -> writer(number) == read.transaction);
      others.forEach(number -> writers.add(writer(number)));
      List<Integer> whole = last.get(i);
      if (others.size() > whole.size() || !others.equals(whole.subList(0, others.size()))) {
        found.add("dirty read");
      }
    }
    if (!seen.containsAll(read.due)) {
      found.add("stale read");
    }
    appends.forEach((number, writer) -> {
      if (writers.contains(writer) && !seen.contains(number)) {
        found.add("read of a part of a transaction");
      }
    });
    return writers;
  }

  private int writer(int number) {
    return appends.get(number);
  }

  private static boolean hasCycle(Map<Integer, Set<Integer>> earlier) {
    earlier.forEach((transaction, others) -> others.remove(transaction));
    Set<Integer> left = new HashSet<>(earlier.keySet());
    while (true) {
      List<Integer> first =
          left.stream()
              .filter(each -> earlier.get(each).stream().noneMatch(left::contains))
              .toList();
      if (first.isEmpty()) {
        return !left.isEmpty();
      }
      first.forEach(left::remove);
    }
  }
}
