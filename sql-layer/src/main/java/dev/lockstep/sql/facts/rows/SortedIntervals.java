package dev.lockstep.sql.facts.rows;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Items in the order of their intervals, for binary search. Immutable.
 *
 * @param <T> the type of the items
 */
final class SortedIntervals<T> {
  private static final Interval ALL = Interval.from(null);

  private final List<T> items;

  /** For each position, the item's lower bound and the greatest upper bound so far. */
  private final Object[] lows;

  private final Object[] highs;

  SortedIntervals(List<T> unsorted, Function<T, Interval> intervalOf) {
    Function<T, Interval> bounds = intervalOf.andThen(each -> each == null ? ALL : each);
    items =
        unsorted.stream()
            .sorted(Comparator.comparing(bounds.andThen(Interval::low), SqliteValues::compare))
            .toList();
    lows = new Object[items.size()];
    highs = new Object[items.size()];
    Interval hull = null;
    for (int i = 0; i < lows.length; i++) {
      Interval interval = bounds.apply(items.get(i));
      hull = i == 0 ? interval : Interval.hull(hull, interval);
      lows[i] = interval.low();
      highs[i] = hull.high();
    }
  }

  int size() {
    return items.size();
  }

  /** Returns all items that meet the interval. Others are included if intervals are nested. */
  List<T> candidatesFor(Interval interval) {
    int from = first(i -> SqliteValues.compare(highs[i], interval.low()) >= 0);
    int to = first(i -> SqliteValues.compare(lows[i], interval.high()) > 0);
    return items.subList(from, Math.max(from, to));
  }

  /** Returns the position from which the test holds. */
  private int first(IntPredicate test) {
    int from = 0;
    int to = items.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (test.test(middle)) {
        to = middle;
      } else {
        from = middle + 1;
      }
    }
    return from;
  }
}
