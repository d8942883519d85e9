package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The statements that read and write one row of a table by its rowid, which is their first
 * parameter. An <i>image</i> of a row holds the values of its other columns, except generated ones.
 * Immutable.
 */
public final class RowLayout {
  private final Table table;
  private final String name;
  private final String rowid;
  private final List<String> columns;
  private final String query;
  private final String insert;
  private final String delete;

  RowLayout(Table table) {
    this.table = table;
    this.name = Table.quoted(table.name);
    this.rowid = Table.quoted(table.rowidName);
    this.columns = table.givenColumns.stream().map(Table::quoted).toList();
    String all =
        rowid + columns.stream().map(column -> ", " + column).collect(Collectors.joining());
    this.query = "SELECT %s FROM %s WHERE %s = ?".formatted(all, name, rowid);
    this.insert =
        "INSERT INTO %s (%s) VALUES (?%s)".formatted(name, all, ", ?".repeat(columns.size()));
    this.delete = "DELETE FROM %s WHERE %s = ?".formatted(name, rowid);
  }

  /** Returns the table's name in lower case. */
  public String table() {
    return table.name;
  }

  /** Whether a column is the rowid. */
  public boolean hasDeclaredRowid() {
    return table.rowidIsDeclared;
  }

  /** Returns the query for a row's rowid, followed by its image. */
  public String query() {
    return query;
  }

  /** Returns the INSERT that takes what {@link #query} returns. */
  public String insert() {
    return insert;
  }

  public String delete() {
    return delete;
  }

  /**
   * Returns the UPDATE that takes the new values of some columns. It passes over a row that a
   * cascade has already given them. Without columns, it only touches the row.
   *
   * @param changed positions in the result of {@link #query}, none of them 0
   */
  public String update(BitSet changed) {
    if (changed.isEmpty()) {
      String any = columns.isEmpty() ? rowid : columns.getLast();
      return "UPDATE %s SET %s = %2$s WHERE %s = ?1".formatted(name, any, rowid);
    }
    StringBuilder sql = new StringBuilder("UPDATE ").append(name);
    StringJoiner differs = new StringJoiner(" OR ");
    int parameter = 1;
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      sql.append(parameter == 1 ? " SET " : ", ").append(columns.get(i - 1));
      sql.append(" = ?").append(++parameter);
      differs.add(columns.get(i - 1) + " IS NOT ?" + parameter + " COLLATE BINARY");
    }
    sql.append(" WHERE ").append(rowid).append(" = ?1 AND (").append(differs).append(')');
    return sql.toString();
  }

  /** Whether the table still has these columns in this order, perhaps followed by new ones. */
  public boolean suits(ScriptConnection connection) throws SQLException {
    PreparedStatement names =
        connection.prepare("SELECT name FROM temp.pragma_table_xinfo(?, 'main')");
    names.setString(1, table.name);
    try (ResultSet column = names.executeQuery()) {
      for (String known : table.columns) {
        if (!column.next() || !SqlNames.lower(column.getString(1)).equals(known)) {
          return false;
        }
      }
      return true;
    }
  }

  /** Whether a row can refer to another row of this table. */
  public boolean refersToItself() {
    return table.foreignKeys.stream().anyMatch(key -> key.parent().equals(table));
  }

  /** Returns the keys of this table's rows that a result of {@link #query} refers to. */
  public List<Object> referencesOf(Object[] row) {
    return selfReferences(row, Table.ForeignKey::columns);
  }

  /** Returns the keys by which {@link #referencesOf} names this row. */
  public List<Object> keysOf(Object[] row) {
    return selfReferences(row, Table.ForeignKey::parentColumns);
  }

  private List<Object> selfReferences(Object[] row, Function<Table.ForeignKey, List<String>> side) {
    List<Object> all = new ArrayList<>(1);
    for (Table.ForeignKey key : table.foreignKeys) {
      if (key.parent().equals(table)) {
        List<Object> values = new ArrayList<>(List.of(key.columns()));
        for (String column : side.apply(key)) {
          // The rowid is not among the columns, and so gets the position 0.
          int position = columns.indexOf(column) + 1;
          Object value = position < row.length ? row[position] : null;
          values.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
        }
        all.add(values);
      }
    }
    return all;
  }
}
