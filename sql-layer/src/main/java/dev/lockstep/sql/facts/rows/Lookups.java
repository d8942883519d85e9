package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.Scan.Between;
import dev.lockstep.sql.facts.rows.Scan.Condition;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Narrows the key ranges that a statement reads, for one set of parameter values, by querying the
 * database. For example, in {@code orders o JOIN customer c ON c.id = o.customer WHERE o.id = ?},
 * reading the order reveals which customer row the join needs. Also finds the row at which a LIMIT
 * ends a range.
 */
final class Lookups {
  /**
   * The maximum number of rows to read in advance in order to learn which keys a join or foreign
   * key cascade will look up in another table. If there are more rows, that table keeps its wider
   * key ranges.
   */
  private static final int ROWS_MAX = 64;

  /**
   * The largest sum of LIMIT and OFFSET for which a range is narrowed. Beyond this, reading the
   * rows a second time does not pay off.
   */
  private static final int LIMIT_MAX = 256;

  private interface RowReader<T> {
    T read(PreparedStatement row) throws SQLException;
  }

  private final StatementRanges statement;
  private final Object[] parameters;
  private final ScriptConnection connection;
  private final Map<Scan, List<KeyRange>> resolved = new HashMap<>();
  private final Map<Term.Cell, List<Object>> cells = new HashMap<>();

  Lookups(StatementRanges statement, Object[] parameters, ScriptConnection connection) {
    this.statement = statement;
    this.parameters = parameters;
    this.connection = connection;
  }

  List<KeyRange> ranges(Scan scan) throws SQLException {
    if (!resolved.containsKey(scan)) {
      // Cache provisional, wide ranges first. The lookups below may ask for this same scan's
      // ranges, as in a recursive query, and would otherwise recurse forever.
      resolved.put(scan, Binding.bind(scan, parameters, Map.of()));
      for (Term.Cell cell : scan.cells()) {
        List<Object> values = cells.containsKey(cell) ? null : lookUp(cell);
        if (values != null) {
          cells.put(cell, values);
        }
      }
      List<KeyRange> ranges = Binding.bind(scan, parameters, cells);
      resolved.put(
          scan,
          scan.limit == null || ranges.isEmpty()
              ? ranges
              : List.of(upToLimit(scan, ranges.get(0))));
    }
    return resolved.get(scan);
  }

  /**
   * Narrows the range of a query with a LIMIT so that the range ends at the last row returned.
   * Returns the range unchanged if that row cannot be determined.
   */
  @SuppressWarnings("ReferenceEquality")
  private KeyRange upToLimit(Scan scan, KeyRange range) throws SQLException {
    Scan.Limit limit = scan.limit;
    Table table = scan.table;
    if (!(limit.count().value(parameters, null) instanceof Long returned)
        || !(limit.offset().value(parameters, null) instanceof Long skipped)
        || returned < 1
        || skipped < 0
        || returned > LIMIT_MAX - skipped) {
      return range;
    }
    int count = (int) (skipped + returned);
    Table.Axis axis = table.axes.get(limit.axis());
    String order =
        " ORDER BY " + table.expression(limit.axis()) + (limit.ascending() ? "" : " DESC");
    List<Object> values = select(scan, range, axis.column(), order, count);
    Object last =
        values == null || values.size() < count
            ? SqliteValues.UNKNOWN
            : SqliteValues.canonical(values.get(values.size() - 1), axis.collation());
    if (last == SqliteValues.UNKNOWN) {
      return range;
    }
    Interval[] box = range.intervals(table);
    Interval all = box[limit.axis()] == null ? Interval.from(null) : box[limit.axis()];
    box[limit.axis()] =
        limit.ascending()
            ? new Interval(all.low(), all.lowExcluded(), last, false)
            : new Interval(last, false, all.high(), all.highExcluded());
    return KeyRange.of(table, box, scan.columns, false);
  }

  /**
   * Queries the values that a column reference, such as a join key, will have when the statement
   * runs. Returns null if the values cannot be determined.
   */
  private List<Object> lookUp(Term.Cell cell) throws SQLException {
    List<Scan> sources = statement.sourcesOf(cell);
    List<Object> values = new ArrayList<>();
    for (Scan source : sources) {
      List<KeyRange> ranges = ranges(source);
      for (KeyRange range : ranges) {
        List<Object> more =
            ranges.size() > ROWS_MAX
                ? null
                : select(source, range, cell.column(), "", ROWS_MAX + 1);
        if (more == null || values.size() + more.size() > ROWS_MAX) {
          return null;
        }
        values.addAll(more);
      }
    }
    return sources.isEmpty() ? null : values;
  }

