package dev.lockstep.server.health;

import static dev.lockstep.server.health.ProblemKind.COPY_CLOSED;
import static dev.lockstep.server.health.ProblemKind.COPY_CUT_OFF;
import static dev.lockstep.server.health.ProblemKind.COPY_DAMAGED;
import static dev.lockstep.server.health.ProblemKind.COPY_LAGGING;
import static dev.lockstep.server.health.ProblemKind.COPY_MISSING;
import static dev.lockstep.server.health.ProblemKind.COPY_OUT_OF_SERVICE;
import static dev.lockstep.server.health.ProblemKind.COPY_REPAIRING;
import static dev.lockstep.server.health.ProblemKind.DISK_FAILING;
import static dev.lockstep.server.health.ProblemKind.DISK_FULL;
import static dev.lockstep.server.health.ProblemKind.DISK_LOW;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects problems, and leaves out those that only repeat another. Not thread-safe. */
final class ProblemList {
  /**
   * Each row has kinds that describe the same thing, the most telling first. Of those, a copy or a
   * node gets only one.
   */
  private static final List<List<ProblemKind>> ALTERNATIVES =
      List.of(
          List.of(
              COPY_DAMAGED,
              COPY_REPAIRING,
              COPY_OUT_OF_SERVICE,
              COPY_CLOSED,
              COPY_MISSING,
              COPY_CUT_OFF,
              COPY_LAGGING),
          List.of(DISK_FULL, DISK_LOW),
          List.of(DISK_FAILING));

  private final List<Problem> problems = new ArrayList<>();

  /**
   * Adds the problems of one database.
   *
   * @param isMain whether the report is about this database, so that a cause need not name it
   */
  record Scope(ProblemList list, String database, boolean isMain) {
    void add(ProblemKind kind, String node, String cause, String nextStep) {
      String prefix = isMain ? "" : "Database " + database + ": ";
      list.add(new Problem(kind, node, database, prefix + cause, nextStep));
    }
  }

  Scope of(String database, boolean main) {
    return new Scope(this, database, main);
  }

  /** Adds a problem that concerns all databases of a node, or of all nodes. */
  void add(ProblemKind kind, String node, String cause, String nextStep) {
    add(new Problem(kind, node, "", cause, nextStep));
  }

  void add(Problem problem) {
    for (Problem known : problems) {
      if (known.node().equals(problem.node()) && known.database().equals(problem.database())) {
        for (List<ProblemKind> kinds : ALTERNATIVES) {
          if (kinds.contains(known.kind()) && kinds.contains(problem.kind())) {
            if (kinds.indexOf(problem.kind()) < kinds.indexOf(known.kind())) {
              problems.set(problems.indexOf(known), problem);
            }
            return;
          }
        }
      }
    }
    problems.add(problem);
  }

  List<Problem> problems() {
    return problems.stream().distinct().sorted(Comparator.comparing(Problem::kind)).toList();
  }
}
