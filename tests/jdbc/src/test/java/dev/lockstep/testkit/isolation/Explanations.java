package dev.lockstep.testkit.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The orders in which the events of a history may have taken effect. A history without a wait or a
 * failover has only its own.
 *
 * <ul>
 *   <li>A step that has waited runs as a whole, after any of the events that it overlaps.
 *   <li>A transaction that ends after a failover may fail with 40001. It then has no effect.
 *   <li>If it commits, it may have run again at one point between the failover and its commit: all
 *       its steps so far, but for the queries before its first write or lock. Values that it has
 *       not shown may then be new, but all its answers must be the same.
 * </ul>
 */
final class Explanations {
  private Explanations() {}

  /** Returns the orders lazily, the likeliest first. */
  static Stream<List<Event>> of(List<Event> history) {
    List<Function<List<Event>, Stream<List<Event>>>> choices = new ArrayList<>();
    List<Event> kept = new ArrayList<>(history);
    for (int i = 0; i < history.size(); i++) {
      Event event = history.get(i);
      List<Event> overlapped = history.subList(i - event.overlapped(), i);
      if (!overlapped.isEmpty()) {
        choices.add(order -> earlier(order, event, overlapped));
      }
    }
    for (List<Event> transaction : endedAfterFailover(history)) {
      if (transaction.getLast().isCommit()) {
        choices.add(order -> runAgain(order, withoutEarlyReads(transaction)));
      } else if (transaction.stream().allMatch(Explanations::isPossibleAfterFailover)) {
        kept.removeIf(event -> indexOf(transaction, event) >= 0);
      }
    }
    return combine(kept, choices);
  }

  private static Stream<List<Event>> combine(
      List<Event> order, List<Function<List<Event>, Stream<List<Event>>>> choices) {
    return choices.isEmpty()
        ? Stream.of(order)
        : choices
            .getFirst()
            .apply(order)
            .flatMap(chosen -> combine(chosen, choices.subList(1, choices.size())));
  }

  private static boolean isPossibleAfterFailover(Event event) {
    Answer answer = event.answer();
    return !answer.isError() || answer.isViolation() || answer.sqlState().equals("40001");
  }

  private static Stream<List<Event>> earlier(List<Event> order, Event waiter, List<Event> ends) {
    return Stream.concat(
        Stream.of(order),
        ends.reversed().stream()
            .filter(end -> indexOf(order, end) >= 0 && indexOf(order, waiter) >= 0)
            .map(end -> moved(order, List.of(waiter), end)));
  }

  private static Stream<List<Event>> runAgain(List<Event> order, List<Event> transaction) {
    return Stream.concat(
        Stream.of(order),
        IntStream.rangeClosed(failoverIn(order) + 1, indexOf(order, transaction.getLast()))
            .mapToObj(point -> {
              List<Event> soFar =
                  transaction.stream().filter(step -> indexOf(order, step) < point).toList();
              return moved(order, soFar, order.get(point));
            })
            .filter(other -> !other.equals(order)));
  }

  private static List<Event> moved(List<Event> order, List<Event> events, Event before) {
    List<Event> other = new ArrayList<>(order);
    other.removeIf(event -> indexOf(events, event) >= 0);
    other.addAll(indexOf(other, before), events);
    return other;
  }

  private static List<List<Event>> endedAfterFailover(List<Event> history) {
    List<List<Event>> transactions = new ArrayList<>();
    int failover = failoverIn(history);
    for (char client : Step.CLIENTS.toCharArray()) {
      List<Event> transaction = new ArrayList<>();
      for (int i = 0; i < history.size(); i++) {
        Step step = history.get(i).step();
        if (step.client() == client && step.isInTransaction()) {
          transaction.add(history.get(i));
          if (step.isEnd()) {
            if (i > failover) {
              transactions.add(transaction);
            }
            transaction = new ArrayList<>();
          }
        }
      }
    }
    return transactions;
  }

  private static List<Event> withoutEarlyReads(List<Event> transaction) {
    List<Event> early =
        transaction.stream()
            .takeWhile(event -> event.step().onlyReads() || event.step().usesSavepoint())
            .filter(event -> event.step().onlyReads())
            .toList();
    return transaction.stream().filter(event -> indexOf(early, event) < 0).toList();
  }

  /** Returns the size of a history that has no failover. */
  private static int failoverIn(List<Event> history) {
    return (int) history.stream().takeWhile(event -> !event.step().equals(Step.KILL)).count();
  }

  /** Two events can look alike, as two commits do, so this searches by identity. */
  @SuppressWarnings("ReferenceEquality")
  private static int indexOf(List<Event> events, Event event) {
    return IntStream.range(0, events.size())
        .filter(i -> events.get(i) == event)
        .findFirst()
        .orElse(-1);
  }
}
