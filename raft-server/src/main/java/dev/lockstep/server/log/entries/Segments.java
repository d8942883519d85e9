package dev.lockstep.server.log.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Holds a log's open segment files, and finds the segment for a log index. Thread-safe. */
final class Segments implements AutoCloseable {
  /**
   * How long a segment file stays open after its entries were removed from the log. SOFAJRaft may
   * still try to read an entry shortly after its removal.
   */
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
   * Returns the segment in which to look for a log index: the newest one that starts at or before
   * it, or null if there is none. If two segments contain the same index, only the newer segment's
   * entry is valid.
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
   * Closes the segment files that the log no longer needs, which are those numbered below {@code
   * oldestNeeded}. Each stays open for another {@code GRACE_NANOS} first, in case it is still being
   * read. Returns the numbers of the segments that this call closed.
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
