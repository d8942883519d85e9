package dev.lockstep.server.transaction.script;

import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the steps of a transaction by their key ranges. Steps with an equal range share one entry,
 * so a search does not get slower when a job returns to the same row again and again. Not
 * thread-safe.
 */
final class StepIndex {
  /** A range, and the positions of the steps that have it in ascending order. */
  static final class Entry {
    final KeyRange range;
    private int[] positions = new int[1];
    private int count;

    private Entry(KeyRange range) {
      this.range = range;
    }

    /** Returns the greatest position below the given one, or -1. */
    int before(int position) {
      int found = Arrays.binarySearch(positions, 0, count, position);
      int next = found >= 0 ? found : -found - 1;
      return next == 0 ? -1 : positions[next - 1];
    }

    private void add(int position) {
      int found = Arrays.binarySearch(positions, 0, count, position);
      if (found >= 0) {
        return;
      }
      int place = -found - 1;
      positions = count < positions.length ? positions : Arrays.copyOf(positions, 2 * count);
      System.arraycopy(positions, place, positions, place + 1, count++ - place);
      positions[place] = position;
    }
  }

  private final Map<KeyRange, Entry> byRange = new HashMap<>();
  private final RangeIndex<Entry> entries = new RangeIndex<>(List.of(), entry -> entry.range);

  void add(KeyRange range, int position) {
    Entry entry = byRange.get(range);
    if (entry == null) {
      entry = new Entry(range);
      byRange.put(range, entry);
      entries.add(entry);
    }
    entry.add(position);
  }

  /**
   * Visits the entries that overlap one of the ranges, some more than once. If finding them takes
   * too many comparisons, visits all entries.
   */
  void forEachOverlapping(List<KeyRange> ranges, Consumer<Entry> action) {
    long comparisonsMax = entries.comparisons() + RangeIndex.COMPARISONS_MAX;
    for (KeyRange range : ranges) {
      if (entries.comparisons() > comparisonsMax) {
        entries.stream().forEach(action);
        return;
      }
      entries.forEachOverlapping(range, action);
    }
  }
}
