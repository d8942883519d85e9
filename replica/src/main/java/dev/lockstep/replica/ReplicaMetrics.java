package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.RemoteReason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Publishes metrics about local replicas to Micrometer. Each metric aggregates all open replicas of
 * this process.
 */
public final class ReplicaMetrics implements MeterBinder {
  private static final String PREFIX = "lockstep.replica.";

  /**
   * Creates the binder. The metrics that it registers also include replicas that are opened later.
   */
  public ReplicaMetrics() {}

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder(PREFIX + "ready", () -> sum(status -> status.ready() ? 1 : 0))
        .description("Replicas that have a usable copy")
        .register(registry);
    Gauge.builder(PREFIX + "age", ReplicaMetrics::greatestAgeSeconds)
        .description("Time since the oldest replica was known to be current")
        .baseUnit("seconds")
        .register(registry);
    counter("copies", ReplicaStatus::copies)
        .description("Copies of a feed's tables")
        .register(registry);
    counter("reads.local", ReplicaStatus::localReads)
        .description("Reads that a replica answered")
        .register(registry);
    for (RemoteReason reason : RemoteReason.values()) {
      counter("reads.remote", status -> status.remoteReads().get(reason))
          .description("Reads that went to a node")
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private static FunctionCounter.Builder<?> counter(
      String name, ToDoubleFunction<ReplicaStatus> value) {
    // Micrometer holds the measured object weakly, so pass an object that is never collected.
    return FunctionCounter.builder(PREFIX + name, ReplicaMetrics.class, unused -> sum(value));
  }

  private static double sum(ToDoubleFunction<ReplicaStatus> value) {
    return ReplicaStatus.all().stream().mapToDouble(value).sum();
  }

  private static double greatestAgeSeconds() {
    return ReplicaStatus.all().stream()
        .flatMap(status -> status.age().stream())
        .mapToDouble(age -> age.toNanos() / 1e9)
        .max()
        .orElse(Double.NaN);
  }
}
