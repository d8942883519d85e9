package dev.lockstep.testkit.isolation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.lockstep.testkit.LocalCluster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * Runs one schedule on Lockstep, a step at a time, and records its history. The stored rows are
 * read after each commit.
 *
 * <p>While a step waits for a lock, the other transactions end, the oldest first. After an error, a
 * client rolls back to its savepoint, or else altogether. So any list of steps is a valid schedule.
 */
final class TurnTaking {
  private static final int POLL_MILLIS = 15;
  private static final String WAITERS = "transactions.waiting";

  private final LocalCluster cluster;
  private final Clients clients;
  private final Callable<?> killLeader;
  private final Step storedRows;
  private final Deque<Step> remaining = new ArrayDeque<>();
  private final List<Event> history = new ArrayList<>();

  /** The savepoints of each open transaction. */
  private final Map<Character, List<String>> open = new LinkedHashMap<>();

  TurnTaking(LocalCluster cluster, Clients clients, Callable<?> killLeader, String storedRows) {
    this.cluster = cluster;
    this.clients = clients;
    this.killLeader = killLeader;
    this.storedRows = new Step(Step.AUTOCOMMIT, storedRows);
  }

  List<Event> play(List<Step> schedule) throws Exception {
    remaining.addAll(schedule);
    while (!remaining.isEmpty() || !open.isEmpty()) {
      Step step = remaining.isEmpty() ? endOf(open.keySet().iterator().next()) : remaining.remove();
      int first = history.size();
      if (step.equals(Step.KILL)) {
        killLeader.call();
        history.add(new Event(step, Answer.OK, 0));
      } else if (isPossible(step)) {
        run(step);
      }
      if (history.subList(first, history.size()).stream().anyMatch(Event::isCommit)) {
        run(storedRows);
      }
    }
    if (history.isEmpty() || !history.getLast().step().equals(storedRows)) {
      run(storedRows);
    }
    return history;
  }

  private boolean isPossible(Step step) {
    if (step.usesSavepoint() && !step.sql().startsWith("SAVEPOINT")) {
      return open.getOrDefault(step.client(), List.of()).contains(savepointOf(step));
    }
    return !step.isEnd() || open.containsKey(step.client());
  }

  private void run(Step step) throws InterruptedException, ExecutionException {
    FutureTask<Answer> call = new FutureTask<>(() -> clients.run(step));
    Thread.startVirtualThread(call);
    int first = history.size();
    while (!isDoneWithin(call, POLL_MILLIS)) {
      Optional<Character> other =
          open.keySet().stream().filter(client -> client != step.client()).findFirst();
      if (other.isPresent() && hasWaiter() && !isDoneWithin(call, pauseOfHolder(step))) {
        endWithoutWaiting(other.get(), step);
      }
    }
    Answer answer = call.get();
    history.add(new Event(step, answer, history.size() - first));
    if (step.isEnd()) {
      open.remove(step.client());
    } else if (step.isInTransaction()) {
      follow(step, answer);
    }
  }

  /** A commit that waits holds locks itself, so another commit could close a deadlock with it. */
  private void endWithoutWaiting(char client, Step waiter) {
    Step end = waiter.isEnd() ? new Step(client, Step.ROLLBACK) : endOf(client);
    history.add(new Event(end, clients.run(end), 0));
    open.remove(client);
  }

  /** Keeps track of a transaction's savepoints, and lets it recover from an error. */
  private void follow(Step step, Answer answer) throws InterruptedException, ExecutionException {
    List<String> savepoints = open.computeIfAbsent(step.client(), _ -> new ArrayList<>());
    if (answer.isError()) {
      boolean goesOn = answer.isViolation() && !savepoints.isEmpty();
      String undo = goesOn ? "ROLLBACK TO SAVEPOINT " + savepoints.getLast() : Step.ROLLBACK;
      run(new Step(step.client(), undo));
    } else if (step.sql().startsWith("SAVEPOINT")) {
      savepoints.add(savepointOf(step));
    } else if (step.usesSavepoint()) {
      int kept = savepoints.lastIndexOf(savepointOf(step));
      savepoints
          .subList(step.sql().startsWith("RELEASE") ? kept : kept + 1, savepoints.size())
          .clear();
    }
  }

  /** Returns the next end that the schedule has for a client, or else a commit. */
  private Step endOf(char client) {
    return remaining.stream()
        .filter(step -> step.client() == client && step.isEnd())
        .findFirst()
        .orElse(new Step(client, Step.COMMIT));
  }

  private boolean hasWaiter() {
    return cluster.running().stream()
        .anyMatch(node -> !cluster.status(node).values().getOrDefault(WAITERS, "0").equals("0"));
  }

  /** Some holders pause, since a waiter that merely waits for a revocable lock then goes ahead. */
  private static int pauseOfHolder(Step waiter) {
    return waiter.sql().hashCode() % 8 == 0 ? Schedule.PAUSE_MILLIS : 0;
  }

  private static String savepointOf(Step step) {
    return step.sql().substring(step.sql().lastIndexOf(' ') + 1);
  }

  private static boolean isDoneWithin(Future<?> call, int millis)
      throws InterruptedException, ExecutionException {
    try {
      call.get(millis, MILLISECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }
}
