package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a row claims under an exclusion constraint. As for a {@link ComputedKey}, the index counts
 * as a table of its own. A row takes a point on the axis of each {@code =}, and an interval on that
 * of each {@code &&}. So the ranges of two rows overlap exactly if the rows conflict.
 */
final class ExclusionKey {
  final Table index;

  /** Describes the results of the {@link #query}: the points, then each start and end. */
  final Table results;

  private final int pointCount;
  final long columns;

  /** Selects the values of the row with a given rowid, if the constraint applies to it. */
  final String query;

  /**
   * Describes a constraint of a table whose rowid has a name.
   *
   * @param collations the collation of each key of the index
   * @param columns the bit set of the table's columns that the index depends on
   */
  ExclusionKey(
      Table table, String name, ExclusionIndex constraint, List<String> collations, long columns) {
    this.columns = columns;
    this.index = new Table(name);
    this.results = new Table(name);
    this.pointCount = constraint.equalKeys().size();
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < pointCount; i++) {
      parts.add(constraint.text(constraint.equalKeys().get(i)));
      addAxis(index, parts.get(i), collations.get(i));
      addAxis(results, parts.get(i), collations.get(i));
    }
    for (Expression range : constraint.ranges()) {
      addAxis(index, constraint.text(range), "binary");
      for (String function : List.of("lockstep_range_start", "lockstep_range_end")) {
        addAxis(results, function + "(" + constraint.text(range) + ")", "binary");
      }
    }
    index.uniqueKeys.add(IntStream.range(0, index.axes.size()).toArray());
    query =
        "SELECT %s FROM main.%s WHERE %s = ? AND (%s)"
            .formatted(
                String.join(", ", results.columns),
                Table.quoted(table.name),
                Table.quoted(table.rowidName),
                constraint.where() == null ? "1" : constraint.text(constraint.where()));
  }

  private static void addAxis(Table table, String expression, String collation) {
    table.axes.add(new Table.Axis(table.columns.size(), collation));
    table.columns.add(expression);
  }

  boolean dependsOn(long changedColumns) {
    return (columns & changedColumns) != 0;
  }

  /**
   * Returns the intervals of a row that the {@link #query} has found, or null if a part is NULL.
   */
  Interval[] claimOf(Interval[] row) {
    if (Arrays.stream(row).anyMatch(part -> part == null || part.low() == null)) {
      return null;
    }
    Interval[] claim = Arrays.copyOf(row, index.axes.size());
    for (int axis = pointCount; axis < claim.length; axis++) {
      int start = 2 * axis - pointCount;
      claim[axis] = new Interval(row[start].low(), false, row[start + 1].low(), true);
    }
    return claim;
  }
}
