package dev.lockstep.server.cli.doctor;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.Problem;
import java.util.List;

/** Prints a cluster's problems as findings. Those that make it unhealthy are bad. */
final class ClusterCheck {
  private final Findings findings;

  ClusterCheck(Findings findings) {
    this.findings = findings;
  }

  void run(ClusterReport report) {
    if (report.main().leader().isPresent()) {
      findings.good(
          "leader",
          "%d of %d nodes answer, one leads"
              .formatted(report.main().answering().size(), report.members().size()));
    }
    List<Problem> problems = report.problems();
    if (report.isDetailed() && problems.stream().noneMatch(Problem::isUnhealthy)) {
      findings.good("cluster", "copies, disks, archives, clocks and versions are in order");
    }
    for (Problem problem : problems) {
      String subject = problem.node().isEmpty() ? "cluster" : problem.node();
      if (problem.isUnhealthy()) {
        findings.bad(subject, problem.cause(), problem.nextStep());
      } else {
        findings.warning(subject, problem.cause(), problem.nextStep());
      }
    }
  }
}
