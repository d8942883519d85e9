package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ConflictFunction;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * Records the single rows that writes need locks on: the stored rows that they change, the unique
 * keys that they add, and the parents of their foreign keys. SQLite's update hook names the rows,
 * so it does not matter how the writes find them, or whether triggers and cascades do.
 *
 * <p>A capture watches the write connection from its construction until it is closed. Only the
 * thread that is using that connection may use it.
 */
public final class RowCapture implements AutoCloseable {
  /** The most rows of one table that are recorded. */
  public static final int ROWS_MAX = 10_000;

  /**
   * The rows that writes need locks on.
   *
   * @param changed the stored rows, with the columns that have changed, and those for which the
   *     condition of DO UPDATE was false. Where rows were missed, these are the predicted ranges
   * @param newKeys one range for each value of a unique key that has been added, and for each new
   *     claim under an exclusion constraint
   * @param parents the rows that new values of foreign keys refer to, with the referenced columns
   * @param skipped the stored rows that have made DO NOTHING skip a row, without columns
   * @param isExact whether no row is missing, and each range {@linkplain KeyRange#namesRow names
   *     one}
   */
  public record Rows(
      List<KeyRange> changed,
      List<KeyRange> newKeys,
      List<KeyRange> parents,
      List<KeyRange> skipped,
      boolean isExact) {}

  /** What the writes may do to one table, and what the hook has reported. */
  private static final class Written {
    final Table table;
    final Map<Long, SQLiteUpdateListener.Type> rows = new LinkedHashMap<>();

    /** The keys of the stored rows that upserts have met, and whether each is to be locked. */
    final Map<List<Object>, Boolean> conflicts = new LinkedHashMap<>();

    long updatedColumns;
    boolean choosesRowid;
    boolean onlyInserts = true;
    boolean hasUnhookedWrite;

    /** The rowids of the inserts that have found no room in {@link #rows}, or null. */
    LongSummaryStatistics missedInserts;

    boolean missedStoredRow;

    Written(Table table) {
      this.table = table;
    }
  }

  /** Opens a connection that shows the rows as they are committed. */
  public interface Committed {
    ScriptConnection get() throws SQLException;
  }

  private final SqliteWriter writer;
  private final Committed committed;
  private final SQLiteUpdateListener hook = this::onUpdate;
  private final Map<String, Written> tables = new LinkedHashMap<>();
  private final Set<KeyRange> changed = new LinkedHashSet<>();
  private final Set<KeyRange> newKeys = new LinkedHashSet<>();
  private final Map<Table.ForeignKey, Set<List<Object>>> references = new HashMap<>();

  /** The tables with too many parents to name them. */
  private final List<KeyRange> manyParents = new ArrayList<>(0);

  private final Upserts upserts = new Upserts();
  private boolean isExact = true;

  /**
   * Starts recording.
   *
   * @param writes the statements that will run, none of which may be opaque
   * @param appendedTables the tables in which SQLite may choose their rowids
   */
  public RowCapture(
      SqliteWriter writer,
      List<StatementRanges> writes,
      Set<String> appendedTables,
      Committed committed)
      throws SQLException {
    this.writer = writer;
    this.committed = committed;
    for (StatementRanges write : writes) {
      (write.parts() == null ? List.of(write) : write.parts().values()).forEach(this::expect);
    }
    tables.forEach((name, written) -> written.choosesRowid = appendedTables.contains(name));
    if (!upserts.watchedTexts.isEmpty()) {
      writer.watchConflicts(upserts);
    }
    ((SQLiteConnection) writer.connection()).addUpdateListener(hook);
  }

  private void expect(StatementRanges statement) {
    if (statement.upsert != null) {
      upserts.watchedTexts.put(statement.upsert.sql(), statement.upsert.watchedSql());
    }
    for (RowWrite write : statement.writes) {
      Written written =
          tables.computeIfAbsent(write.table().name, name -> new Written(write.table()));
      long updated = statement.updatedColumns(write.table());
      // SET n = n counts as setting all columns, but changes no key.
      boolean isTouch = updated == (Table.ALL & ~Table.EXISTS);
      written.updatedColumns |= isTouch ? Table.ALL & ~write.table().keyColumns() : updated;
      written.onlyInserts &= statement.insertOnlyTables.contains(write.table().name);
      written.hasUnhookedWrite |= !write.hooked() || write.table().rowidName == null;
    }
  }

