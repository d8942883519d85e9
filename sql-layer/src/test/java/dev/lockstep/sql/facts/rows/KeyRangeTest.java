package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hashes of {@link KeyRange#overlaps} and {@link RangeIndex} must never change an answer. */
final class KeyRangeTest {
  /** More axes than the signature of a range has bytes. */
  private static final int AXES = 11;

  /**
   * Values of every type. Some are equal in SQLite but not in Java, such as 1 and 1.0. Others
   * differ but have the same hash code, such as "Aa" and "BB", or NULL, 0 and -1.
   */
  private static final List<List<?>> VALUES =
      List.of(
          Arrays.asList(null, 0L, 1L, -1L, 1L << 53, (1L << 53) + 1),
          List.of(Long.MIN_VALUE, Long.MAX_VALUE, -0x1p63, 0x1p63),
          List.of(0.0, -0.0, 1.0, 1.5, 0x1p53, Double.POSITIVE_INFINITY, Double.NaN),
          List.of("", "1", "a", "A", "a ", "Aa", "BB", "é"),
          List.of(new byte[0], new byte[] {'a'}, new byte[] {'a'}, new byte[] {-1}));

  private final Table table = table("t", AXES);

  private static Table table(String name, int axes) {
    Table table = new Table(name);
    for (int column = 0; column < axes; column++) {
      table.columns.add("c" + column);
      table.axes.add(new Table.Axis(column, "binary"));
    }
    return table;
  }

  private static KeyRange point(Table table, int axis, Object value) {
    Interval[] intervals = new Interval[table.axes.size()];
    intervals[axis] = Interval.point(value);
    return KeyRange.of(table, intervals, Table.ALL, false);
  }

  private static boolean meet(Interval a, Interval b) {
    return a == null || b == null || a.meets(b);
  }

  private static void assertOverlapsAgreesWithIntervals(List<KeyRange> ranges) {
    assertIndexFindsAllOverlaps(ranges);
    for (KeyRange a : ranges) {
      List<KeyRange> expected =
          ranges.stream()
              .filter(
                  b -> IntStream.range(0, AXES).allMatch(i -> meet(a.interval(i), b.interval(i))))
              .toList();
      assertThat(ranges.stream().filter(a::overlaps).toList()).as("%s", a).isEqualTo(expected);
      List<KeyRange> hulls = KeyRange.hulls(expected);
      assertThat(hulls).as("%s", a).allMatch(a::overlaps);
    }
  }

  private static void assertIndexFindsAllOverlaps(List<KeyRange> ranges) {
    RangeIndex<KeyRange> index = hashed(ranges);
    for (KeyRange a : ranges) {
      assertThat(ranges.stream().filter(b -> index.find(a, b::equals) != null).toList())
          .as("%s", a)
          .isEqualTo(ranges.stream().filter(a::overlaps).toList());
    }
  }

  /** Returns an index that has been searched often enough to hash its ranges. */
  private static RangeIndex<KeyRange> hashed(List<KeyRange> ranges) {
    RangeIndex<KeyRange> index = RangeIndex.of(ranges);
    ranges.forEach(index::mayOverlap);
    return index;
  }

  private static List<KeyRange> points(Table table, int axis, long from, long to) {
    return new ArrayList<>(
        LongStream.range(from, to).mapToObj(key -> point(table, axis, key)).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"binary", "nocase", "rtrim"})
  void pointsOfAllTypesOverlapIfTheirIntervalsMeet(String collation) {
    List<KeyRange> ranges = new ArrayList<>();
    for (int axis : new int[] {0, 1, 4, 7, 8, 10}) {
      VALUES.stream()
          .flatMap(List::stream)
          .forEach(
              value -> ranges.add(point(table, axis, SqliteValues.canonical(value, collation))));
    }

    assertOverlapsAgreesWithIntervals(ranges);
  }

  @Test
  void rangesOverlapIfTheirIntervalsMeetOnEveryAxis() {
    Random random = new Random(1);
    List<KeyRange> ranges = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      Interval[] intervals = new Interval[AXES];
      Arrays.setAll(intervals, axis -> randomInterval(random));
      ranges.add(KeyRange.of(table, intervals, Table.ALL, false));
    }

    assertOverlapsAgreesWithIntervals(ranges);
  }

  private static Interval randomInterval(Random random) {
    long low = random.nextInt(3);
    return switch (random.nextInt(8)) {
      case 0, 1 -> Interval.point(low);
      case 2 -> Interval.from(low);
      case 3 ->
          new Interval(low, random.nextBoolean(), low + random.nextInt(3), random.nextBoolean());
      default -> null;
    };
  }

  @Test
  void indexFindsWholeTablesAndRangesOfOtherIndexes() {
    List<KeyRange> ranges = points(table, AXES - 1, 0, 20);
    ranges.addAll(points(table("t", 2), 1, 0, 20));
    ranges.addAll(points(table("u", AXES), 0, 0, 20));
    ranges.addAll(List.of(KeyRange.wholeTable("t"), KeyRange.nothingOf("u"), KeyRange.EVERYTHING));

    assertIndexFindsAllOverlaps(ranges);
  }

  @Test
  void hullsMergeOnlyRangesOfTheSameTableAndKey() {
    List<KeyRange> ranges = points(table, 0, 0, 10);
    ranges.addAll(points(table, 1, 20, 30));
    ranges.addAll(points(table("t", 2), 0, 40, 50));
    ranges.addAll(points(table("u", AXES), 0, 60, 70));
    ranges.addAll(List.of(KeyRange.wholeTable("u"), KeyRange.wholeTable("u"), KeyRange.EVERYTHING));

    assertThat(KeyRange.hulls(ranges))
        .map(KeyRange::toString)
        .containsExactly(
            "t(c0=[0..9])", "t(c1=[20..29])", "t(c0=[40..49])", "u(c0=[60..69])", "u()", "*");
  }

  @Test
  void indexFollowsItsChanges() {
    RangeIndex<KeyRange> grown = hashed(points(table, 0, 0, 100));
    RangeIndex<KeyRange> shrunk = hashed(points(table, 0, 0, 101));
    KeyRange last = point(table, 0, 100L);

    grown.add(last);
    shrunk.removeIf(last::equals);

    assertThat(grown.mayOverlap(last)).isTrue();
    assertThat(shrunk.mayOverlap(last)).isFalse();
  }

  @Test
  void indexComparesTwoSetsOfRowsInLinearTime() {
    int rows = 5_000;
    RangeIndex<KeyRange> index = RangeIndex.of(points(table, 3, 0, rows));

    assertThat(index.mayOverlapAny(points(table, 3, rows, 2L * rows))).isFalse();
    assertThat(index.mayOverlapAny(points(table("u", AXES), 0, 0, rows))).isFalse();
    assertThat(index.comparisons()).isLessThan(50 * rows);
  }

  @Test
  void indexComparesNothingWithARangeOfAnotherTable() {
    RangeIndex<KeyRange> index = RangeIndex.of(points(table, 0, 0, 10));

    assertThat(index.mayOverlap(KeyRange.wholeTable("u"))).isFalse();
    assertThat(index.comparisons()).isZero();
  }

  @Test
  void filterOfTablesLetsEverythingAndAddedTablesThrough() {
    RangeIndex<KeyRange> index = RangeIndex.of(points(table, 0, 0, 10));
    RangeIndex<KeyRange> everything = RangeIndex.of(List.of(KeyRange.EVERYTHING));
    RangeIndex<KeyRange> other = RangeIndex.of(List.of(KeyRange.wholeTable("u")));

    assertThat(index.mayOverlap(KeyRange.EVERYTHING)).isTrue();
    assertThat(everything.mayOverlap(KeyRange.wholeTable("u"))).isTrue();
    assertThat(index.mayShareTable(everything)).isTrue();
    assertThat(index.mayShareTable(other)).isFalse();

    index.add(KeyRange.wholeTable("u"));

    assertThat(index.mayOverlap(KeyRange.wholeTable("u"))).isTrue();
    assertThat(index.mayShareTable(other)).isTrue();
  }

  @Test
  void indexComparesRowsWithIntervalsWithoutGivingUp() {
    List<KeyRange> spans = new ArrayList<>();
    for (long low = 0; low < 5_000; low++) {
      spans.add(between(low, low + 1));
    }

    assertThat(RangeIndex.anyMayOverlap(spans, points(table, 0, 0, 5_000))).isFalse();
  }

  @Test
  void indexFindsNestedIntervals() {
    Random random = new Random(1);
    List<KeyRange> ranges = points(table, 0, 0, 200);
    for (int i = 0; i < 200; i++) {
      long low = random.nextInt(200);
      ranges.add(between(low, low + 1 + random.nextInt(i % 20 == 0 ? 100 : 3)));
    }

    assertIndexFindsAllOverlaps(ranges);
  }

  private KeyRange between(long low, long high) {
    Interval[] intervals = new Interval[AXES];
    intervals[0] = new Interval(low, true, high, true);
    return KeyRange.of(table, intervals, Table.ALL, false);
  }

  @Test
  void indexThatHasComparedTooManyPairsAssumesAnOverlapButStillFindsExactly() {
    int rows = 1_000;
    RangeIndex<KeyRange> index = RangeIndex.of(points(table, 0, 0, rows));
    KeyRange keyless = KeyRange.nothingOf("t");

    assertThat(index.mayOverlap(keyless)).isFalse();
    assertThat(
            index.mayOverlapAny(
                Collections.nCopies(RangeIndex.COMPARISONS_MAX / rows + 1, keyless)))
        .isTrue();
    assertThat(index.find(keyless, range -> true)).isNull();
  }

  @Test
  void tablesWhoseNamesHaveTheSameHashDoNotOverlap() {
    assertThat("an").hasSameHashCodeAs("c0");

    assertThat(KeyRange.wholeTable("an").overlaps(KeyRange.wholeTable("c0"))).isFalse();
  }

  @Test
  void keysAreComparedOnlyWhileTheTableHasTheSameIndexes() {
    KeyRange first = point(table, 0, 1L);

    assertThat(first.overlaps(point(table("t", AXES), 0, 2L))).isFalse();
    assertThat(first.overlaps(point(table("t", AXES - 1), 0, 2L))).isTrue();
  }
}
