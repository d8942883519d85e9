package dev.lockstep.sql.facts.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The table metadata that key ranges need: the columns, and the indexed columns ("axes") on which a
 * {@link KeyRange} can have intervals. Names are in lower case. Filled by {@link Schema}, and not
 * changed afterwards.
 *
 * <p>A set of columns is a bit set in a {@code long}. In very wide tables several columns share a
 * bit.
 */
final class Table {
  /** The pseudo column number of the rowid, used even when a declared column aliases the rowid. */
  static final int ROWID = -1;

  /** The pseudo column number of an indexed expression. */
  static final int EXPRESSION = -2;

  /**
   * An extra bit in a bit set of columns, which stands for the existence of the row. Inserts and
   * deletes count as changing this pseudo-column; updates do not.
   */
  static final long EXISTS = Long.MIN_VALUE;

  /** Another pseudo-column, which stands for the AUTOINCREMENT counter. */
  static final long COUNTER = EXISTS >>> 1;

  /** Everything that belongs to a row. */
  static final long ALL = ~COUNTER;

  /**
   * An indexed column and the collation by which the index sorts it. It is called an axis because
   * it is one dimension of a key range.
   */
  record Axis(int column, String collation) {}

  /**
   * A foreign key.
   *
   * @param columns the child's columns as SQL
   * @param bits the bit set of those columns
   * @param parentColumns the referenced columns as SQL
   * @param parentBits the bit set of the referenced columns
   */
  record ForeignKey(
      List<String> columns, long bits, Table parent, List<String> parentColumns, long parentBits) {}

  final String name;
  final List<String> columns = new ArrayList<>();

  /** The columns that an INSERT can give, except for the rowid. */
  final List<String> givenColumns = new ArrayList<>();

  /** The indexed columns, starting with the rowid if the table has one. */
  final List<Axis> axes = new ArrayList<>();

  /**
   * The columns of each unique key, as indexes into {@link #axes}. The first key is the rowid, or
   * the primary key of a WITHOUT ROWID table.
   */
  final List<int[]> uniqueKeys = new ArrayList<>();

  /** The unique keys that {@link #uniqueKeys} cannot describe. Only if the rowid has a name. */
  final List<ComputedKey> computedKeys = new ArrayList<>(0);

  /** The exclusion constraints. Only if the rowid has a name. */
  final List<ExclusionKey> exclusionKeys = new ArrayList<>(0);

  /** The foreign keys whose parent tables exist. */
  final List<ForeignKey> foreignKeys = new ArrayList<>(0);

  /** The numbers of the NOT NULL columns. */
  final Set<Integer> notNull = new HashSet<>();

  /** For each stored column, the affinity that it has if the table is STRICT. */
  final StringBuilder strictAffinities = new StringBuilder();

  /** A name under which the rowid can be selected; null if there is none. */
  String rowidName;

  boolean hasRowid;
  boolean rowidIsDeclared;
  boolean hasGeneratedColumns;
  boolean autoincrements;

  /** The number of indexes, including the primary key of a WITHOUT ROWID table. */
  int indexCount;

  /** The bit set of the columns that at least one of the table's indexes depends on. */
  long indexed;

  /**
   * The bit set of the columns named in CHECK constraints. The bytecode does not show these reads,
   * because a read-only connection compiles statements without CHECK constraints.
   */
  long checked;

  /**
   * The bit set of the VIRTUAL generated columns, whose values are computed on read instead of
   * stored.
   */
  long virtual;

  private String pointQuery;
  private String axesText;
  private RowLayout rowLayout;

  Table(String name) {
    this.name = name.intern();
  }

  /**
   * Returns the bit that represents a column in a bit set of columns. Returns 0 for the rowid,
   * because changing a rowid counts as a delete plus an insert.
   */
  static long bit(int column) {
    return column < 0 ? 0 : 1L << (column % (Long.SIZE - 2));
  }

  /** Returns the bit set of the columns with these names. */
  long bitsOf(List<String> names) {
    return names.stream()
        .filter(each -> !each.equals(rowidName))
        .mapToLong(each -> bit(columns.indexOf(each)))
        .reduce(0, (some, others) -> some | others);
  }

  /** Returns the bit set of the columns of unique keys, with {@link #EXISTS}. */
  long keyColumns() {
    long bits = EXISTS;
    for (int[] key : uniqueKeys) {
      for (int axis : key) {
        bits |= bit(axes.get(axis).column());
      }
    }
    return bits;
  }

  static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  String nameOf(int column) {
    return column == ROWID ? rowidName : columns.get(column);
  }

  /**
   * Whether a query can identify this table's rows. Returns false if ordinary columns are named
   * {@code rowid}, {@code _rowid_} and {@code oid}, so that no name refers to the rowid.
   */
  boolean canBeSelected() {
    return !hasRowid || rowidName != null;
  }

  /**
   * Returns the SQL for the indexed column at this position in {@link #axes}, such as {@code `mail`
   * COLLATE `nocase`}.
   */
  String expression(int axis) {
    String column = quoted(nameOf(axes.get(axis).column()));
    return isRowid(axis) ? column : column + " COLLATE " + quoted(axes.get(axis).collation());
  }

  /**
   * Returns a SELECT that reads all indexed columns of one row. Its parameters are the row's rowid
   * or primary key.
   */
  String pointQuery() {
    String query = pointQuery;
    if (query == null) {
      query = pointQuery(Arrays.stream(uniqueKeys.get(0)).mapToObj(this::expression).toList());
      pointQuery = query;
    }
    return query;
  }

  /** Returns a query for the indexed values of the row identified by the given key columns. */
  String pointQuery(List<String> key) {
    return "SELECT %s FROM main.%s WHERE %s IS ?"
        .formatted(axisNames(), quoted(name), String.join(" IS ? AND ", key));
  }

  /** Returns null if no rowid names the rows. */
  RowLayout rowLayout() {
    RowLayout layout = rowLayout;
    if (layout == null && hasRowid && rowidName != null) {
      layout = new RowLayout(this);
      rowLayout = layout;
    }
    return layout;
  }

  /** Returns the indexed columns as the result list of a SELECT. */
  String axisNames() {
    return String.join(", ", axes.stream().map(axis -> quoted(nameOf(axis.column()))).toList());
  }

  boolean isRowid(int axis) {
    return hasRowid && axis == 0;
  }

  /** Returns whether the column {@code axes.get(axis)} is in {@code set}, a bit set of columns. */
  boolean isAmong(int axis, long set) {
    return (bit(axes.get(axis).column()) & set) != 0;
  }

  /**
   * Returns the list of indexed columns as one cached, interned string. Checks for lock conflicts
   * must compare these lists, and comparing interned strings is faster.
   */
  String axesText() {
    String text = axesText;
    if (text == null) {
      text = axes.toString().intern();
      axesText = text;
    }
    return text;
  }

  /**
   * Returns the first unique key whose columns are all restricted to a single non-null value, as by
   * {@code WHERE id = 5}. Returns null if there is none. The key's columns are given as indexes
   * into {@link #axes}.
   *
   * @param intervals the allowed values of each indexed column
   */
  int[] keyNamedBy(Interval[] intervals) {
    for (int[] key : uniqueKeys) {
      boolean named = true;
      for (int axis : key) {
        named &=
            intervals[axis] != null && intervals[axis].isPoint() && intervals[axis].low() != null;
      }
      if (named) {
        return key;
      }
    }
    return null;
  }
}
