package dev.lockstep.server.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A node's answer to {@code GetHistory}, with samples and events in the order of time.
 *
 * @param nowMillis the node's clock, to which all times refer
 */
public record HistoryReport(long nowMillis, List<LoadSample> samples, List<ClusterEvent> events) {
  private static final String NOW = "clock.millis";
  private static final String SAMPLE = "sample.";
  private static final String EVENT = "event.";

  public HistoryReport {
    samples = List.copyOf(samples);
    events = List.copyOf(events);
  }

  /** Returns the values of a {@code StatusReport}, one for each sample and event. */
  public Map<String, String> encode() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(NOW, String.valueOf(nowMillis));
    samples.forEach(sample -> values.put(SAMPLE + values.size(), sample.encode()));
    events.forEach(event -> values.put(EVENT + event.id(), event.encode()));
    return values;
  }

  /** Ignores unknown keys, which a newer node may add. */
  public static HistoryReport decode(Map<String, String> values) throws IOException {
    List<LoadSample> samples = new ArrayList<>();
    List<ClusterEvent> events = new ArrayList<>();
    try {
      values.forEach((key, value) -> {
        if (key.startsWith(SAMPLE)) {
          samples.add(LoadSample.decode(value));
        } else if (key.startsWith(EVENT)) {
          events.add(ClusterEvent.decode(key.substring(EVENT.length()), value));
        }
      });
      return new HistoryReport(Long.parseLong(values.get(NOW)), samples, events);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("the node sent an invalid history: " + e.getMessage(), e);
    }
  }
}
