package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.TableUse;
import dev.lockstep.sql.rows.RowAccess.Touch;
import dev.lockstep.sql.rows.RowAccess.WhenNull;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out what statements touch. The compiled program tells the tables; the text of a {@link
 * SimpleStatement} narrows them to rows. For one thread at a time, and one state of the schema.
 */
public final class RowAccesses {
  /** Longer texts count as touching everything, and are not looked at. */
  public static final int CHARACTERS_MAX = 8_192;

  private final Connection connection;
  private final Map<Integer, String> tableOfRoot = new HashMap<>();
  private final Map<String, TableKeys> tables = new HashMap<>();

  public RowAccesses(Connection connection) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT rootpage, tbl_name FROM sqlite_schema")) {
      while (rows.next()) {
        tableOfRoot.put(rows.getInt(1), SqlNames.lower(rows.getString(2)));
      }
    }
  }

  /**
   * @param trees what the statement's program uses
   */
  public RowAccess of(String sql, TableUse trees, boolean returnsRows) throws SQLException {
    Map<String, Use> whole = tablesOf(trees);
    if (whole.containsKey(null) || SqlNames.lower(sql).contains("sqlite_")) {
      return RowAccess.UNKNOWN;
    }
    // The counter of an AUTOINCREMENT table goes with its table.
    whole.remove("sqlite_sequence");
    SimpleStatement simple = SimpleStatement.of(sql);
    TableKeys table =
        simple != null && whole.containsKey(simple.table) ? keysOf(simple.table) : null;
    List<Touch> touches = new ArrayList<>();
    KeyedInsert keyed = null;
    Map<String, Long> numbers = Map.of();
    if (table != null && staysWithItsRows(simple, table)) {
      if (simple.use == Use.INSERT) {
        addInsert(simple, table, touches);
        keyed = KeyedInsert.of(sql, simple, table, row(simple, table, 0));
        numbers = numbers(simple, table);
      } else {
        touches.addAll(byCondition(table, simple));
      }
      addParents(table, simple.assigned, false, touches);
      whole = mayDelete(simple) ? reachedByDeleting(table, whole) : Map.of();
    }
    whole.forEach((name, use) -> touches.add(Touch.ofTable(name, use)));
    return new RowAccess(touches, keyed, numbers, returnsRows);
  }

  private Map<String, Use> tablesOf(TableUse trees) {
    Map<String, Use> tables = new HashMap<>();
    trees.reads().forEach(root -> tables.put(tableOfRoot.get(root), Use.READ));
    trees.writes().forEach(root -> tables.put(tableOfRoot.get(root), Use.DELETE));
    return tables;
  }

  /** Those of a program's tables that matter beyond the rows which it may delete in one of them. */
  private Map<String, Use> reachedByDeleting(TableKeys table, Map<String, Use> all)
      throws SQLException {
    Map<String, Use> children = new HashMap<>();
    for (Map.Entry<String, Use> each : all.entrySet()) {
      if (each.getValue() != Use.READ && !each.getKey().equals(table.name())) {
        // A cascade can lead anywhere, also back to other rows of this table.
        return all;
      }
      if (keysOf(each.getKey()).refersTo(table.name())) {
        children.put(each.getKey(), each.getValue());
      }
    }
    return children;
  }

  /** How many of its values are the next number of each sequence. */
  private static Map<String, Long> numbers(SimpleStatement insert, TableKeys table) {
    Map<String, Long> numbers = new HashMap<>();
    for (int i = 0; i < insert.rows.size(); i++) {
      for (Operand value : row(insert, table, i).values()) {
        if (value != null && value.isNumbered()) {
          numbers.merge(value.sequence(), 1L, Long::sum);
        }
      }
    }
    return numbers;
  }

  private static boolean mayDelete(SimpleStatement simple) {
    return simple.use == Use.DELETE || simple.resolvesConflicts;
  }

  private static boolean staysWithItsRows(SimpleStatement simple, TableKeys table) {
    return simple.use == Use.READ
        || (table.plain()
            && simple.assigned.keySet().stream().noneMatch(table::isInKey)
            && !(mayDelete(simple) && table.refersTo(table.name()))
            && !(simple.resolvesConflicts && table.keys().size() > 1));
  }

  private void addInsert(SimpleStatement insert, TableKeys table, List<Touch> touches)
      throws SQLException {
    if (table.keys().isEmpty()) {
      touches.add(new Touch(table.name(), 0, List.of(), Use.INSERT, WhenNull.NEXT_ROWID));
    }
    for (int i = 0; i < insert.rows.size(); i++) {
      Map<String, Operand> row = row(insert, table, i);
      for (int key = 1; key <= table.keys().size(); key++) {
        boolean rowid = table.rowid() != null && key == TableKeys.ROWID_KEY;
        List<Operand> values =
            rowid && !row.containsKey(table.rowid()) ? List.of() : values(table, key, row);
        touches.add(
            values == null
                ? Touch.ofTable(table.name(), Use.INSERT)
                : new Touch(table.name(), key, values, Use.INSERT, whenNull(insert, table, rowid)));
      }
      addParents(table, row, true, touches);
    }
  }

  private static WhenNull whenNull(SimpleStatement insert, TableKeys table, boolean rowid) {
    if (rowid) {
      return table.rowidIsConstrained() ? WhenNull.CHECKED_ROWID : WhenNull.NEXT_ROWID;
    }
    return insert.resolvesConflicts ? WhenNull.ANY_ROW : WhenNull.NO_ROW;
  }

  private static Map<String, Operand> row(SimpleStatement insert, TableKeys table, int number) {
    List<String> columns = insert.columns == null ? table.columns() : insert.columns;
    Map<String, Operand> row = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      String column = columns.get(i);
      row.put(column, row.containsKey(column) ? null : insert.rows.get(number).get(i));
    }
    for (Map.Entry<String, Operand> column : table.omitted().entrySet()) {
      if (!row.containsKey(column.getKey())) {
        row.put(column.getKey(), column.getValue());
      }
    }
    return row;
  }

  /**
   * @param all whether columns that are not among the stored ones get a value too, their default
   */
  private void addParents(
      TableKeys table, Map<String, Operand> stored, boolean all, List<Touch> touches)
      throws SQLException {
    for (TableKeys.ForeignKey key : table.foreignKeys()) {
      TableKeys parent = keysOf(key.parent());
      if (parent == null
          || parent.keys().isEmpty()
          || (!all && key.from().stream().noneMatch(stored::containsKey))) {
        continue;
      }
      List<String> to = key.to().contains(null) ? parent.keys().get(0) : key.to();
      Map<String, Operand> values = new HashMap<>();
      for (int i = 0; i < Math.min(to.size(), key.from().size()); i++) {
        values.put(to.get(i), stored.get(key.from().get(i)));
      }
      touches.add(byAnyKey(parent, values, Use.EXISTS));
    }
  }

  /** One row, else a row for each value of a list, else the table. */
  private static List<Touch> byCondition(TableKeys table, SimpleStatement simple) {
    Touch one = byAnyKey(table, simple.compared, simple.use);
    if (one.key() != 0) {
      return List.of(one);
    }
    for (Map.Entry<String, List<Operand>> list : simple.listed.entrySet()) {
      Map<String, Operand> known = new HashMap<>(simple.compared);
      List<Touch> rows = new ArrayList<>();
      for (Operand value : list.getValue()) {
        known.put(list.getKey(), value);
        rows.add(byAnyKey(table, known, simple.use));
      }
      if (rows.get(0).key() != 0) {
        return rows;
      }
    }
    return List.of(one);
  }

  private static Touch byAnyKey(TableKeys table, Map<String, Operand> known, Use use) {
    for (int key = 1; key <= table.keys().size(); key++) {
      List<Operand> values = values(table, key, known);
      if (values != null) {
        return new Touch(table.name(), key, values, use, WhenNull.NO_ROW);
      }
    }
    return Touch.ofTable(table.name(), use);
  }

  /** Null unless all columns of the key are known, and at most one is numbered. */
  private static List<Operand> values(TableKeys table, int key, Map<String, Operand> known) {
    List<Operand> values = table.keys().get(key - 1).stream().map(known::get).toList();
    return values.contains(null) || values.stream().filter(Operand::isNumbered).count() > 1
        ? null
        : values;
  }

  private TableKeys keysOf(String table) throws SQLException {
    if (!tables.containsKey(table)) {
      tables.put(table, TableKeys.read(connection, table));
    }
    return tables.get(table);
  }
}
