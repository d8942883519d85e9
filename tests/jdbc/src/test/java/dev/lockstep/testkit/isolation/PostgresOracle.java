package dev.lockstep.testkit.isolation;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Judges a history: in one of its {@link Explanations}, PostgreSQL must give the same answers and
 * store the same rows. No step may wait there, since a step that has waited in Lockstep comes after
 * the end of the lock's holder. So a wait in PostgreSQL shows a lock that Lockstep has missed.
 */
final class PostgresOracle {
  /**
   * A wait fails at once, and leaves the transaction open. Rows are found in the order of an index,
   * which decides whether a shift of unique keys succeeds.
   */
  static final String OPTIONS =
      "&autosave=always&options=-c%20lock_timeout=1%20-c%20enable_seqscan=off"
          + "%20-c%20enable_bitmapscan=off";

  private static final String WAITS = "55P03";

  /** The events up to the first that PostgreSQL answers otherwise. */
  private record Difference(List<Event> events, String description) {
    boolean rulesOut(List<Event> order) {
      return order.subList(0, events.size()).equals(events);
    }
  }

  private final Clients postgres;
  private final GrammarSubject subject;

  PostgresOracle(Clients postgres, GrammarSubject subject) {
    this.postgres = postgres;
    this.subject = subject;
  }

  /** Describes the history up to its fault, in the order that explains the most. */
  Optional<String> faultOf(List<Event> history) {
    List<Difference> differences = new ArrayList<>();
    boolean isExplained =
        Explanations.of(history)
            .filter(order -> differences.stream().noneMatch(known -> known.rulesOut(order)))
            .anyMatch(order -> compare(order).map(differences::add).isEmpty());
    return isExplained
        ? Optional.empty()
        : differences.stream()
            .reduce((best, next) -> next.events.size() > best.events.size() ? next : best)
            .map(Difference::description);
  }

  private Optional<Difference> compare(List<Event> order) {
    try {
      postgres.prepare(subject.reset());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    DrawnValues ofLockstep = new DrawnValues();
    DrawnValues ofPostgres = new DrawnValues();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < order.size(); i++) {
      Event event = order.get(i);
      Step step = event.step();
      Answer actual = ofLockstep.named(event.answer());
      boolean isSkipped = step.equals(Step.KILL) || step.changesOnlyPlans();
      Answer expected = isSkipped ? Answer.OK : ofPostgres.named(postgres.run(step));
      if (isSkipped ? actual.isError() : !areAlike(expected, actual)) {
        if (expected.sqlState().equals(WAITS)
            && (actual.isViolation() || step.sql().contains("DO NOTHING"))
            && areAlike(ofPostgres.named(afterAllCommits(step)), actual)) {
          return Optional.empty();
        }
        text.append(describe(new Event(step, actual, event.overlapped()), expected));
        return Optional.of(new Difference(order.subList(0, i + 1), text.toString()));
      }
      if (!step.sql().equals(subject.storedRows())) {
        text.append(new Event(step, actual, event.overlapped())).append('\n');
      }
    }
    return Optional.empty();
  }

  /** Of the stored rows, this shows only the tables that differ. */
  private String describe(Event event, Answer expected) {
    if (event.answer().isError() || !event.step().sql().equals(subject.storedRows())) {
      boolean waits = expected.sqlState().equals(WAITS);
      return event + "\n  but PostgreSQL " + (waits ? "waits" : "-> " + expected);
    }
    List<List<String>> stored = event.answer().results();
    return IntStream.range(0, stored.size())
        .filter(table -> !stored.get(table).equals(expected.results().get(table)))
        .mapToObj(table ->
            "%s has %s\n  but in PostgreSQL %s"
                .formatted(
                    subject.tables().get(table), stored.get(table), expected.results().get(table)))
        .collect(joining("\n"));
  }

  /** Which of several violations is reported depends on the order of rows and of checks. */
  private static boolean areAlike(Answer expected, Answer actual) {
    return expected.isViolation()
        ? actual.isViolation()
        : expected.results().equals(actual.results())
            && expected.sqlState().equals(actual.sqlState());
  }

  /**
   * A write need not wait for a row that makes it fail or do nothing, if the holder's commit does
   * not change that. Finding this out ends the comparison of the history.
   */
  private Answer afterAllCommits(Step step) {
    for (char client : Step.CLIENTS.toCharArray()) {
      Step commit = new Step(client, Step.COMMIT);
      if (client != step.client() && commit.isInTransaction()) {
        postgres.run(commit);
      }
    }
    return postgres.run(step);
  }
}
