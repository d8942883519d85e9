package dev.lockstep.sql.facts.rows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds items whose key ranges overlap a given range. A short or rarely searched list is scanned.
 * Any other is hashed by table and by the values of indexed columns, so that comparing two sets of
 * rows takes linear time. Intervals are sorted. Ranges of one table that bound no common column are
 * still compared in pairs. Not thread-safe, even for searches.
 *
 * @param <T> the type of the items
 */
public final class RangeIndex<T> {
  /** A shorter list is always scanned. */
  private static final int HASHED_ITEMS_MIN = 32;

  /** Fewer candidates than this are scanned instead of sorted. */
  private static final int SORTED_ITEMS_MIN = 128;

  /** A sorted list may lack so many times the square root of its size. */
  private static final int UNSORTED_FACTOR = 8;

  /** Hashing waits for this many scans since the last removal, which cost about as much. */
  private static final int SCANS_MAX = 32;

  /** The comparisons after which {@link #mayOverlap} gives up. */
  public static final int COMPARISONS_MAX = 2_000_000;

  /**
   * What the ranges of a {@code Group} have in common.
   *
   * @param fixed the axes on which each range has a single value
   */
  private record Shape(String axes, long fixed) {}

  /** An item with its range, so that a scan calls {@link #rangeOf} for none of them. */
  private record Entry<T>(KeyRange range, T item) {}

  private final ArrayList<Entry<T>> entries;
  private final Function<T, KeyRange> rangeOf;

  /** A Bloom filter of the tables that have ever had an item. */
  private long tableBits;

  private int scans;
  private long comparisons;

  /** The items by table and by shape; null until they are hashed. */
  private Map<String, Map<Shape, Group>> tables;

  /** Creates an index of the items that the list has now. */
  public RangeIndex(List<T> items, Function<T, KeyRange> rangeOf) {
    this.entries = new ArrayList<>(items.size());
    this.rangeOf = rangeOf;
    items.forEach(this::add);
  }

  public static RangeIndex<KeyRange> of(List<KeyRange> ranges) {
    return new RangeIndex<>(ranges, Function.identity());
  }

  /** Whether a range of one list {@linkplain #mayOverlap may overlap} a range of the other. */
  public static boolean anyMayOverlap(List<KeyRange> some, List<KeyRange> others) {
    if (some.size() > others.size()) {
      return anyMayOverlap(others, some);
    }
    return of(some).mayOverlapAny(others);
  }

  public void add(T item) {
    KeyRange range = rangeOf.apply(item);
    tableBits |= range.tableBit();
    Entry<T> entry = new Entry<>(range, item);
    entries.add(entry);
    if (tables != null) {
      group(entry);
    }
  }

