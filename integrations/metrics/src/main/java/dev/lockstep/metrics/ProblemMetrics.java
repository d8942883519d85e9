package dev.lockstep.metrics;

import dev.lockstep.server.metrics.ProblemSample;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The gauges for the cluster's list of problems. Thread-safe. */
final class ProblemMetrics {
  private final MultiGauge each;

  /** NaN while the list is unknown, which must not look like health. */
  private volatile double unhealthy = Double.NaN;

  ProblemMetrics(MeterRegistry registry) {
    each =
        MultiGauge.builder("lockstep.problem")
            .description("1 for each problem of the cluster, as lockstep status lists them")
            .register(registry);
    Gauge.builder("lockstep.problems", () -> unhealthy)
        .description("Problems that make the cluster unhealthy")
        .register(registry);
  }

  /** Shows these problems, and removes the samples of all others. */
  synchronized void refresh(Optional<List<ProblemSample>> known) {
    List<ProblemSample> problems = known.orElse(List.of());
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (ProblemSample problem : problems.stream().distinct().toList()) {
      Tags labels =
          Tags.of("kind", problem.kind(), "severity", problem.severity())
              .and("node", problem.node(), "database", problem.database());
      rows.add(MultiGauge.Row.of(labels, () -> 1));
    }
    each.register(rows);
    unhealthy =
        known.isEmpty() ? Double.NaN : problems.stream().filter(ProblemSample::unhealthy).count();
  }
}
