package dev.lockstep.metrics;

import dev.lockstep.server.metrics.MetricsCollector;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects a node's metrics with Micrometer. Outlives the node's components, which are reopened
 * when its state is replaced. Thread-safe.
 */
public final class PrometheusMetrics implements MetricsCollector {
  /**
   * The maximum number of different SQLSTATEs that are used as metric labels. It is high enough for
   * all SQLSTATEs that Lockstep itself reports.
   */
  private static final int SQL_STATES_MAX = 200;

  /**
   * Matches NaN samples, which are dropped. A single NaN would make a counter's rate and increase,
   * and the alerts based on them, undefined for Prometheus' whole query range.
   */
  private static final Pattern UNKNOWN = Pattern.compile("^[^#\\n]* NaN\\n", Pattern.MULTILINE);

  /** Upper ends of the histograms' buckets. */
  private static final Duration[] BUCKETS =
      Stream.of(
              100,
              250,
              500,
              1_000,
              2_500,
              5_000,
              10_000,
              25_000,
              50_000,
              100_000,
              250_000,
              500_000,
              1_000_000,
              2_500_000,
              5_000_000,
              10_000_000,
              30_000_000)
          .map(micros -> Duration.ofNanos(micros * 1_000L))
          .toArray(Duration[]::new);

  /** The prefix of the status keys that count the waits of transactions. */
  private static final String WAITS = "transactions.waits.";

  private static final String LONG = "transactions.long.";
  private static final String GUESSES = "transactions.guesses.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final StatusValues status = new StatusValues();
  private final FeedMetrics feeds = new FeedMetrics(registry);
  private final JvmGcMetrics garbage = new JvmGcMetrics();
  private final Map<RequestKind, Timer> requests = new EnumMap<>(RequestKind.class);
  private final Map<String, Counter> failures = new ConcurrentHashMap<>();
  private final Set<String> boundKeys = ConcurrentHashMap.newKeySet();
  private final Timer consensus =
      timer("lockstep.write.consensus", "Time until a majority had a write", Tags.empty());
  private final Timer apply =
      timer("lockstep.write.apply", "Time from consensus until a write was applied", Tags.empty());
  private final Timer batches =
      timer("lockstep.apply.batch", "SQLite transactions that apply the log", Tags.empty());
  private final Counter entries =
      Counter.builder("lockstep.apply.entries").description("Entries applied").register(registry);

  public PrometheusMetrics() {
    for (RequestKind kind : RequestKind.values()) {
      requests.put(
          kind,
          timer(
              "lockstep.request",
              "Time from request to answer, without errors",
              Tags.of("kind", kind.name().toLowerCase(Locale.ROOT))));
    }
    Gauge.builder("lockstep.time", () -> System.currentTimeMillis() / 1e3)
        .description("This node's clock, since 1970")
        .baseUnit("seconds")
        .register(registry);
    for (StatusMetric metric : StatusMetric.values()) {
      bind(metric);
    }
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    garbage.bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }

  private Timer timer(String name, String help, Tags tags) {
    return Timer.builder(name)
        .description(help)
        .tags(tags)
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  private void bind(StatusMetric metric) {
    Tags tags = metric.tag.isEmpty() ? Tags.empty() : Tags.of(metric.tag.split("=", 2));
    String unit = metric.unit.isEmpty() ? null : metric.unit;
    if (metric.onlyGrows()) {
      FunctionCounter.builder(metric.metric, status, metric::of)
          .tags(tags)
          .baseUnit(unit)
          .description(metric.help)
          .register(registry);
    } else {
      Gauge.builder(metric.metric, status, metric::of)
          .tags(tags)
          .baseUnit(unit)
          .description(metric.help)
          .register(registry);
    }
  }

  /**
   * Registers a counter for each new status key with this prefix. The rest of the key is its tag.
   */
  private void bindCounters(String prefix, String tag, String help) {
    String name = "lockstep." + prefix.substring(0, prefix.length() - 1);
    for (String suffix : status.suffixesOf(prefix)) {
      if (boundKeys.add(prefix + suffix)) {
        FunctionCounter.builder(name, status, all -> all.number(prefix + suffix))
            .tag(tag, suffix)
            .description(help)
            .register(registry);
      }
    }
  }

  @Override
  public void of(Supplier<Map<String, String>> node) {
    status.of(node);
  }

  /** Returns the registry, for adding custom meters. */
  public MeterRegistry registry() {
    return registry;
  }

  @Override
  public String text() {
    status.refresh();
    feeds.refresh(status);
    bindCounters(WAITS, "type", "Waits of transactions, by the wait_type of lockstep.transactions");
    bindCounters(LONG, "reason", "Transactions that took the writer for themselves");
    bindCounters(GUESSES, "rule", "Decisions made by an adaptive rule");
    return UNKNOWN.matcher(registry.scrape()).replaceAll("");
  }

  @Override
  public void answered(RequestKind kind, long nanos) {
    requests.get(kind).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void failed(String sqlState) {
    Counter counter = failures.get(sqlState);
    if (counter == null) {
      String counted = failures.size() < SQL_STATES_MAX ? sqlState : "other";
      counter =
          failures.computeIfAbsent(
              counted,
              state ->
                  Counter.builder("lockstep.requests.failed")
                      .description("Requests and connections that failed")
                      .tag("sqlstate", state)
                      .register(registry));
    }
    counter.increment();
  }

  @Override
  public void written(long consensusNanos, long applyNanos) {
    consensus.record(consensusNanos, TimeUnit.NANOSECONDS);
    apply.record(applyNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void applied(int commands, long nanos) {
    batches.record(nanos, TimeUnit.NANOSECONDS);
    entries.increment(commands);
  }

  @Override
  public void close() {
    garbage.close();
    registry.close();
  }
}