  /** SQLite's update hook, which must not use the connection. */
  private void onUpdate(SQLiteUpdateListener.Type type, String database, String name, long rowid) {
    Written written = tables.get(SqlNames.lower(name));
    if (written == null || written.table.rowidName == null) {
      return;
    }
    if (written.rows.size() < ROWS_MAX || written.rows.containsKey(rowid)) {
      // A row that is inserted first is new, and a stored row counts with its greatest change.
      written.rows.merge(
          rowid, type, (first, next) -> first == SQLiteUpdateListener.Type.UPDATE ? next : first);
    } else if (type == SQLiteUpdateListener.Type.INSERT) {
      if (written.missedInserts == null) {
        written.missedInserts = new LongSummaryStatistics();
      }
      written.missedInserts.accept(rowid);
    } else {
      written.missedStoredRow = true;
    }
  }

  /** Records the rows that the {@link WatchedUpsert}s report. */
  private final class Upserts implements ConflictFunction.Listener {
    final Map<String, String> watchedTexts = new HashMap<>(0);

    @Override
    public String watched(String sql) {
      // The text that runs may have been rewritten since its analysis, as for generated keys.
      return watchedTexts.computeIfAbsent(
          sql,
          text -> {
            WatchedUpsert upsert =
                WatchedUpsert.of(
                    text, name -> tables.containsKey(name) ? tables.get(name).table : null);
            return upsert == null ? text : upsert.watchedSql();
          });
    }

    @Override
    public void conflict(Object[] arguments) {
      Written written = tables.get((String) arguments[0]);
      boolean locks = arguments[1].equals(1L);
      List<Object> key = Arrays.asList(arguments).subList(2, arguments.length);
      if (written.conflicts.size() < ROWS_MAX || written.conflicts.containsKey(key)) {
        written.conflicts.merge(key, locks, Boolean::logicalOr);
      } else {
        written.missedStoredRow |= locks;
      }
    }

    @Override
    public void missed() {
      isExact = false;
    }
  }

  /**
   * Returns the rows. Call once, after the writes have succeeded and before they are undone.
   *
   * @param predicted ranges that hold all changes, which stand in for rows that the hook has missed
   * @param foreignKeys whether foreign keys are enforced
   */
  public Rows finish(Supplier<List<KeyRange>> predicted, boolean foreignKeys) throws SQLException {
    writer.unwatchConflicts();
    List<KeyRange> skipped = new ArrayList<>(0);
    for (Written written : tables.values()) {
      addConflicts(written, skipped);
      List<Table.ForeignKey> keys = foreignKeys ? written.table.foreignKeys : List.of();
      for (Map.Entry<Long, SQLiteUpdateListener.Type> row : written.rows.entrySet()) {
        addRow(written, row.getKey(), row.getValue(), keys);
      }
      if (written.hasUnhookedWrite || written.missedStoredRow) {
        addPredicted(written, predicted.get(), keys);
      }
      if (written.missedInserts != null) {
        addMissedReferences(written, keys);
      }
    }
    return new Rows(List.copyOf(changed), List.copyOf(newKeys), parents(), skipped, isExact);
  }

  private void addConflicts(Written written, List<KeyRange> skipped) throws SQLException {
    Table table = written.table;
    for (Map.Entry<List<Object>, Boolean> conflict : written.conflicts.entrySet()) {
      List<Object> key = conflict.getKey();
      if (table.hasRowid && written.rows.containsKey((Long) key.getFirst())) {
        continue;
      }
      Interval[] row = Lookups.point(table, table.pointQuery(), key.toArray(), writer);
      if (row != null && conflict.getValue()) {
        changed.add(KeyRange.of(table, row, Table.ALL, false).withoutKeyColumns());
      } else if (row != null) {
        skipped.add(KeyRange.of(table, row, 0, false));
      }
    }
  }

