package dev.lockstep.server.log.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The open segments of a log, and which of them has an entry. Safe for use by several threads. */
final class Segments implements AutoCloseable {
  /** How long dropped segments stay readable: the engine may read an index after it was dropped. */
  static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The oldest first. */
  private final List<Segment> open = new ArrayList<>();

  /** The time at which each segment became unused, by segment number. */
  private final Map<Long, Long> unusedSinceNanos = new HashMap<>();

  synchronized void addOldest(Segment segment) {
    open.add(0, segment);
  }

  synchronized void addNewest(Segment segment) {
    open.add(segment);
  }

  synchronized List<Segment> all() {
    return List.copyOf(open);
  }

  /** The newest segment that begins at or before an index, or null: it has replaced older ones. */
  synchronized Segment of(long index) {
    for (int i = open.size() - 1; i >= 0; i--) {
      if (open.get(i).table().base() <= index) {
        return open.get(i);
      }
    }
    return null;
  }

  /** The indexes of the configurations from this index on, rising. */
  synchronized List<Long> configurationsFrom(long firstIndex) {
    List<Long> indexes = new ArrayList<>();
    for (Segment segment : open) {
      for (long index : segment.table().configurations()) {
        if (index >= firstIndex && segment.equals(of(index))) {
          indexes.add(index);
        }
      }
    }
    return indexes;
  }

  /** Closes the segments before a number whose grace period is over, and returns their numbers. */
  synchronized List<Long> retireBefore(long oldestNeeded, long nowNanos) {
    for (int i = 0; open.get(i).number() < oldestNeeded; i++) {
      unusedSinceNanos.putIfAbsent(open.get(i).number(), nowNanos);
    }
    List<Long> retired = new ArrayList<>();
    while (nowNanos - unusedSinceNanos.getOrDefault(open.get(0).number(), nowNanos)
        >= GRACE_NANOS) {
      Segment oldest = open.remove(0);
      oldest.file().close();
      unusedSinceNanos.remove(oldest.number());
      retired.add(oldest.number());
    }
    return retired;
  }

  @Override
  public synchronized void close() {
    open.forEach(segment -> segment.file().close());
    open.clear();
  }
}
