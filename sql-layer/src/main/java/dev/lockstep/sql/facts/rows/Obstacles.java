package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.connection.ScriptConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the rows that may have made writes violate a constraint, among those that other
 * transactions are deleting or updating. The writes may succeed once these have ended.
 *
 * <p>The values of a rejected row are gone with its statement. So every row counts that the check
 * may have read: under an index of an expression, that is any row of the table.
 */
public final class Obstacles {
  /** The kind of constraint that was violated. */
  public enum Constraint {
    UNIQUE,
    EXCLUSION,
    FOREIGN_KEY
  }

  private final Map<String, Table> read = new LinkedHashMap<>();
  private final List<RowWrite> writes = new ArrayList<>();
  private final List<KeyRange> reads;
  private final ScriptConnection connection;

  /**
   * Prepares a search.
   *
   * @param reads the ranges that the statements have read
   * @param connection shows the rows as the statements have found them
   */
  public Obstacles(
      List<StatementRanges> statements, List<KeyRange> reads, ScriptConnection connection) {
    this.reads = reads;
    this.connection = connection;
    for (StatementRanges statement : statements) {
      statement.scans.forEach(scan -> read.putIfAbsent(scan.table.name, scan.table));
      writes.addAll(statement.writes);
    }
  }

  /**
   * Returns the rows to wait for, without columns.
   *
   * @param changedByOthers gives the uncommitted changes of a table's stored rows
   */
  public List<KeyRange> find(Constraint violated, Function<String, List<KeyRange>> changedByOthers)
      throws SQLException {
    List<KeyRange> found = new ArrayList<>(0);
    for (Table table : read.values()) {
      long columns = table.canBeSelected() ? columnsOf(violated, table) : 0;
      for (KeyRange change :
          columns == 0 ? List.<KeyRange>of() : changedByOthers.apply(table.name)) {
        if ((change.columns() & columns) == 0) {
          continue;
        }
        if (!change.namesRow() || !table.axesText().equals(change.axes())) {
          if (isRead(change)) {
            found.add(change);
          }
          continue;
        }
        // The lock lacks the old values of the columns that have changed.
        for (Interval[] row : Lookups.points(table, change.rowAlone(), 1, connection)) {
          if (isRead(KeyRange.of(table, row, Table.ALL, false))
              && (violated != Constraint.FOREIGN_KEY || hasReadParent(table, change))) {
            found.add(KeyRange.of(table, row, 0, false));
          }
        }
      }
    }
    return found;
  }

  /** Returns the columns whose change may take a row of this table out of the writes' way. */
  private long columnsOf(Constraint violated, Table table) {
    long columns = 0;
    if (violated == Constraint.FOREIGN_KEY) {
      for (Table.ForeignKey key : keysToRemovedRows(table)) {
        columns |= Table.EXISTS | key.bits();
      }
    } else if (isWritten(table, RowWrite.Kind.INSERT) || isWritten(table, RowWrite.Kind.UPDATE)) {
      if (violated == Constraint.UNIQUE) {
        columns = table.keyColumns();
        for (ComputedKey key : table.computedKeys) {
          columns |= key.columns;
        }
      } else {
        for (ExclusionKey key : table.exclusionKeys) {
          columns |= key.columns;
        }
      }
    }
    return columns;
  }

  private boolean isWritten(Table table, RowWrite.Kind kind) {
    return writes.stream()
        .anyMatch(write -> write.kind() == kind && write.table().name.equals(table.name));
  }

  /** Returns the foreign keys whose parents the writes may delete, or give another key. */
  private List<Table.ForeignKey> keysToRemovedRows(Table child) {
    return child.foreignKeys.stream()
        .filter(key -> writes.stream().anyMatch(write -> removes(write, key)))
        .toList();
  }

  private static boolean removes(RowWrite write, Table.ForeignKey key) {
    return write.kind() != RowWrite.Kind.INSERT
        && write.table().name.equals(key.parent().name)
        && (write.rows().columns & (Table.EXISTS | key.parentBits())) != 0;
  }

  private boolean hasReadParent(Table child, KeyRange row) throws SQLException {
    for (Table.ForeignKey key : keysToRemovedRows(child)) {
      Table parent = key.parent();
      String query = parent.pointQuery(key.parentColumns());
      for (List<Object> values :
          Lookups.firstRow(child, key.columns(), row.rowAlone(), connection)) {
        Interval[] point = Lookups.point(parent, query, values.toArray(), connection);
        if (point != null && isRead(KeyRange.of(parent, point, Table.ALL, false))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isRead(KeyRange rows) {
    return reads.stream().anyMatch(rows.withAllColumns()::overlaps);
  }
}
