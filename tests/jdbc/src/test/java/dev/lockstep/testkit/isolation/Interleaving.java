package dev.lockstep.testkit.isolation;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Puts the calls of several clients' generated transactions into one random order. */
final class Interleaving {
  private static final int STEPS_AFTER_KILL_MAX = 8;

  private Interleaving() {}

  static List<Step> of(Subject subject, Random random) throws SQLException {
    List<Step> steps = interleave(subject, random);
    if (steps.stream().anyMatch(Step::showsLocks)) {
      // Unlike in PostgreSQL, ROLLBACK TO frees no row.
      Predicate<Step> leftOut = random.nextBoolean() ? Step::showsLocks : Step::usesSavepoint;
      steps.removeIf(leftOut);
    }
    return steps;
  }

  /** Returns a schedule whose leader is killed after a write, shortly before its end. */
  static List<Step> withKill(Subject subject, Random random) throws SQLException {
    List<Step> steps = interleave(subject, random);
    // Rows are unlocked until their holder is resumed.
    steps.removeIf(Step::showsLocks);
    int kill = 1 + steps.size() / 3;
    while (kill < steps.size() && !mayWriteInTransaction(steps.get(kill - 1))) {
      kill++;
    }
    steps.add(kill, Step.KILL);
    return steps.subList(0, Math.min(steps.size(), kill + 1 + STEPS_AFTER_KILL_MAX));
  }

  private static boolean mayWriteInTransaction(Step step) {
    return step.isInTransaction() && !step.isEnd() && !step.onlyReads() && !step.usesSavepoint();
  }

  private static List<Step> interleave(Subject subject, Random random) throws SQLException {
    List<Deque<Step>> clients = new ArrayList<>();
    for (char client : List.of("AX", "ABX", "ABX", "ABCX").get(random.nextInt(4)).toCharArray()) {
      clients.add(callsOf(client, subject, random));
    }
    List<Step> steps = new ArrayList<>();
    while (!clients.isEmpty()) {
      // In proportion to what they have left, so that all clients are at work until the end.
      int turn = random.nextInt(clients.stream().mapToInt(Deque::size).sum());
      int client = 0;
      while (turn >= clients.get(client).size()) {
        turn -= clients.get(client++).size();
      }
      steps.add(clients.get(client).remove());
      clients.removeIf(Deque::isEmpty);
    }
    return steps;
  }

  private static Deque<Step> callsOf(char client, Subject subject, Random random)
      throws SQLException {
    Deque<Step> calls = new ArrayDeque<>();
    GeneratedTransaction.Target recorder =
        sql -> {
          calls.add(new Step(client, sql.replace("<client>", "'" + client + "'")));
          return "";
        };
    for (int id = 1; id <= (client == Step.AUTOCOMMIT ? 7 : 2); id++) {
      var transaction = new GeneratedTransaction(id, ClientKind.RECOMMENDED, random, recorder);
      if (client == Step.AUTOCOMMIT) {
        subject.write(transaction);
        continue;
      }
      for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
        switch (random.nextInt(12)) {
          case 0 -> transaction.undo(subject);
          case 1 -> transaction.nest(subject);
          default -> subject.step(transaction);
        }
      }
      transaction.run(random.nextInt(8) == 0 ? Step.ROLLBACK : Step.COMMIT);
    }
    return calls;
  }
}
