package dev.lockstep.server.log.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Holds a log's open segment files, and finds the segment for a log index. Thread-safe. */
final class Segments implements AutoCloseable {
  /** How long dropped segments stay readable: SOFAJRaft may read an index after it was dropped. */
  static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The open segments, oldest first. */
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

  /**
   * Returns the newest segment that starts at or before the index, or null if there is none. Where
   * segments overlap, the newer segment has the valid entries.
   */
  synchronized Segment of(long index) {
    for (int i = open.size() - 1; i >= 0; i--) {
      if (open.get(i).table().base() <= index) {
        return open.get(i);
      }
    }
    return null;
  }

  /**
   * Returns the indexes of the Raft configuration entries from {@code firstIndex} on, in ascending
   * order.
   */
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

  /**
   * Closes the segments numbered below {@code oldestNeeded} once they have been unused for the
   * grace period. Returns the numbers of the closed segments.
   */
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
