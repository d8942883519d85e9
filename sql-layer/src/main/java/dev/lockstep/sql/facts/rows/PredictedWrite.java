package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.RowWrite.Kind;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A {@link RowWrite} with the key ranges that it may change, given its parameters.
 *
 * <p>A range such as {@code id = 7} overlaps every search by another index. So if SQLite's update
 * hook does not report the changed rows, the range is replaced by the rows that it holds before and
 * after the statement.
 */
final class PredictedWrite {

  /**
   * A range with more rows stays whole, because each row takes a lock even if it is not changed.
   */
  private static final int ROWS_PER_RANGE_MAX = 8;

  final RowWrite write;
  final List<KeyRange> ranges;
  final boolean choosesRowid;

  /** The rows found in the ranges so far; null if they are not looked up, or are too many. */
  private List<KeyRange> rows;

  PredictedWrite(RowWrite write, List<Object[]> parameterRows) {
    this.write = write;
    ranges = Binding.bind(List.of(write.rows()), parameterRows, false).get(0);
    choosesRowid = write.mayChooseRowid(parameterRows);
    boolean looksUp =
        !write.hooked()
            && !choosesRowid
            && write.table().canBeSelected()
            && write.table().indexCount > (write.table().hasRowid ? 0 : 1)
            && ranges.size() <= ChangedTable.ROWS_MAX
            && !ranges.stream().allMatch(this::fixesIndexedColumns)
            && ranges.stream().allMatch(this::canBeLookedUp);
    rows = looksUp ? new ArrayList<>() : null;
  }

  private boolean fixesIndexedColumns(KeyRange range) {
    Table table = write.table();
    return IntStream.range(0, table.axes.size())
        .filter(axis -> !table.isRowid(axis) || table.rowidIsDeclared)
        .allMatch(range::fixes);
  }

  /** Whether an index finds the rows of a range, and the statement moves none out of it. */
  private boolean canBeLookedUp(KeyRange range) {
    Scan scan = write.rows();
    return write.kind() == Kind.INSERT
        ? range.isOneRow() && scan.canBeLookedUp
        : range.isOneRow() || (scan.canBeLookedUp && Lookups.isOneSearch(scan, range));
  }

  void beforeRun(ScriptConnection connection) throws SQLException {
    if (write.kind() != Kind.INSERT) {
      lookUp(connection);
    }
  }

  void afterRun(ScriptConnection connection) throws SQLException {
    if (write.kind() != Kind.DELETE && (write.rows().columns & write.table().indexed) != 0) {
      lookUp(connection);
    }
  }

  private void lookUp(ScriptConnection connection) throws SQLException {
    int room = Math.min(ChangedTable.ROWS_MAX, ranges.size() * ROWS_PER_RANGE_MAX);
    for (int i = 0; rows != null && i < ranges.size(); i++) {
      List<Interval[]> found = Lookups.points(write.table(), ranges.get(i), room + 1, connection);
      found.forEach(row -> rows.add(KeyRange.of(write.table(), row, write.rows().columns, false)));
      room -= found.size();
      rows = room < 0 ? null : rows;
    }
  }

  /** Returns ranges that hold the old and new values of the changed rows. Call after the run. */
  List<KeyRange> changes() {
    return rows == null ? ranges : rows;
  }
}