  /** Adds the parents of the inserts beyond {@link #ROWS_MAX}, which often have few. */
  private void addMissedReferences(Written written, List<Table.ForeignKey> keys)
      throws SQLException {
    Table table = written.table;
    Interval[] rowids = new Interval[table.axes.size()];
    rowids[0] =
        new Interval(written.missedInserts.getMin(), false, written.missedInserts.getMax(), false);
    KeyRange rows = KeyRange.of(table, rowids, Table.ALL, false);
    for (Table.ForeignKey key : keys) {
      List<List<Object>> values =
          Lookups.distinctRows(table, key.columns(), rows, ROWS_MAX + 1, writer);
      if (values.size() <= ROWS_MAX) {
        references.computeIfAbsent(key, absent -> new LinkedHashSet<>()).addAll(values);
      } else {
        manyParents.add(KeyRange.of(key.parent(), new Interval[0], columnsOfParent(key), false));
        isExact = false;
      }
    }
  }

  private static long columnsOfParent(Table.ForeignKey key) {
    return Table.EXISTS | key.parentBits();
  }

  private void addRow(
      Written written, Long rowid, SQLiteUpdateListener.Type type, List<Table.ForeignKey> keys)
      throws SQLException {
    Table table = written.table;
    Interval[] byRowid = new Interval[table.axes.size()];
    byRowid[0] = Interval.point(rowid);
    Interval[] now =
        table.axes.size() == 1
            ? byRowid
            : Lookups.point(table, table.pointQuery(), new Object[] {rowid}, writer);
    // An update of the rowid is reported as an update of the new row.
    boolean isUpdate = type == SQLiteUpdateListener.Type.UPDATE && !written.hasUnhookedWrite;
    long columns = isUpdate ? written.updatedColumns : Table.ALL;
    if (type != SQLiteUpdateListener.Type.INSERT) {
      Interval[] kept = byRowid.clone();
      for (int axis = 1; now != null && axis < kept.length; axis++) {
        kept[axis] = table.isAmong(axis, columns) ? null : now[axis];
      }
      boolean isKept = type == SQLiteUpdateListener.Type.UPDATE && now != null;
      changed.add(KeyRange.of(table, kept, isKept ? written.updatedColumns : Table.ALL, false));
    }
    if (now != null) {
      addKeys(
          table, now, columns, type == SQLiteUpdateListener.Type.INSERT && !written.choosesRowid);
      addComputedKeys(table, rowid, columns);
      addClaims(table, rowid, columns);
      addReferences(KeyRange.of(table, byRowid, columns, false), table, columns, keys);
    }
  }

  private void addComputedKeys(Table table, long rowid, long columns) throws SQLException {
    for (ComputedKey key : table.computedKeys) {
      KeyRange value = key.dependsOn(columns) ? valueOf(key, rowid) : null;
      if (value != null) {
        newKeys.add(value);
      }
    }
  }

  private void addClaims(Table table, long rowid, long columns) throws SQLException {
    for (ExclusionKey key : table.exclusionKeys) {
      Interval[] row =
          key.dependsOn(columns)
              ? Lookups.point(key.results, key.query, new Object[] {rowid}, writer)
              : null;
      Interval[] claim = row == null ? null : key.claimOf(row);
      if (claim != null) {
        newKeys.add(KeyRange.of(key.index, claim, Table.ALL, false));
      }
    }
  }

  /** Returns the key of a row, or null if the index lacks the row or a part of its key is NULL. */
  private KeyRange valueOf(ComputedKey computed, long rowid) throws SQLException {
    Table index = computed.index;
    Interval[] key;
    try {
      key = Lookups.point(index, computed.query, new Object[] {rowid}, writer);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // An index accepts some conditions that a query does not, such as unknown schema names.
      return null;
    }
    return key == null || index.keyNamedBy(key) == null
        ? null
        : KeyRange.of(index, key, Table.ALL, false);
  }

