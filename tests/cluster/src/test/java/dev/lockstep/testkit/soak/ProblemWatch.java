package dev.lockstep.testkit.soak;

import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.testkit.ClusterProblems;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** Waits for problems to appear in the cluster's list, and to leave it. */
final class ProblemWatch {
  private final List<InetSocketAddress> clientPorts;
  private final ClusterWatch watch;
  private final SoakReport report;

  ProblemWatch(List<InetSocketAddress> clientPorts, ClusterWatch watch, SoakReport report) {
    this.clientPorts = clientPorts;
    this.watch = watch;
    this.report = report;
  }

  /**
   * Waits until the list has such a problem.
   *
   * @param database empty for a problem of the whole node
   */
  void awaitProblem(String node, String database, Set<ProblemKind> kinds) {
    await(
        "one of " + kinds + " for " + node + " " + database, () -> isListed(node, database, kinds));
  }

  boolean isListed(String node, String database, Set<ProblemKind> kinds) {
    Optional<Problem> found =
        list().orElse(List.of()).stream()
            .filter(problem -> problem.node().equals(node) && problem.database().equals(database))
            .filter(problem -> kinds.contains(problem.kind()))
            .findFirst();
    found.ifPresent(problem -> {
      report.progress("listed: " + problem.cause());
      report.count("Checked", "listed problems, " + SoakReport.words(problem.kind()));
    });
    return found.isPresent();
  }

  /** Waits until the list has nothing but notices. */
  void awaitHealth() {
    await(
        "a healthy cluster",
        () -> list().filter(all -> all.stream().noneMatch(ProblemWatch::mustHeal)).isPresent());
  }

  /** The statement of a fatal entry may stay refused for ten minutes. */
  private static boolean mustHeal(Problem problem) {
    return problem.isUnhealthy() && problem.kind() != ProblemKind.STATEMENT_REFUSED;
  }

  private void await(String what, Callable<Boolean> condition) {
    Soak.await(
        what,
        () -> {
          watch.requireRunningNodes();
          return condition.call();
        });
  }

  /** Returns the problems, or empty if no node answers. */
  Optional<List<Problem>> list() {
    try {
      return Optional.of(ClusterProblems.of(clientPorts));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
