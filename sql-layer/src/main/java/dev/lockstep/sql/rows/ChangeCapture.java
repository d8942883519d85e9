package dev.lockstep.sql.rows;

import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * Records which rows a write has read and changed. SQLite's update hook reports the changed rows,
 * including changes by triggers and cascades. The rows' new values are read after the write, and
 * their old values after the write is rolled back. The call sequence is:
 *
 * <pre>
 * begin; run the statement; afterRun; roll it back, if wantsUndo; finish
 * </pre>
 *
 * <p>{@link #begin}, {@link #afterRun} and {@link #finish} may prepare queries on the writer. If
 * anything fails, also the statement, {@link #abort} must follow. For the thread that uses the
 * writer.
 */
public final class ChangeCapture {
  /**
   * The effects of a write.
   *
   * @param reads the ranges that its outcome depends on, including the changed rows
   * @param changes the changed rows before and after; the predicted (coarse) ranges if there are
   *     more than 128 rows or the update hook misses them
   * @param tableEnds for each table where SQLite generated an INTEGER PRIMARY KEY, the rowids from
   *     that key upwards
   * @param rowCount the number of changed rows, including those of triggers and cascades
   */
  public record Effects(
      List<KeyRange> reads, List<KeyRange> changes, List<KeyRange> tableEnds, long rowCount) {}

  private final SqliteWriter writer;
  private final SQLiteUpdateListener hook = this::onUpdate;
  private final List<ChangedTable> tables = new ArrayList<>();
  private boolean hooked;

  /**
   * The predicted key ranges of the statement being captured, or null if no capture is in progress.
   */
  private StatementRanges statement;

  private List<List<KeyRange>> readsByScan;
  private long totalChangesBefore;
  private long rowCount;

  public ChangeCapture(SqliteWriter writer) {
    this.writer = writer;
  }

  /**
   * Starts recording the rows that a statement reads and changes, across all its rows of
   * parameters. Call before the statement is prepared and run.
   */
  public void begin(StatementRanges ranges, List<Object[]> parameterRows) throws SQLException {
    abort();
    List<Object[]> rows = StatementRanges.orNone(parameterRows);
    readsByScan = ranges.readsByScan(rows, writer);
    for (RowWrite write : ranges.writes) {
      if (changed(write.table().name) == null) {
        tables.add(new ChangedTable(write.table(), ranges, rows));
      }
    }
    totalChangesBefore = writer.totalChanges();
    statement = ranges;
    if (tables.stream().anyMatch(ChangedTable::needsHook)) {
      ((SQLiteConnection) writer.connection()).addUpdateListener(hook);
      hooked = true;
    }
  }

  private ChangedTable changed(String name) {
    for (ChangedTable table : tables) {
      if (table.name().equals(name)) {
        return table;
      }
    }
    return null;
  }

  private void onUpdate(SQLiteUpdateListener.Type type, String database, String name, long rowid) {
    ChangedTable table = changed(SqlNames.lower(name));
    if (table != null) {
      table.add(type, rowid);
    }
  }

  /**
   * Reads the changed rows' new values. Call after the statement succeeds and before any rollback.
   */
  public void afterRun() throws SQLException {
    removeHook();
    rowCount = writer.totalChanges() - totalChangesBefore;
    for (ChangedTable table : tables) {
      table.readNewValues(writer);
    }
  }

  /**
   * Whether the caller should roll the statement back before {@link #finish}, so that the old
   * values of the changed rows can be read instead of approximated. Valid after {@link #afterRun}.
   */
  public boolean wantsUndo() {
    return tables.stream().anyMatch(ChangedTable::needsOldValues);
  }

  /**
   * Ends the capture and returns the effects.
   *
   * @param undone whether exactly this statement was rolled back; if not, old values are
   *     approximated from the predicted ranges
   */
  public Effects finish(boolean undone) throws SQLException {
    try {
      if (statement.isOpaque()) {
        List<KeyRange> everything = List.of(KeyRange.EVERYTHING);
        return new Effects(everything, everything, List.of(), rowCount);
      }
      Set<KeyRange> reads = new LinkedHashSet<>();
      for (int i = 0; i < readsByScan.size(); i++) {
        Scan scan = statement.scans.get(i);
        ChangedTable table = changed(scan.table.name);
        List<KeyRange> ranges = readsByScan.get(i);
        reads.addAll(table == null ? ranges : table.narrow(scan, ranges));
      }
      Set<KeyRange> changes = new LinkedHashSet<>();
      List<KeyRange> tableEnds = new ArrayList<>(0);
      // Rows may have changed even if rowCount is 0, because it omits rows that REPLACE deletes. A
      // statement that can delete such rows has a second element in statement.writes.
      if (rowCount > 0 || statement.writes.size() > 1) {
        for (ChangedTable table : tables) {
          if (undone) {
            table.readOldValues(writer);
          }
          table.addTo(reads, changes, tableEnds);
        }
      }
      return new Effects(List.copyOf(reads), List.copyOf(changes), tableEnds, rowCount);
    } finally {
      abort();
    }
  }

  /** Ends the capture without a result. Idempotent. */
  public void abort() {
    removeHook();
    tables.clear();
    statement = null;
    readsByScan = null;
  }

  private void removeHook() {
    if (hooked) {
      hooked = false;
      ((SQLiteConnection) writer.connection()).removeUpdateListener(hook);
    }
  }
}
