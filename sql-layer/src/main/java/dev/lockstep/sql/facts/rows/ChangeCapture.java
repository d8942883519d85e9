package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * Records which rows a write has read and changed. SQLite's update hook reports which rows change,
 * including through triggers and cascades. The rows' new values are read after the write, and their
 * old values after it is rolled back.
 *
 * <p>Call {@link #begin}, run the statement, and call {@link #afterRun}. Then roll the statement
 * back if {@code wantsUndo()} returns true, and call {@link #finish}. If the statement or any of
 * these calls fails, call {@link #abort}.
 *
 * <p>{@code begin}, {@code afterRun} and {@code finish} may prepare queries on the write
 * connection. Only the thread that is using that connection may use this class.
 */
public final class ChangeCapture {
  /**
   * The rows that a write has read and changed, as key ranges.
   *
   * @param reads the rows on which the write's outcome depends, including the changed rows
   * @param changes the old and new keys of the changed rows. If more than 128 rows changed, or they
   *     cannot be looked up, the wider ranges predicted from the SQL are used instead
   * @param tableEnds one range for each table in which SQLite generated a declared or returned
   *     rowid; it covers that key and all greater ones
   * @param rowCount the number of changed rows, including those changed by triggers and cascades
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
  private long changedRowsBefore;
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
    for (ChangedTable table : tables) {
      table.readUnhookedRows(writer);
    }
    changedRowsBefore = writer.changedRows();
    statement = ranges;
    if (anyTable(ChangedTable::needsHook)) {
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
    rowCount = writer.changedRows() - changedRowsBefore;
    for (ChangedTable table : tables) {
      table.readNewValues(writer);
    }
  }

  /**
   * Whether the caller should roll the statement back before {@link #finish}, so that the old
   * values of the changed rows can be read instead of approximated. Valid after {@link #afterRun}.
   */
  public boolean wantsUndo() {
    return anyTable(ChangedTable::needsOldValues);
  }

  private boolean anyTable(Predicate<ChangedTable> test) {
    for (ChangedTable table : tables) {
      if (test.test(table)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Stops recording, and returns the rows that the statement read and changed.
   *
   * @param undone whether the caller has rolled back this statement and nothing else, so that the
   *     rows' old values can be read. Otherwise the old values are approximated by the key ranges
   *     predicted from the SQL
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
        reads.addAll(table == null ? ranges : table.narrow(scan, ranges, rowCount));
      }
      Set<KeyRange> changes = new LinkedHashSet<>();
      List<KeyRange> tableEnds = new ArrayList<>(0);
      // rowCount does not include the rows that REPLACE deletes, so 0 does not prove that nothing
      // changed. A statement that may delete rows in that way always lists more than one write.
      if (rowCount > 0 || statement.writes.size() > 1) {
        for (ChangedTable table : tables) {
          if (undone) {
            table.readOldValues(writer);
          }
          table.addTo(reads, changes, tableEnds);
        }
      }
      tables.forEach(table -> table.addCounterTo(changes, rowCount));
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