  /**
   * Returns one column's values for the first {@code rowsMax} rows in a scan's range, or null if
   * part of the scan's key is unknown.
   */
  private List<Object> select(Scan scan, KeyRange range, int column, String order, int rowsMax)
      throws SQLException {
    Table table = scan.table;
    if (range.isOpen()
        || !table.canBeSelected()
        || !scan.conditions.stream().allMatch(c -> isKnown(c, range.interval(c.axis())))) {
      return null;
    }
    String tail = (scan.predicate == null ? "" : " AND (" + scan.predicate + ")") + order;
    try {
      return select(Table.quoted(table.nameOf(column)), range, table, tail, rowsMax, connection);
    } catch (SQLException e) {
      if (scan.predicate == null || !SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // An index accepts some conditions that a query does not, such as unknown schema names.
      return null;
    }
  }

  /**
   * Evaluates an expression for the first {@code rowsMax} rows of a range.
   *
   * @param table null if the range covers all rows
   * @param tail further conditions and the ORDER BY clause
   */
  static List<Object> select(
      String expression,
      KeyRange range,
      Table table,
      String tail,
      int rowsMax,
      ScriptConnection connection)
      throws SQLException {
    return read(expression, range, table, tail, rowsMax, connection, row -> Stepping.value(row, 0));
  }

  /** Returns the indexed values of the first {@code rowsMax} rows of a range. */
  static List<Interval[]> points(
      Table table, KeyRange range, int rowsMax, ScriptConnection connection) throws SQLException {
    return read(
        table.axisNames(), range, table, "", rowsMax, connection, row -> pointAt(row, table));
  }

  /** Returns some columns of the first row of a range; nothing if the range is empty. */
  static List<List<Object>> firstRow(
      Table table, List<String> columns, KeyRange range, ScriptConnection connection)
      throws SQLException {
    return read(String.join(", ", columns), range, table, "", 1, connection, valuesOf(columns));
  }

  /** Returns up to {@code rowsMax} different values that some columns have in a range. */
  static List<List<Object>> distinctRows(
      Table table, List<String> columns, KeyRange range, int rowsMax, ScriptConnection connection)
      throws SQLException {
    String list = "DISTINCT " + String.join(", ", columns);
    return read(list, range, table, "", rowsMax, connection, valuesOf(columns));
  }

  private static RowReader<List<Object>> valuesOf(List<String> columns) {
    return row -> {
      List<Object> all = new ArrayList<>(columns.size());
      for (int i = 0; i < columns.size(); i++) {
        all.add(Stepping.value(row, i));
      }
      return all;
    };
  }

  private static <T> List<T> read(
      String expression,
      KeyRange range,
      Table table,
      String tail,
      int rowsMax,
      ScriptConnection connection,
      RowReader<T> reader)
      throws SQLException {
    StringBuilder sql = new StringBuilder("SELECT ").append(expression);
    sql.append(" FROM main.").append(Table.quoted(range.table())).append(" WHERE 1");
    List<Object> arguments = new ArrayList<>();
    for (int axis = 0; table != null && axis < table.axes.size(); axis++) {
      if (range.interval(axis) != null) {
        addCondition(table, axis, range.interval(axis), sql, arguments);
      }
    }
    arguments.replaceAll(value -> value instanceof ByteBuffer blob ? blob.array() : value);
    List<T> values = new ArrayList<>();
    PreparedStatement query = connection.prepare(sql.append(tail).toString());
    try {
      boolean onRow = Stepping.start(query, arguments.toArray());
      while (onRow) {
        values.add(reader.read(query));
        onRow = values.size() < rowsMax && Stepping.next(query);
      }
      return values;
    } finally {
      Stepping.reset(query);
    }
  }

  /** Whether a range is what the scan searches for, and not a wider estimate. */
  static boolean isOneSearch(Scan scan, KeyRange range) {
    return !scan.conditions.isEmpty()
        && scan.conditions.stream()
            .allMatch(c ->
                c instanceof Between
                    ? isKnown(c, range.interval(c.axis()))
                    : range.fixes(c.axis()));
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isKnown(Condition condition, Interval interval) {
    return interval != null
        && (!(condition instanceof Between between)
            || ((between.low().isEmpty() || interval.low() != null || interval.lowExcluded())
                && (between.high().isEmpty() || interval.high() != SqliteValues.UNKNOWN)));
  }

  /**
   * Appends the condition that a column lies in an interval. The unary plus hides each parameter
   * from SQLite's planner, which would otherwise recompile the query for every value once ANALYZE
   * has run.
   */
  @SuppressWarnings("ReferenceEquality")
  private static void addCondition(
      Table table, int axis, Interval interval, StringBuilder sql, List<Object> arguments) {
    String column = table.expression(axis);
    if (interval.isPoint()) {
      sql.append(" AND ").append(column).append(" IS +?");
      arguments.add(interval.low());
      return;
    }
    if (interval.low() != null) {
      sql.append(" AND ").append(column).append(interval.lowExcluded() ? " > +?" : " >= +?");
      arguments.add(interval.low());
    } else if (interval.lowExcluded()) {
      sql.append(" AND ").append(column).append(" IS NOT NULL");
    }
    if (interval.high() != SqliteValues.UNKNOWN) {
      // The test for NULL keeps SQLite from searching the index.
      boolean withNull =
          interval.low() == null
              && !interval.lowExcluded()
              && !table.notNull.contains(table.axes.get(axis).column());
      sql.append(" AND (").append(column).append(interval.highExcluded() ? " < +?" : " <= +?");
      sql.append(withNull ? " OR " + column + " IS NULL)" : ")");
      arguments.add(interval.high());
    }
  }

  /**
   * Reads the indexed columns of the row with the given key, and returns a single-value interval
   * for each column. Returns null if there is no such row.
   *
   * @param sql a query from {@link Table#pointQuery}
   */
  static Interval[] point(Table table, String sql, Object[] key, ScriptConnection connection)
      throws SQLException {
    PreparedStatement query = connection.prepare(sql);
    try {
      return Stepping.start(query, key) ? pointAt(query, table) : null;
    } finally {
      Stepping.reset(query);
    }
  }

  private static Interval[] pointAt(PreparedStatement row, Table table) throws SQLException {
    Interval[] point = new Interval[table.axes.size()];
    for (int axis = 0; axis < point.length; axis++) {
      String collation = table.axes.get(axis).collation();
      point[axis] = Interval.point(SqliteValues.canonical(Stepping.value(row, axis), collation));
    }
    return point;
  }
}
