package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.RowAccess.Touch;
import dev.lockstep.sql.rows.RowAccess.WhenNull;
import dev.lockstep.sql.rows.TableKeys.ForeignKey;
import dev.lockstep.sql.rows.Visit.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the rows of a {@link SimpleChange}, and the parents that they refer to. */
final class ChangeAccess {
  private final SimpleChange change;
  private final TableKeys table;
  private final Tables tables;
  private final List<Touch> touches = new ArrayList<>();

  /** Null where the value is computed. */
  private final Map<String, Operand> assigned = new HashMap<>();

  private ChangeAccess(SimpleChange change, TableKeys table, Tables tables) {
    this.change = change;
    this.table = table;
    this.tables = tables;
    change.assigned.forEach(
        (column, value) ->
            assigned.put(column, change.use == Use.INSERT ? upserted(column) : value));
  }

  /**
   * Null if it may do more than its text and the foreign keys tell.
   *
   * @param used the tables of its program
   */
  static RowAccess of(SimpleChange change, Set<String> used, Tables tables, boolean returnsRows)
      throws SQLException {
    TableKeys table = used.contains(change.table) ? tables.keysOf(change.table) : null;
    if (table == null) {
      return null;
    }
    ChangeAccess access = new ChangeAccess(change, table, tables);
    boolean deletes = change.use == Use.DELETE || change.replaces();
    if (deletes && !access.assigned.isEmpty()) {
      return null;
    }
    Visit visit = new Visit(table, deletes ? Use.DELETE : Use.UPDATE, access.assigned);
    return new Cascades(tables, used).follow(visit) ? access.narrow(visit, returnsRows) : null;
  }

  /** The value that an upsert assigns to a column; null unless it is the same for all its rows. */
  private Operand upserted(String column) {
    if (change.setClauses > 1 || change.rows.size() > 1) {
      return null;
    }
    Operand value =
        change.copied.contains(column) ? row(0).get(column) : change.assigned.get(column);
    return value == null || value.isNumbered() || column.equals(table.rowid()) ? null : value;
  }

  private RowAccess narrow(Visit visit, boolean returnsRows) throws SQLException {
    boolean inserts = change.use == Use.INSERT;
    if (inserts) {
      addNewRows();
    } else {
      addByCondition();
    }
    List<Path> roots = inserts && !change.resolvesConflicts ? List.of() : rootsOf(visit);
    addParents(assigned, false);
    for (int i = 0; i < change.rows.size(); i++) {
      addParents(row(i), true);
    }
    KeyedInsert keyed = inserts ? KeyedInsert.of(change, table, row(0)) : null;
    return new RowAccess(touches, roots, keyed, numbers(), returnsRows);
  }

  /** The ways to the rows that are claimed so far. If one is not known, claims tables instead. */
  private List<Path> rootsOf(Visit visit) {
    List<Path> roots = new ArrayList<>();
    if (!visit.reachesFurther()) {
      return roots;
    }
    boolean known = table.uniqueKeys().noneMatch(visit::computes);
    for (Touch touch : touches) {
      // No row is in the way of a rowid that is left out.
      if (touch.use() != Use.MEMBER
          && !(touch.whenNull().isNewRowid() && touch.values().isEmpty())) {
        known &=
            touch.key() != null
                && touch.key().indexed()
                && touch.numbered() < 0
                && touch.whenNull() != WhenNull.ANY_ROW;
        roots.add(new Path(touch.key(), touch.values(), visit));
      }
    }
    if (!known) {
      visit.forEachTable(touches::add);
    }
    return known ? roots : List.of();
  }

  /** By the first key whose values it tells, else the table. */
  private void addByCondition() {
    for (Key key : table.keys()) {
      // Which rows of a group come first depends on the order in which others have added them.
      if (touches.isEmpty() && (key.isUnique() || (key.indexed() && !change.hasLimit()))) {
        change
            .where
            .valuesOf(key, column -> true)
            .forEach(values -> touches.add(Touch.of(key, values, change.use)));
      }
    }
    if (touches.isEmpty()) {
      touches.add(Touch.ofTable(table.name(), change.use));
    }
  }

