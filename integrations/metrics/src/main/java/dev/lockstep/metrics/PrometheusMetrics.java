package dev.lockstep.metrics;

import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.metrics.ProblemSample;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Collects a node's metrics with Micrometer. Outlives the node's components, which are reopened
 * when its state is replaced. Thread-safe.
 */
public final class PrometheusMetrics implements MetricsCollector {

  /**
   * Matches NaN samples, which are dropped. A single NaN would make a counter's rate and increase,
   * and the alerts based on them, undefined for Prometheus' whole query range.
   */
  private static final Pattern UNKNOWN = Pattern.compile("^[^#\\n]* NaN\\n", Pattern.MULTILINE);

  /**
   * Matches the first database's empty label, which Micrometer needs and Prometheus ignores. It is
   * dropped for the sake of scripts that read the text.
   */
  private static final Pattern EMPTY_LABEL =
      Pattern.compile("\\{database=\"\"}|(?<=\\{)database=\"\",|,database=\"\"");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private final JvmGcMetrics garbage = new JvmGcMetrics();
  private final DatabaseMeters first = new DatabaseMeters(registry, "");
  private final Map<String, DatabaseMeters> others = new ConcurrentHashMap<>();
  private final ProblemMetrics problemMetrics = new ProblemMetrics(registry);
  private volatile Supplier<Optional<List<ProblemSample>>> problems = Optional::empty;
  private volatile Supplier<Map<String, String>> firstStatus = Map::of;
  private volatile Supplier<Map<String, Supplier<Map<String, String>>>> otherStatuses = Map::of;

  public PrometheusMetrics() {
    Gauge.builder("lockstep.time", () -> System.currentTimeMillis() / 1e3)
        .description("This node's clock, since 1970")
        .baseUnit("seconds")
        .register(registry);

    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    garbage.bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }

  @Override
  public void of(Supplier<Map<String, String>> node) {
    firstStatus = node;
  }

  @Override
  public void ofOtherDatabases(Supplier<Map<String, Supplier<Map<String, String>>>> statuses) {
    otherStatuses = statuses;
  }

  @Override
  public void ofProblems(Supplier<Optional<List<ProblemSample>>> source) {
    problems = source;
  }

  @Override
  public Measurements of(String database) {
    // Look the meters up each time: a scrape removes those of a database that is not listed yet.
    return new Measurements() {
      @Override
      public void answered(RequestKind kind, long nanos) {
        metersOf(database).answered(kind, nanos);
      }

      @Override
      public void failed(String sqlState) {
        metersOf(database).failed(sqlState);
      }

      @Override
      public void written(long consensusNanos, long applyNanos) {
        metersOf(database).written(consensusNanos, applyNanos);
      }

      @Override
      public void applied(int commands, long nanos) {
        metersOf(database).applied(commands, nanos);
      }
    };
  }

  private DatabaseMeters metersOf(String database) {
    DatabaseMeters known = others.get(database);
    return known != null
        ? known
        : others.computeIfAbsent(database, name -> new DatabaseMeters(registry, name));
  }

  /** Returns the registry, for adding custom meters. */
  public MeterRegistry registry() {
    return registry;
  }

  @Override
  public String text() {
    problemMetrics.refresh(problems.get());
    refresh();
    String samples = UNKNOWN.matcher(registry.scrape()).replaceAll("");
    return EMPTY_LABEL.matcher(samples).replaceAll("");
  }

  /** Reads all statuses, and removes the meters of databases that the node no longer has. */
  private synchronized void refresh() {
    first.refresh(firstStatus);
    Map<String, Supplier<Map<String, String>>> hosted = otherStatuses.get();
    hosted.forEach((database, status) -> metersOf(database).refresh(status));
    others.forEach((database, meters) -> {
      if (!hosted.containsKey(database)) {
        meters.unregister();
        others.remove(database);
      }
    });
  }

  @Override
  public void answered(RequestKind kind, long nanos) {
    first.answered(kind, nanos);
  }

  @Override
  public void failed(String sqlState) {
    first.failed(sqlState);
  }

  @Override
  public void written(long consensusNanos, long applyNanos) {
    first.written(consensusNanos, applyNanos);
  }

  @Override
  public void applied(int commands, long nanos) {
    first.applied(commands, nanos);
  }

  @Override
  public void close() {
    garbage.close();
    registry.close();
  }
}