  public void removeIf(Predicate<T> filter) {
    entries.removeIf(entry -> filter.test(entry.item));
    tables = null;
    scans = 0;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public Stream<T> stream() {
    return entries.stream().map(Entry::item);
  }

  /** Whether the two indexes may have items of the same table. Takes constant time. */
  public boolean mayShareTable(RangeIndex<?> other) {
    return (tableBits & other.tableBits) != 0;
  }

  /** Returns how many items all searches so far have compared with their range. */
  public long comparisons() {
    return comparisons;
  }

  /**
   * Whether an item overlaps the range. Once this index has made too many comparisons, the answer
   * is always true, so that the caller reruns statements instead of comparing further.
   */
  public boolean mayOverlap(KeyRange range) {
    return comparisons > COMPARISONS_MAX || find(range, item -> true) != null;
  }

  public boolean mayOverlapAny(List<KeyRange> ranges) {
    for (int i = 0; !entries.isEmpty() && i < ranges.size(); i++) {
      if (mayOverlap(ranges.get(i))) {
        return true;
      }
    }
    return false;
  }

  /** Returns any item that overlaps the range and passes the filter, or null. */
  public T find(KeyRange range, Predicate<T> filter) {
    if ((tableBits & range.tableBit()) == 0) {
      return null;
    }
    if (tables == null && entries.size() >= HASHED_ITEMS_MIN && ++scans > SCANS_MAX) {
      tables = new HashMap<>();
      entries.forEach(this::group);
    }
    if (tables == null || range.table() == null) {
      return scan(entries, range, filter);
    }
    T found = findInTable(range.table(), range, filter);
    return found != null ? found : findInTable(KeyRange.EVERYTHING.table(), range, filter);
  }

  /** Passes each item that overlaps the range to the action. */
  public void forEachOverlapping(KeyRange range, Consumer<T> action) {
    find(
        range,
        item -> {
          action.accept(item);
          return false;
        });
  }

  private void group(Entry<T> entry) {
    KeyRange range = entry.range;
    tables
        .computeIfAbsent(range.table(), table -> new LinkedHashMap<>())
        .computeIfAbsent(new Shape(range.axes(), range.fixedAxes()), Group::new)
        .add(entry);
  }

  private T findInTable(String table, KeyRange range, Predicate<T> filter) {
    Map<Shape, Group> groups = tables.get(table);
    if (groups == null) {
      return null;
    }
    for (Group group : groups.values()) {
      T found = scan(group.candidatesFor(range), range, filter);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private T scan(List<Entry<T>> candidates, KeyRange range, Predicate<T> filter) {
    for (int i = 0; i < candidates.size(); i++) {
      Entry<T> entry = candidates.get(i);
      comparisons++;
      if (range.overlaps(entry.range) && filter.test(entry.item)) {
        return entry.item;
      }
    }
    return null;
  }

  /** The items of one table whose ranges have the same shape. */
  private final class Group {
    private final Shape shape;
    private final List<Entry<T>> members = new ArrayList<>();
    private final Map<Integer, Map<Object, List<Entry<T>>>> byAxis = new HashMap<>();

    private final Map<Integer, SortedIntervals<Entry<T>>> sorted = new HashMap<>();

    Group(Shape shape) {
      this.shape = shape;
    }

    void add(Entry<T> entry) {
      members.add(entry);
      byAxis.forEach((axis, byValue) -> hash(entry, axis, byValue));
    }

    /** Returns the members that agree with the range on the most selective axis. */
    List<Entry<T>> candidatesFor(KeyRange range) {
      if (!Objects.equals(shape.axes(), range.axes())) {
        return members;
      }
      List<Entry<T>> fewest = members;
      long hashed = range.fixedAxes() & shape.fixed();
      for (long shared = hashed;
          shared != 0 && !fewest.isEmpty();
          shared -= Long.lowestOneBit(shared)) {
        int axis = Long.numberOfTrailingZeros(shared);
        Object value = range.interval(axis).low();
        List<Entry<T>> equal =
            byAxis.computeIfAbsent(axis, this::hashBy).getOrDefault(value, List.of());
        fewest = equal.size() < fewest.size() ? equal : fewest;
      }
      for (int axis = 0; axis < range.axisCount() && fewest.size() >= SORTED_ITEMS_MIN; axis++) {
        Interval interval = range.interval(axis);
        List<Entry<T>> near =
            interval == null || (axis < Long.SIZE && (hashed & (1L << axis)) != 0)
                ? fewest
                : near(axis, interval);
        fewest = near.size() < fewest.size() ? near : fewest;
      }
      return fewest;
    }

    /** Newer members are scanned until there are enough of them to pay for sorting all again. */
    private List<Entry<T>> near(int axis, Interval interval) {
      SortedIntervals<Entry<T>> known = sorted.get(axis);
      if (known == null
          || members.size() - known.size() > UNSORTED_FACTOR * Math.sqrt(known.size())) {
        known = sortBy(axis);
        sorted.put(axis, known);
      }
      if (known.size() == members.size()) {
        return known.candidatesFor(interval);
      }
      List<Entry<T>> near = new ArrayList<>(known.candidatesFor(interval));
      near.addAll(members.subList(known.size(), members.size()));
      return near;
    }

    private SortedIntervals<Entry<T>> sortBy(int axis) {
      return new SortedIntervals<>(members, entry -> entry.range.interval(axis));
    }

    private Map<Object, List<Entry<T>>> hashBy(int axis) {
      Map<Object, List<Entry<T>>> byValue = new HashMap<>();
      members.forEach(entry -> hash(entry, axis, byValue));
      return byValue;
    }

    private void hash(Entry<T> entry, int axis, Map<Object, List<Entry<T>>> byValue) {
      Object value = entry.range.interval(axis).low();
      byValue.computeIfAbsent(value, absent -> new ArrayList<>(1)).add(entry);
    }
  }
}