  private void addNewRows() {
    if (table.uniqueKeys().findAny().isEmpty()) {
      touches.add(new Touch(table.name(), null, List.of(), Use.INSERT, WhenNull.NEXT_ROWID));
    }
    for (int i = 0; i < change.rows.size(); i++) {
      Map<String, Operand> row = row(i);
      table.keys().forEach(key -> touches.add(newRow(key, row)));
    }
  }

  private Touch newRow(Key key, Map<String, Operand> row) {
    List<Operand> values = key.isRowid() && !key.isAmong(row) ? List.of() : key.operandsIn(row);
    if (key.isUnique()) {
      return values == null
          ? Touch.ofTable(table.name(), Use.INSERT)
          : new Touch(table.name(), key, values, Use.INSERT, whenNull(key));
    }
    // An upsert may go on to move the new row, where no lookup has seen it.
    boolean unknown =
        values == null || (key.isAmong(assigned) && !values.equals(key.operandsIn(assigned)));
    return new Touch(table.name(), key, unknown ? List.of() : values, Use.MEMBER, whenNull(key));
  }

  private WhenNull whenNull(Key key) {
    if (key.isRowid()) {
      return table.rowidIsConstrained() ? WhenNull.CHECKED_ROWID : WhenNull.NEXT_ROWID;
    }
    return whenNull(key.columns());
  }

  /** SQLite may store another value in place of a NULL. */
  private WhenNull whenNull(List<String> columns) {
    boolean replaced =
        columns.stream()
            .anyMatch(
                column ->
                    column.equals(table.rowid())
                        || (change.replaces() && table.hasDefault(column)));
    return replaced ? WhenNull.ANY_ROW : WhenNull.NO_ROW;
  }

  private Map<String, Operand> row(int number) {
    List<String> columns = change.columns == null ? table.columns() : change.columns;
    Map<String, Operand> row = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      String column = columns.get(i);
      row.put(column, row.containsKey(column) ? null : change.rows.get(number).get(i));
    }
    for (Map.Entry<String, Operand> column : table.omitted().entrySet()) {
      if (!row.containsKey(column.getKey())) {
        row.put(column.getKey(), column.getValue());
      }
    }
    return row;
  }

  /** How many of its values are the next number of each sequence. */
  private Map<String, Long> numbers() {
    Map<String, Long> numbers = new HashMap<>();
    for (int i = 0; i < change.rows.size(); i++) {
      for (Operand value : row(i).values()) {
        if (value != null && value.isNumbered()) {
          numbers.merge(value.sequence(), 1L, Long::sum);
        }
      }
    }
    return numbers;
  }

  /**
   * @param all whether columns that are not among the stored ones get a value too, their default
   */
  private void addParents(Map<String, Operand> stored, boolean all) throws SQLException {
    for (ForeignKey key : table.foreignKeys()) {
      TableKeys parent = tables.keysOf(key.parent());
      List<String> to = parent == null ? List.of() : parent.referredToBy(key);
      if (to.isEmpty() || (!all && key.from().stream().noneMatch(stored::containsKey))) {
        continue;
      }
      Map<String, Operand> values = new HashMap<>();
      for (int i = 0; i < Math.min(to.size(), key.from().size()); i++) {
        String column = key.from().get(i);
        values.put(to.get(i), table.reals().contains(column) ? null : stored.get(column));
      }
      touches.add(
          parent
              .uniqueKeys()
              .filter(own -> own.operandsIn(values) != null)
              .map(
                  own ->
                      new Touch(
                          own.table(),
                          own,
                          own.operandsIn(values),
                          Use.EXISTS,
                          whenNull(key.from())))
              .findFirst()
              .orElse(Touch.ofTable(parent.name(), Use.EXISTS)));
    }
  }
}