  private void addKeys(Table table, Interval[] row, long columns, boolean hasNewRowid) {
    for (int[] key : table.uniqueKeys) {
      boolean isSet = false;
      Interval[] values = new Interval[row.length];
      for (int axis : key) {
        isSet |= table.isAmong(axis, columns);
        values[axis] = row[axis];
      }
      boolean isNew = table.isRowid(key[0]) ? hasNewRowid : isSet;
      if (isNew && table.keyNamedBy(values) != null) {
        newKeys.add(KeyRange.of(table, values, Table.ALL, false));
      }
    }
  }

  private void addPredicted(Written written, List<KeyRange> predicted, List<Table.ForeignKey> keys)
      throws SQLException {
    Table table = written.table;
    for (KeyRange range : predicted) {
      if (!table.name.equals(range.table()) || range.isCounter()) {
        continue;
      }
      if (!table.hasRowid && range.isOneRow()) {
        addReferences(range, table, range.columns(), keys);
        addKeys(table, range.intervals(table), range.columns(), false);
      }
      if (written.onlyInserts) {
        isExact &= range.isOneRow() || keys.isEmpty();
      } else if (range.namesRow() || !(written.choosesRowid && range.reachesTableEnd())) {
        changed.add(range);
        isExact &= range.namesRow();
      }
    }
  }

  private void addReferences(KeyRange row, Table table, long columns, List<Table.ForeignKey> keys)
      throws SQLException {
    for (Table.ForeignKey key : keys) {
      if (columns == Table.ALL || (key.bits() & columns) != 0) {
        List<List<Object>> values = Lookups.firstRow(table, key.columns(), row, writer);
        // Mappers set all columns. The stored row already keeps its parent from being deleted.
        if (columns == Table.ALL
            || !values.equals(Lookups.firstRow(table, key.columns(), row, committed.get()))) {
          references.computeIfAbsent(key, absent -> new LinkedHashSet<>()).addAll(values);
        }
      }
    }
  }

  private List<KeyRange> parents() throws SQLException {
    if (references.isEmpty()) {
      return manyParents;
    }
    Set<KeyRange> parents = new LinkedHashSet<>(manyParents);
    for (Map.Entry<Table.ForeignKey, Set<List<Object>>> each : references.entrySet()) {
      Table parent = each.getKey().parent();
      String query = parent.pointQuery(each.getKey().parentColumns());
      for (List<Object> values : each.getValue()) {
        Interval[] row =
            values.contains(null) ? null : Lookups.point(parent, query, values.toArray(), writer);
        if (row != null) {
          parents.add(KeyRange.of(parent, row, columnsOfParent(each.getKey()), false));
        }
      }
    }
    return List.copyOf(parents);
  }

  /**
   * Returns the rows to wait for if writes have failed or changed nothing: those that they have
   * looked up by a unique key in the tables that they write. The holder of such a row may free its
   * key.
   */
  public Rows lookedUp(List<KeyRange> reads) throws SQLException {
    Set<KeyRange> stored = new LinkedHashSet<>();
    Set<KeyRange> keys = new HashSet<>();
    for (KeyRange read : reads) {
      Written written = tables.get(read.table());
      if (written != null && read.isOneRow() && written.table.canBeSelected()) {
        keys.add(read.withAllColumns());
        stored.addAll(storedRow(written.table, read, writer));
      }
    }
    return new Rows(List.copyOf(stored), List.copyOf(keys), List.of(), List.of(), true);
  }

  private static List<KeyRange> storedRow(Table table, KeyRange key, ScriptConnection on)
      throws SQLException {
    List<KeyRange> found = new ArrayList<>(1);
    // No columns, so that no shared lock counts.
    Lookups.points(table, key, 1, on).forEach(row -> found.add(KeyRange.of(table, row, 0, false)));
    return found;
  }

  @Override
  public void close() {
    writer.unwatchConflicts();
    ((SQLiteConnection) writer.connection()).removeUpdateListener(hook);
  }
}
