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
 * Finds out what a write has read and changed. SQLite's update hook names the changed rows, also
 * those of triggers and cascades. Their new values are read while the write is in place, and their
 * old values after it was undone:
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
   * What a write has done.
   *
   * @param reads what its outcome depends on, with the rows that it has changed
   * @param changes the changed rows before and after; beyond 128 rows, and where the hook is blind,
   *     the coarse form
   * @param tableEnds for each table in which SQLite has chosen a rowid that is a declared column,
   *     the rowids from that one on
   * @param rowCount the changed rows, with those of triggers and cascades
   */
  public record Effects(
      List<KeyRange> reads, List<KeyRange> changes, List<KeyRange> tableEnds, long rowCount) {}

  private final SqliteWriter writer;
  private final SQLiteUpdateListener hook = this::onUpdate;
  private final List<ChangedTable> tables = new ArrayList<>();
  private boolean hooked;

  /** Null while nothing is captured. */
  private StatementRanges statement;

  private List<List<KeyRange>> readsByScan;
  private long totalChangesBefore;
  private long rowCount;

  public ChangeCapture(SqliteWriter writer) {
    this.writer = writer;
  }

  /** To be called before the statement is prepared and run, with all rows of its batch. */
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

  /** To be called when the statement has succeeded and is still in place. */
  public void afterRun() throws SQLException {
    removeHook();
    rowCount = writer.totalChanges() - totalChangesBefore;
    for (ChangedTable table : tables) {
      table.readNewValues(writer);
    }
  }

  /** After {@link #afterRun}: whether the changes are more exact if the statement is undone. */
  public boolean wantsUndo() {
    return tables.stream().anyMatch(ChangedTable::needsOldValues);
  }

  /**
   * Ends the capture.
   *
   * @param undone whether the statement was rolled back, and nothing else; if not, old values are
   *     taken from the coarse form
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
      // The count leaves out the rows that REPLACE deletes, which are a write of their own.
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
