package dev.lockstep.sql.rows;

import static dev.lockstep.sql.rows.Pragmas.column;

import dev.lockstep.sql.rows.Key.Kind;
import dev.lockstep.sql.rows.TableKeys.ForeignKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Reads the keys of one table: the primary one, the other unique ones, then the groups. */
final class KeyList {
  /** A change of a row claims them all. Statements by further ones claim the table. */
  private static final int GROUPS_MAX = 8;

  private final Connection connection;
  private final String table;
  private final List<Key> keys = new ArrayList<>();

  /** Columns that round large integers, so that a row has another value than it was given. */
  private final List<String> reals;

  private boolean exact = true;

  /**
   * @param rowid the column that is the INTEGER PRIMARY KEY, or none
   */
  KeyList(
      Connection connection,
      String table,
      List<String> rowid,
      List<ForeignKey> foreignKeys,
      List<String> reals)
      throws SQLException {
    this.connection = connection;
    this.table = table;
    this.reals = reals;
    if (!rowid.isEmpty()) {
      keys.add(new Key(table, 1, rowid, Kind.ROWID, true));
    }
    for (String index : indexes("\"unique\"")) {
      addUnique(index);
    }
    int keysMax = keys.size() + GROUPS_MAX;
    for (List<String> group : groups(foreignKeys)) {
      // A rowid that is drawn is not known when the other keys are claimed.
      if (keys.size() < keysMax && Collections.disjoint(group, rowid)) {
        addGroup(group);
      }
    }
  }

  List<Key> keys() {
    return keys;
  }

  /** Whether no unique index is on an expression, or rounds integers. */
  boolean isExact() {
    return exact;
  }

  private void addUnique(String index) throws SQLException {
    List<String> columns = columnsOf(index);
    exact &= !columns.contains(null) && Collections.disjoint(columns, reals);
    if (!columns.contains(null)) {
      // Another index may compare by another collation, and miss the row that is in the way.
      String plan = planOf(columns);
      boolean own = plan.contains("index " + index + " (") || plan.contains("primary key (");
      add(columns, Kind.UNIQUE, own && searchesAll(plan, columns));
    }
  }

  /** Those that probably have the fewest rows first. */
  private List<List<String>> groups(List<ForeignKey> foreignKeys) throws SQLException {
    List<List<String>> groups = new ArrayList<>();
    foreignKeys.forEach(key -> groups.add(key.from()));
    groups.sort(Comparator.comparingInt(group -> -group.size()));
    for (String index : indexes("true")) {
      groups.add(columnsOf(index).subList(0, 1));
    }
    return groups;
  }

  private void addGroup(List<String> columns) throws SQLException {
    if (!columns.contains(null)
        && Collections.disjoint(columns, reals)
        && keys.stream().noneMatch(key -> key.columns().equals(columns))) {
      add(columns, Kind.GROUP, searchesAll(planOf(columns), columns));
    }
  }

  private void add(List<String> columns, Kind kind, boolean indexed) {
    keys.add(new Key(table, keys.size() + 1, List.copyOf(columns), kind, indexed));
  }

  private String planOf(List<String> columns) throws SQLException {
    return Pragmas.plan(connection, new Key(table, 0, columns, Kind.GROUP, false).query(columns));
  }

  private static boolean searchesAll(String plan, List<String> columns) {
    return plan.startsWith("search") && columns.stream().allMatch(one -> plan.contains(one + "=?"));
  }

  private List<String> indexes(String condition) throws SQLException {
    return column(
        connection,
        "SELECT name FROM pragma_index_list(?) WHERE NOT partial AND "
            + condition
            + " ORDER BY origin <> 'pk', name",
        table);
  }

  /** Null for an expression. */
  private List<String> columnsOf(String index) throws SQLException {
    return column(connection, "SELECT name FROM pragma_index_info(?)", index);
  }
}
