package dev.lockstep.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Gauges with one sample for each change feed in the node's status. Thread-safe. */
final class FeedMetrics {
  /**
   * The gauges, keyed by the prefix of their entries in the node's status. For example, the entry
   * "feed.bytes.orders" has the prefix "feed.bytes.".
   */
  private final Map<String, MultiGauge> gauges;

  FeedMetrics(MeterRegistry registry, Tags label) {
    gauges =
        Map.of(
            "feed.changes.",
                MultiGauge.builder("lockstep.feed.changes")
                    .description("Changes that a feed keeps")
                    .tags(label)
                    .register(registry),
            "feed.bytes.",
                MultiGauge.builder("lockstep.feed.size")
                    .baseUnit("bytes")
                    .description("Estimated size of a feed")
                    .tags(label)
                    .register(registry),
            "feed.oldestSeconds.",
                MultiGauge.builder("lockstep.feed.oldest.age")
                    .baseUnit("seconds")
                    .description("Age of a feed's oldest change; 0 if it has none")
                    .tags(label)
                    .register(registry));
  }

  /**
   * Updates the gauges to have one sample for each feed in the node's status. The samples of
   * dropped feeds are removed.
   */
  synchronized void refresh(StatusValues status) {
    gauges.forEach((prefix, gauge) -> {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      for (String feed : status.suffixesOf(prefix)) {
        rows.add(MultiGauge.Row.of(Tags.of("feed", feed), () -> status.number(prefix + feed)));
      }
      gauge.register(rows);
    });
  }
}
