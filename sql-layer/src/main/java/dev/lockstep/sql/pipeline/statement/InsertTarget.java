package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of an INSERT without RETURNING, with the metadata needed to return generated keys.
 *
 * @param table the declared name of the table or view
 * @param columns all declared columns, including generated columns
 * @param keyColumns the columns that identify a new row: the INTEGER PRIMARY KEY if there is one;
 *     else the primary key if a sequence fills it or the table is WITHOUT ROWID; else the rowid.
 *     Empty for views and virtual tables, where RETURNING cannot report the key
 */
public record InsertTarget(String table, List<ColumnInfo> columns, List<ColumnInfo> keyColumns) {
  private static final List<String> ROWID_NAMES = List.of("rowid", "_rowid_", "oid");

  public InsertTarget {
    columns = List.copyOf(columns);
    keyColumns = List.copyOf(keyColumns);
  }

  /** Returns the named columns, or the key columns if {@code names} is empty. */
  List<ColumnInfo> select(List<String> names) throws StatementException {
    if (names.isEmpty()) {
      return keyColumns;
    }
    List<ColumnInfo> selected = new ArrayList<>();
    for (String name : names) {
      selected.add(column(name));
    }
    return selected;
  }

  private ColumnInfo column(String name) throws StatementException {
    for (ColumnInfo column : columns) {
      if (SqlNames.same(column.label(), name)) {
        return column;
      }
    }
    for (ColumnInfo column : keyColumns) {
      boolean rowid = column.declaredType().equals("INTEGER");
      if (rowid && ROWID_NAMES.stream().anyMatch(rowidName -> SqlNames.same(rowidName, name))) {
        return column;
      }
    }
    throw Refusal.of(Refusal.NO_SUCH_COLUMN, "table " + table + " has no column named " + name);
  }

  /**
   * Looks up the table into which an INSERT statement inserts. Returns null if that table does not
   * exist.
   */
  public static InsertTarget read(Connection connection, StatementShape shape) throws SQLException {
    int name = shape.verb() + 1;
    if (shape.word(name).equals("OR")) {
      name += 2;
    }
    name++;
    if (shape.isSymbol(name + 1, '.')) {
      name += 2;
    }
    return read(connection, shape.text(name));
  }

  /** Reads the columns and key of the named table; returns null if there is no such table. */
  public static InsertTarget ofTable(Connection connection, String name) throws SQLException {
    return read(connection, name);
  }

  private static InsertTarget read(Connection connection, String name) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, wr FROM pragma_table_list(?) WHERE schema = 'main'")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        return row.next()
            ? read(connection, row.getString(1), row.getString(2), row.getInt(3) != 0)
            : null;
      }
    }
  }

  private static InsertTarget read(
      Connection connection, String table, String type, boolean withoutRowid) throws SQLException {
    List<ColumnInfo> columns = new ArrayList<>();
    List<ColumnInfo> primaryKey = new ArrayList<>();
    boolean numbered = false;
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, pk, ifnull(dflt_value, '') FROM pragma_table_xinfo(?) ORDER BY"
                + " cid")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          ColumnInfo column = new ColumnInfo(row.getString(1), table, row.getString(2));
          columns.add(column);
          if (row.getInt(3) > 0) {
            primaryKey.add(column);
            numbered |= NextValueFunction.isCalledBy(row.getString(4));
          }
        }
      }
    }
    List<ColumnInfo> key = List.of();
    if (type.equals("table") || type.equals("shadow")) {
      key =
          withoutRowid || numbered ? primaryKey : rowidKey(connection, table, columns, primaryKey);
    }
    return new InsertTarget(table, columns, key);
  }

  private static List<ColumnInfo> rowidKey(
      Connection connection, String table, List<ColumnInfo> columns, List<ColumnInfo> primaryKey)
      throws SQLException {
    if (primaryKey.size() == 1
        && SqlNames.same(primaryKey.get(0).declaredType(), "INTEGER")
        && !hasPrimaryKeyIndex(connection, table)) {
      return primaryKey;
    }
    for (String name : ROWID_NAMES) {
      if (columns.stream().noneMatch(column -> SqlNames.same(column.label(), name))) {
        return List.of(new ColumnInfo(name, table, "INTEGER"));
      }
    }
    return primaryKey;
  }

  /**
   * Whether SQLite keeps an index for the table's primary key, which shows that the key is not an
   * alias for the rowid. The column's type alone does not tell: because of an old SQLite bug,
   * INTEGER PRIMARY KEY DESC is not such an alias.
   */
  private static boolean hasPrimaryKeyIndex(Connection connection, String table)
      throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk'")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        return row.next();
      }
    }
  }
}
