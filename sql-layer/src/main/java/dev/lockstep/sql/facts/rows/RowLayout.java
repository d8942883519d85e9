package dev.lockstep.sql.facts.rows;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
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
    int parameter = 1;
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      sql.append(parameter == 1 ? " SET " : ", ").append(columns.get(i - 1));
      sql.append(" = ?").append(++parameter);
    }
    sql.append(" WHERE ").append(rowid).append(" = ?1 AND ");
    sql.append(columns.get(changed.nextSetBit(0) - 1)).append(" IS NOT ?2 COLLATE BINARY");
    return sql.toString();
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
