package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A set of rows and columns of one table that a statement reads or changes. The rows are described
 * by intervals on some of the indexed columns. A write can affect a statement only if a range that
 * the write changes {@link #overlaps} a range that the statement reads. Immutable.
 *
 * <p>Besides the table's columns there is a pseudo-column, "the row exists". Reads, inserts and
 * deletes all include this pseudo-column, whereas an update includes only the columns that it sets.
 */
public final class KeyRange {
  /** The range that covers all tables and the schema. */
  public static final KeyRange EVERYTHING = new KeyRange(null, null, null, Table.ALL, false);

  /** The multiplier of Fibonacci hashing, which spreads consecutive keys evenly. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /** The approximate size of a range without its intervals, and of each interval. */
  private static final int OBJECT_BYTES = 64;

  private final String table;

  /**
   * The table's layout, or null if the range covers all rows, in which case the intervals are null
   * too.
   */
  private final Table layout;

  /**
   * One interval for each indexed column in {@code layout.axes}; a null element means any value.
   */
  private final Interval[] intervals;

  private final long columns;
  private final boolean open;

  private final int tableHash;

  /** The {@link Table#axesText} of the layout, or null without a layout. */
  private final String axes;

  /**
   * A signature with which {@link #overlaps} rejects most pairs without comparing values. It has
   * one byte for each of the first eight intervals. If an interval is a single value, its byte is
   * all ones in the mask, and a hash of the value in the bits.
   */
  private final long pointMask;

  private final long pointBits;

  /** The cached {@link #hashCode}, or 0. */
  private int hash;

  private KeyRange(String table, Table layout, Interval[] intervals, long columns, boolean open) {
    this.table = table;
    this.layout = layout;
    this.intervals = intervals;
    this.columns = columns;
    this.open = open;
    this.tableHash = Objects.hashCode(table);
    this.axes = layout == null ? null : layout.axesText();
    long mask = 0;
    long bits = 0;
    for (int axis = 0; intervals != null && axis < Math.min(intervals.length, Long.BYTES); axis++) {
      if (intervals[axis] != null && intervals[axis].isPoint()) {
        long valueHash =
            (Objects.hashCode(intervals[axis].low()) * GOLDEN_RATIO) >>> (Long.SIZE - Byte.SIZE);
        mask |= 0xFFL << (axis * Byte.SIZE);
        bits |= valueHash << (axis * Byte.SIZE);
      }
    }
    this.pointMask = mask;
    this.pointBits = bits;
  }

  /** Creates a range without copying the array, which must not be modified afterwards. */
  static KeyRange of(Table table, Interval[] intervals, long columns, boolean open) {
    for (Interval interval : intervals) {
      if (interval != null) {
        return new KeyRange(table.name, table, intervals, columns, open);
      }
    }
    return new KeyRange(table.name, null, null, columns, open);
  }

  /** Returns the range that covers all rows and columns of the table. */
  public static KeyRange wholeTable(String table) {
    return new KeyRange(SqlNames.lower(table), null, null, Table.ALL, false);
  }

  /**
   * Returns an empty range of the given table. It contains no columns, so it overlaps no other
   * range of that table.
   */
  public static KeyRange nothingOf(String table) {
    return new KeyRange(SqlNames.lower(table), null, null, 0, false);
  }

  /**
   * Returns the greatest possible rowid, which overlaps every insert whose rowid SQLite chooses.
   */
  static KeyRange supremumOf(Table table) {
    Interval[] intervals = new Interval[table.axes.size()];
    intervals[0] = Interval.from(Long.MAX_VALUE);
    return of(table, intervals, Table.EXISTS, false);
  }

  /** Returns the table's AUTOINCREMENT counter, which overlaps only the table's end. */
  static KeyRange counterOf(String table) {
    return new KeyRange(table, null, null, Table.COUNTER, false);
  }

  /** Whether this range is an AUTOINCREMENT counter, and so has no stored row. */
  public boolean isCounter() {
    return columns == Table.COUNTER;
  }

  /** Estimates the memory that this range and its keys take. */
  public long heapBytes() {
    long bytes = OBJECT_BYTES;
    for (int axis = 0; axis < axisCount(); axis++) {
      Object key = intervals[axis] == null ? null : intervals[axis].low();
      bytes += OBJECT_BYTES;
      if (key instanceof String text) {
        bytes += text.length();
      } else if (key instanceof ByteBuffer blob) {
        bytes += blob.capacity();
      }
    }
    return bytes;
  }

  /** Returns the table name in lower case, or null for {@link #EVERYTHING}. */
  public String table() {
    return table;
  }

  /**
   * Whether the two ranges may have both a row and a column in common. This relation is symmetric.
   */
  public boolean overlaps(KeyRange other) {
    if (table == null || other.table == null) {
      return true;
    }
    if (tableHash != other.tableHash
        || (columns & other.columns) == 0
        || !table.equals(other.table)) {
      return false;
    }
    if (!hasAxesOf(other)) {
      return !limitsRowid() || !other.limitsRowid() || intervals[0].meets(other.intervals[0]);
    }
    return ((pointBits ^ other.pointBits) & pointMask & other.pointMask) == 0
        && intervalsMeet(other);
  }

  /**
   * Whether both ranges have intervals for the same indexed columns. Two ranges of a table may not,
   * if a CREATE INDEX or DROP INDEX came between them.
   */
  private boolean hasAxesOf(KeyRange other) {
    return axes != null && axes.equals(other.axes);
  }

  private boolean limitsRowid() {
    return layout != null && layout.isRowid(0) && intervals[0] != null;
  }

  private boolean intervalsMeet(KeyRange other) {
    for (int axis = 0; axis < intervals.length; axis++) {
      Interval own = intervals[axis];
      if (own != null && other.intervals[axis] != null && !own.meets(other.intervals[axis])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether this range had to be widened because the statement's search key could not be
   * determined. That can happen when the key comes from another row or from a function. Returns
   * false for a statement that really scans the whole table.
   */
  public boolean isOpen() {
    return open;
  }

  /** Whether this range fixes every column of a unique key, and so contains at most one row. */
  public boolean isOneRow() {
    return layout != null && layout.keyNamedBy(intervals) != null;
  }

  /** Whether this range fixes the rowid, or the primary key of a table without one. */
  public boolean namesRow() {
    return layout != null && Arrays.equals(layout.keyNamedBy(intervals), layout.uniqueKeys.get(0));
  }

  /** Returns a value that identifies the first unique key that this range fixes, and its values. */
  public Object uniqueKey() {
    int[] key = layout.keyNamedBy(intervals);
    if (layout.isRowid(key[0])) {
      return intervals[0].low();
    }
    List<Object> parts = new ArrayList<>(2 * key.length);
    for (int axis : key) {
      parts.add(layout.axes.get(axis));
      parts.add(intervals[axis].low());
    }
    return parts;
  }

  /** Returns the layout of the row that this range names by its rowid, or null if it names none. */
  public RowLayout rowLayout() {
    return namesRow() && uniqueKey() instanceof Long ? layout.rowLayout() : null;
  }

  /** Whether this range has all columns of its rows. */
  public boolean hasAllColumns() {
    return columns == Table.ALL;
  }

  /** Returns this range of {@linkplain #namesRow one row} without the values of its other keys. */
  public KeyRange rowAlone() {
    Interval[] key = new Interval[intervals.length];
    Arrays.stream(layout.uniqueKeys.get(0)).forEach(axis -> key[axis] = intervals[axis]);
    return of(layout, key, columns, false);
  }

  /** Returns these rows with the columns that FOR KEY SHARE protects. */
  public KeyRange withKeyColumns() {
    return new KeyRange(table, layout, intervals, keyColumns(), open);
  }

  /** Returns these rows with the columns that FOR NO KEY UPDATE may change. */
  public KeyRange withoutKeyColumns() {
    return new KeyRange(table, layout, intervals, Table.ALL & ~keyColumns(), open);
  }

  private long keyColumns() {
    return layout == null ? Table.EXISTS : layout.keyColumns();
  }

  long columns() {
    return columns;
  }

  /** Whether this range has a least rowid and no greatest, as new rows with chosen rowids do. */
  @SuppressWarnings("ReferenceEquality")
  boolean reachesTableEnd() {
    return limitsRowid() && intervals[0].high() == SqliteValues.UNKNOWN;
  }

  /** Whether the two ranges have a column in common, if they have a row in common. */
  public boolean sharesColumn(KeyRange other) {
    return (columns & other.columns) != 0;
  }

  /**
   * Returns false if the two ranges select their rows by entirely different indexed columns, as
   * {@code id = 1} and {@code mail = 'a'} do. Their keys then say nothing about whether they share
   * a row. The same goes for two unique keys that share a column, such as the tenant, and for the
   * blobs of a LIKE prefix. Returns true in all other cases.
   */
  public boolean isComparableWith(KeyRange other) {
    if (!hasAxesOf(other)) {
      return true;
    }
    if (spansBlobsInAnyCase() && other.spansBlobsInAnyCase()) {
      return false;
    }
    if (isOneRow() && other.isOneRow()) {
      Interval[] shared = new Interval[intervals.length];
      Arrays.setAll(shared, axis -> other.intervals[axis] == null ? null : intervals[axis]);
      return layout.keyNamedBy(shared) != null;
    }
    for (int axis = 0; axis < intervals.length; axis++) {
      if (intervals[axis] != null && other.intervals[axis] != null) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether this range holds the blobs that a LIKE prefix may match. It reaches from the prefix in
   * upper case to that in lower case, and so overlaps the same range of almost any other prefix.
   */
  private boolean spansBlobsInAnyCase() {
    for (int axis = 0; axis < intervals.length; axis++) {
      Interval own = intervals[axis];
      if (own != null
          && own.low() instanceof ByteBuffer
          && !own.isPoint()
          && layout.axes.get(axis).collation().equals("nocase")) {
        return true;
      }
    }
    return false;
  }

  /** Returns this range's bit in a Bloom filter of tables; all bits for {@link #EVERYTHING}. */
  long tableBit() {
    return table == null ? -1L : 1L << tableHash;
  }

  /** Identifies the table's indexed columns (axes); null if the range covers all rows. */
  String axes() {
    return axes;
  }

  int axisCount() {
    return intervals == null ? 0 : intervals.length;
  }

  /** Returns a bit for each of the first 64 axes on which this range has a single value. */
  long fixedAxes() {
    long fixed = 0;
    for (int axis = 0; intervals != null && axis < Math.min(intervals.length, Long.SIZE); axis++) {
      fixed |= fixes(axis) ? 1L << axis : 0;
    }
    return fixed;
  }

  /** Returns a range with the same columns that covers all rows of the table. */
  public KeyRange toTable() {
    return layout == null && !open ? this : new KeyRange(table, null, null, columns, false);
  }

  /** Returns a range with the same rows that covers all columns. */
  public KeyRange withAllColumns() {
    return columns == Table.ALL ? this : new KeyRange(table, layout, intervals, Table.ALL, open);
  }

  /** Returns this range without its constraint on the rowid. */
  public KeyRange withAnyRowid() {
    if (layout == null || !layout.isRowid(0)) {
      return this;
    }
    Interval[] wider = intervals.clone();
    wider[0] = null;
    return of(layout, wider, columns, open);
  }

  /**
   * Narrows this range of rowids to the rows that {@code other} selects by its other indexed
   * columns.
   */
  public KeyRange withKeysOf(KeyRange other) {
    if (!hasAxesOf(other)) {
      return this;
    }
    Interval[] narrower = other.intervals.clone();
    narrower[0] = intervals[0];
    return of(layout, narrower, columns & ~Table.COUNTER, open);
  }

  /**
   * Describes the range for users: {@code person [7]}, {@code person (mail) [a]} or just the table.
   */
  public String describe() {
    if (table == null) {
      return "the database";
    }
    int[] key = layout == null ? null : layout.keyNamedBy(intervals);
    if (key == null) {
      return table;
    }
    List<String> names = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int axis : key) {
      names.add(layout.nameOf(layout.axes.get(axis).column()));
      values.add(intervals[axis].low());
    }
    boolean primary = Arrays.equals(key, layout.uniqueKeys.get(0));
    return table + (primary ? "" : " (" + String.join(", ", names) + ")") + " " + values;
  }

  /**
   * Evaluates an SQL expression for each row in this range, which must belong to a single table.
   *
   * @param rowsMax the maximum number of values to return
   */
  public List<Object> select(String expression, int rowsMax, ScriptConnection on)
      throws SQLException {
    return Lookups.select(
        expression,
        this,
        layout != null && layout.canBeSelected() ? layout : null,
        "",
        rowsMax,
        on);
  }

  /** Returns the interval for an indexed column (axis), or null if that column is unconstrained. */
  Interval interval(int axis) {
    return layout == null ? null : intervals[axis];
  }

  /** Whether this range has a single value of an indexed column. */
  boolean fixes(int axis) {
    return interval(axis) != null && interval(axis).isPoint();
  }

  /** Returns a copy of this range's intervals, one for each indexed column of the table. */
  Interval[] intervals(Table of) {
    return layout == null ? new Interval[of.axes.size()] : intervals.clone();
  }

  /**
   * Returns a range that contains both this range and {@code other}, which must belong to the same
   * table.
   */
  KeyRange hull(KeyRange other, Table of) {
    Interval[] hull = new Interval[of.axes.size()];
    Arrays.setAll(hull, axis -> Interval.hull(interval(axis), other.interval(axis)));
    return of(of, hull, columns | other.columns, open || other.open);
  }

  /**
   * Returns a few ranges that together contain the given ones. Ranges that constrain the same
   * columns of a table are merged into one, from their least to their greatest keys.
   */
  public static List<KeyRange> hulls(List<KeyRange> ranges) {
    record Shape(String table, String axes, BitSet constrained) {}
    Map<Shape, KeyRange> hulls = new LinkedHashMap<>();
    for (KeyRange range : ranges) {
      BitSet constrained = new BitSet();
      for (int axis = 0; range.layout != null && axis < range.intervals.length; axis++) {
        constrained.set(axis, range.intervals[axis] != null);
      }
      hulls.merge(
          new Shape(range.table, range.axes, constrained),
          range,
          (hull, next) ->
              hull.layout == null
                  ? new KeyRange(hull.table, null, null, hull.columns | next.columns, false)
                  : hull.hull(next, hull.layout));
    }
    return List.copyOf(hulls.values());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KeyRange range
        && columns == range.columns
        && open == range.open
        && Objects.equals(table, range.table)
        && Arrays.equals(intervals, range.intervals)
        && (layout == null || hasAxesOf(range));
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = (tableHash * 31 + Arrays.hashCode(intervals)) * 31 + Long.hashCode(columns);
      hash = known;
    }
    return known;
  }

  /**
   * Describes the range with its values, for tests and debugging: {@code orders(customer=7
   * day=[3..5])}.
   */
  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    for (int axis = 0; layout != null && axis < intervals.length; axis++) {
      if (intervals[axis] != null) {
        parts.add(layout.nameOf(layout.axes.get(axis).column()) + "=" + intervals[axis]);
      }
    }
    return table == null ? "*" : table + "(" + String.join(" ", parts) + ")" + (open ? "?" : "");
  }
}
