package dev.lockstep.metrics;

import dev.lockstep.server.metrics.Measurements;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The meters of one database on this node. Those of the first database include the ones that
 * describe the whole node. Thread-safe.
 */
final class DatabaseMeters implements Measurements {
  static final String LABEL = "database";

  /**
   * The maximum number of different SQLSTATEs that are used as metric labels. It is high enough for
   * all SQLSTATEs that Lockstep itself reports.
   */
  private static final int SQL_STATES_MAX = 200;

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

  private final MeterRegistry registry;
  private final Tags label;
  private final StatusValues status = new StatusValues();
  private final FeedMetrics feeds;

  private final Map<RequestKind, Timer> requests = new EnumMap<>(RequestKind.class);
  private final Map<String, Counter> failures = new ConcurrentHashMap<>();
  private final Set<String> boundKeys = ConcurrentHashMap.newKeySet();
  private final Timer consensus;
  private final Timer apply;
  private final Timer batches;
  private final Counter entries;

  /** Registers the meters of a database. The first database has an empty name. */
  DatabaseMeters(MeterRegistry registry, String database) {
    this.registry = registry;
    this.label = Tags.of(LABEL, database);
    this.feeds = new FeedMetrics(registry, label);
    this.consensus =
        timer("lockstep.write.consensus", "Time until a majority had a write", Tags.empty());
    this.apply =
        timer(
            "lockstep.write.apply", "Time from consensus until a write was applied", Tags.empty());
    this.batches =
        timer("lockstep.apply.batch", "SQLite transactions that apply the log", Tags.empty());
    this.entries =
        Counter.builder("lockstep.apply.entries")
            .description("Entries applied")
            .tags(label)
            .register(registry);
    for (RequestKind kind : RequestKind.values()) {
      requests.put(
          kind,
          timer(
              "lockstep.request",
              "Time from request to answer, without errors",
              Tags.of("kind", kind.name().toLowerCase(Locale.ROOT))));
    }

    for (StatusMetric metric : StatusMetric.values()) {
      if (database.isEmpty() || metric.isOfEachDatabase()) {
        bind(metric);
      }
    }
  }

  private Timer timer(String name, String help, Tags tags) {
    return Timer.builder(name)
        .description(help)
        .tags(label.and(tags))
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  private void bind(StatusMetric metric) {
    Tags tags = metric.tag.isEmpty() ? Tags.empty() : Tags.of(metric.tag.split("=", 2));
    String unit = metric.unit.isEmpty() ? null : metric.unit;
    if (metric.onlyGrows()) {
      FunctionCounter.builder(metric.metric, status, metric::of)
          .tags(label.and(tags))
          .baseUnit(unit)
          .description(metric.help)
          .register(registry);
    } else {
      Gauge.builder(metric.metric, status, metric::of)
          .tags(label.and(tags))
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
            .tags(label.and(tag, suffix))
            .description(help)
            .register(registry);
      }
    }
  }

  /** Takes the values for the next scrape from the database's status. */
  void refresh(Supplier<Map<String, String>> source) {
    status.refresh(source);
    feeds.refresh(status);
    bindCounters(WAITS, "type", "Waits of transactions, by the wait_type of lockstep.transactions");
    bindCounters(LONG, "reason", "Transactions that took the writer for themselves");
    bindCounters(GUESSES, "rule", "Decisions made by an adaptive rule");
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
                      .tags(label.and("sqlstate", state))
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

  void unregister() {
    Search.in(registry).tags(label).meters().forEach(registry::remove);
  }
}
