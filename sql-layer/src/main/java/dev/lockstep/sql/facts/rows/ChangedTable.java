package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.RowWrite.Kind;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.sqlite.SQLiteUpdateListener.Type;

/** The changes to one table that {@link ChangeCapture} records during one statement. */
final class ChangedTable {
  /**
   * The maximum number of changed rows that are tracked individually. Beyond this, the wider key
   * ranges that were predicted before execution are used instead.
   */
  static final int ROWS_MAX = 128;

  /**
   * A changed row that SQLite's update hook reported. {@code before} and {@code after} hold the
   * values of its indexed columns; each is null if the row did not exist at that point or has not
   * been read.
   */
  private static final class Row {
    boolean inserted;
    boolean deleted;

    /** Whether the row existed before the statement, that is, its first event was not an insert. */
    boolean existed;

    Interval[] before;
    Interval[] after;
  }

  private final Table table;
  private final List<PredictedWrite> writes = new ArrayList<>(1);
  private final Map<Long, Row> rows = new LinkedHashMap<>();

  /** The bit set of the columns that the statement updates. */
  private final long updated;

  /**
   * Whether the prediction of the changed rows, made before the statement runs, already gives the
   * exact value of every indexed column. If so, the changed rows need not be read to find out which
   * keys they have.
   */
  private final boolean coarseIsExact;

  private final boolean rowidIsKey;
  private boolean choosesRowid;

  /** The AUTOINCREMENT counter before an upsert; null if it was not read, or has changed. */
  private List<Object> keptCounter;

  private boolean tooManyRows;
  private boolean rowChangedTwice;
  private long leastInserted = Long.MAX_VALUE;

  ChangedTable(Table table, StatementRanges statement, List<Object[]> parameterRows) {
    this.table = table;
    updated = statement.updatedColumns(table);
    rowidIsKey = statement.usesRowidAsKey(table);
    for (RowWrite write : statement.writes) {
      if (write.table() == table) {
        PredictedWrite predicted = new PredictedWrite(write, parameterRows);
        writes.add(predicted);
        choosesRowid |= predicted.choosesRowid;
      }
    }
    List<KeyRange> first = writes.get(0).ranges;
    coarseIsExact =
        statement.writes.size() == 1 && first.size() == parameterRows.size() && areExact(first);
  }

