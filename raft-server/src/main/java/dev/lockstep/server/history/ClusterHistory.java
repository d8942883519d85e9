package dev.lockstep.server.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The last hour's load and the latest events of the whole cluster, in bounded memory. Each node has
 * its own copy, so that the history outlives the node whose failure it explains. Thread-safe.
 */
public final class ClusterHistory {
  /** The status key that says when a node's history begins. Absent if the node records none. */
  public static final String SINCE_KEY = "history.sinceMillis";

  // Together, samples and events must stay below the protocol's limit of 1,024 values in a report.
  static final int SAMPLES_MAX = 720;
  static final int EVENTS_MAX = 200;

  private static final long KEEP_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long SAMPLE_MILLIS_MIN = KEEP_MILLIS / SAMPLES_MAX;

  private volatile boolean read;
  private final List<LoadSample> samples = new ArrayList<>();
  private final List<ClusterEvent> events = new ArrayList<>();
  private final EventDetector detector = new EventDetector(this::add);
  private long sinceMillis = Long.MAX_VALUE;

  /** The latest observation; null before the first. */
  private Observation previous;

  /** The load since the last sample, as long as that interval is too short to keep; or null. */
  private LoadSample partial;

  public synchronized void record(Observation now) {
    sinceMillis = Math.min(sinceMillis, now.timeMillis());
    detector.observe(now);
    // Samples lie in the future if the clock was set back.
    samples.removeIf(sample ->
        sample.timeMillis() > now.timeMillis()
            || sample.timeMillis() <= now.timeMillis() - KEEP_MILLIS);
    if (previous != null && now.timeMillis() > previous.timeMillis()) {
      LoadSample latest = LoadSample.between(previous, now);
      partial = partial == null ? latest : partial.followedBy(latest);
      if (partial.durationMillis() >= SAMPLE_MILLIS_MIN) {
        samples.add(partial);
        keepLast(samples, SAMPLES_MAX);
        partial = null;
      }
    }
    previous = now;
  }

  /** Returns when this history begins, or {@link Long#MAX_VALUE} before the first observation. */
  public synchronized long sinceMillis() {
    return sinceMillis;
  }

  /**
   * Copies what another node recorded before this history began.
   *
   * @param olderSinceMillis when the other node's history begins
   */
  public synchronized void backfill(HistoryReport older, long olderSinceMillis) {
    long ownSinceMillis = sinceMillis;
    samples.addAll(
        0, older.samples().stream().filter(each -> each.timeMillis() < ownSinceMillis).toList());
    keepLast(samples, SAMPLES_MAX);
    for (ClusterEvent event : older.events()) {
      if (event.timeMillis() < ownSinceMillis) {
        // This node has dated an earlier election by its own first observation.
        events.removeIf(own -> own.id().equals(event.id()));
        add(event);
      }
    }
    sinceMillis = Math.min(sinceMillis, olderSinceMillis);
  }

  private void add(ClusterEvent event) {
    if (events.stream().noneMatch(known -> known.id().equals(event.id()))) {
      events.add(event);
      // Drop by arrival, not by time: after a wrong clock, events from the future would stay
      // forever.
      keepLast(events, EVENTS_MAX);
    }
  }

  private static void keepLast(List<?> list, int count) {
    list.subList(0, Math.max(0, list.size() - count)).clear();
  }

  /** Returns all events, and the samples that end after {@code afterMillis}. */
  public synchronized HistoryReport report(long afterMillis, long nowMillis) {
    read = true;
    return new HistoryReport(
        nowMillis,
        samples.stream().filter(sample -> sample.timeMillis() > afterMillis).toList(),
        events.stream().sorted(Comparator.comparingLong(ClusterEvent::timeMillis)).toList());
  }

  /** Adds {@link #SINCE_KEY} to a node's status, once the node records a history. */
  public synchronized void describe(Map<String, String> values) {
    if (previous != null) {
      values.put(SINCE_KEY, String.valueOf(sinceMillis));
    }
  }

  /** Whether anybody has asked for a report. */
  public boolean wasRead() {
    return read;
  }
}