  private boolean areExact(List<KeyRange> ranges) {
    for (KeyRange range : ranges) {
      if (!isExact(range)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether a predicted key range is precise enough that the changed row need not be read. That
   * requires the range to fix every indexed column, including the rowid, to a single value. The
   * rowid may be left open in two cases:
   *
   * <ul>
   *   <li>SQLite generates the rowid.
   *   <li>The table has no INTEGER PRIMARY KEY, and a unique key identifies the row.
   * </ul>
   */
  private boolean isExact(KeyRange range) {
    for (int axis = 0; axis < table.axes.size(); axis++) {
      boolean dispensable =
          table.isRowid(axis) && (choosesRowid || (!table.rowidIsDeclared && range.isOneRow()));
      if (!dispensable && !range.fixes(axis)) {
        return false;
      }
    }
    return !choosesRowid || writes.get(0).write.newRowids().size() == 1;
  }

  String name() {
    return table.name;
  }

  boolean needsHook() {
    return table.rowidName != null && (choosesRowid || !coarseIsExact);
  }

  /**
   * Records a changed row. SQLite's update hook calls this method, which therefore must not use the
   * connection.
   */
  void add(Type type, long rowid) {
    if (type == Type.INSERT) {
      leastInserted = Math.min(leastInserted, rowid);
    }
    Row row = rows.get(rowid);
    rowChangedTwice |= row != null;
    if (row == null) {
      tooManyRows |= rows.size() == ROWS_MAX;
      if (tooManyRows) {
        return;
      }
      row = new Row();
      row.existed = type != Type.INSERT;
      rows.put(rowid, row);
    }
    row.inserted |= type == Type.INSERT;
    row.deleted |= type == Type.DELETE;
  }

  private boolean knowsRows() {
    return table.rowidName != null && !coarseIsExact && !tooManyRows;
  }

  /** Reads what may change without a call of the hook. Call before the statement runs. */
  void readUnhookedRows(ScriptConnection connection) throws SQLException {
    if (table.autoincrements && choosesRowid && writes.size() > 1) {
      keptCounter = counter(connection);
    }
    for (PredictedWrite predicted : writes) {
      predicted.beforeRun(connection);
    }
  }

  private List<Object> counter(ScriptConnection connection) throws SQLException {
    String own = " AND lower(name) = '" + table.name.replace("'", "''") + "'";
    return Lookups.select(
        "seq", KeyRange.wholeTable(StatementRanges.COUNTERS), null, own, 1, connection);
  }

  void readNewValues(ScriptConnection connection) throws SQLException {
    if (keptCounter != null && !keptCounter.equals(counter(connection))) {
      keptCounter = null;
    }
    for (PredictedWrite predicted : writes) {
      predicted.afterRun(connection);
    }
    if (knowsRows()) {
      for (Map.Entry<Long, Row> row : rows.entrySet()) {
        if (row.getValue().inserted || !row.getValue().deleted) {
          row.getValue().after = point(row.getKey(), connection);
        }
      }
    }
  }

  boolean needsOldValues() {
    return knowsRows() && rows.values().stream().anyMatch(this::hadOtherValues);
  }

  private boolean hadOtherValues(Row row) {
    boolean moved = (updated & table.indexed) != 0;
    return row.existed && table.axes.size() > 1 && (moved || row.inserted || row.after == null);
  }

  void readOldValues(ScriptConnection connection) throws SQLException {
    if (knowsRows()) {
      for (Map.Entry<Long, Row> row : rows.entrySet()) {
        if (hadOtherValues(row.getValue())) {
          row.getValue().before = point(row.getKey(), connection);
        }
      }
    }
  }

  private Interval[] point(Long rowid, ScriptConnection connection) throws SQLException {
    return table.axes.size() == 1
        ? new Interval[] {Interval.point(rowid)}
        : Lookups.point(table, table.pointQuery(), new Object[] {rowid}, connection);
  }

  /**
   * Returns a more precise version of {@code reads}, the key ranges that a scan was predicted to
   * read. If the scan was a uniqueness check that found no conflict, it has read only the keys of
   * the rows written, so those keys are returned. Otherwise returns {@code reads} unchanged.
   *
   * @param rowCount the number of rows that the statement has changed in all tables
   */
  List<KeyRange> narrow(Scan scan, List<KeyRange> reads, long rowCount) {
    if (!scan.checksUniqueness
        || scan.open
        || (reads.stream().allMatch(KeyRange::isOneRow) && reads.size() <= rows.size())) {
      return reads;
    }
    List<Interval[]> written = writtenRows(rowCount);
    if (written == null) {
      return reads;
    }
    List<KeyRange> keys = new ArrayList<>();
    for (Interval[] row : written) {
      Interval[] key = new Interval[table.axes.size()];
      boolean hasNull = false;
      for (Scan.Condition condition : scan.conditions) {
        Interval value = row[condition.axis()];
        if (value == null || !value.isPoint()) {
          return reads;
        }
        key[condition.axis()] = value;
        hasNull |= value.low() == null;
      }
      if (!hasNull) {
        keys.add(KeyRange.of(table, key, scan.columns, false));
      }
    }
    return keys;
  }

  /** Returns the indexed values of the rows written, or null if some may have been overwritten. */
  private List<Interval[]> writtenRows(long rowCount) {
    List<Interval[]> written = new ArrayList<>();
    for (PredictedWrite predicted : writes) {
      if (predicted.write.hooked() ? !knowsRows() || rowChangedTwice : rowCount != 1) {
        return null;
      }
      if (!predicted.write.hooked() && predicted.write.kind() != Kind.DELETE) {
        predicted.changes().forEach(range -> written.add(range.intervals(table)));
      }
    }
    rows.values().stream().filter(row -> row.after != null).forEach(row -> written.add(row.after));
    return written;
  }

  void addTo(Collection<KeyRange> reads, Collection<KeyRange> changes, List<KeyRange> tableEnds) {
    for (PredictedWrite predicted : writes) {
      if (!knowsRows() || !predicted.write.hooked()) {
        addPredicted(predicted, reads, changes);
      }
    }
    if (knowsRows()) {
      rows.forEach((rowid, row) -> addRow(rowid, row, reads, changes));
    }
    if (choosesRowid && rowidIsKey && leastInserted != Long.MAX_VALUE) {
      Interval[] end = withRowid(new Interval[table.axes.size()], Interval.from(leastInserted));
      tableEnds.add(range(end, Table.ALL | Table.COUNTER));
    }
  }

  /**
   * Adds the AUTOINCREMENT counter if no new row stands for it: a conflicting row uses up a key.
   */
  void addCounterTo(Collection<KeyRange> changes, long rowCount) {
    boolean mayUseUpKey =
        choosesRowid
            || (rowCount == 0
                && writes.stream().anyMatch(each -> each.write.kind() == Kind.INSERT));
    if (table.autoincrements
        && mayUseUpKey
        && keptCounter == null
        && leastInserted == Long.MAX_VALUE) {
      changes.add(KeyRange.counterOf(table.name));
    }
  }

  private void addPredicted(
      PredictedWrite predicted, Collection<KeyRange> reads, Collection<KeyRange> changes) {
    for (KeyRange range : predicted.changes()) {
      if (predicted.choosesRowid && predicted.write.hooked() && leastInserted != Long.MAX_VALUE) {
        changes.add(
            range(withRowid(range.intervals(table), Interval.from(leastInserted)), Table.ALL));
      } else {
        changes.add(range);
      }
      // Record that an INSERT also reads the key that it inserts. UPDATE and DELETE have scanned
      // their rows, so those reads are already recorded, but REPLACE can overwrite a row without
      // looking it up.
      if (predicted.write.kind() == Kind.INSERT && !predicted.choosesRowid && range.isOneRow()) {
        reads.add(range);
      }
    }
  }

  private void addRow(
      Long rowid, Row row, Collection<KeyRange> reads, Collection<KeyRange> changes) {
    long columns = row.inserted || row.deleted ? Table.ALL : updated;
    if (row.existed) {
      Interval[] before = row.before != null ? row.before : presumedBefore(rowid, row);
      changes.add(range(before, columns));
      reads.add(range(before, columns | table.indexed | Table.EXISTS));
    }
    if (row.after != null && row.inserted && choosesRowid) {
      changes.add(range(withRowid(row.after.clone(), Interval.from(rowid)), columns));
    } else if (row.after != null) {
      changes.add(range(row.after, columns));
      if (row.inserted) {
        reads.add(range(row.after, columns));
      }
    }
  }

  /**
   * Returns, for each indexed column of a changed row, a range that contains the column's value
   * before the statement ran. Used when the exact values are unknown because the old row was not
   * read.
   */
  private Interval[] presumedBefore(Long rowid, Row row) {
    if (row.after != null && !row.inserted) {
      Interval[] before = row.after.clone();
      for (int axis = 0; axis < before.length; axis++) {
        before[axis] = table.isAmong(axis, updated) ? null : before[axis];
      }
      return before;
    }
    Interval[] before =
        writes.stream()
            .filter(predicted -> predicted.write.kind() != Kind.INSERT)
            .flatMap(predicted -> predicted.ranges.stream())
            .reduce((a, b) -> a.hull(b, table))
            .orElse(KeyRange.wholeTable(table.name))
            .intervals(table);
    return withRowid(before, Interval.point(rowid));
  }

  private static Interval[] withRowid(Interval[] intervals, Interval rowids) {
    intervals[0] = rowids;
    return intervals;
  }

  private KeyRange range(Interval[] intervals, long columns) {
    return KeyRange.of(table, intervals, columns, false);
  }
}
