package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.Values;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A view of one column of a result set's current row. Each result set reuses a single cell, so that
 * reading a number allocates nothing.
 */
public final class Cell {
  private final List<Column> columns;
  private final IntFunction<String> namesInTable;
  private RowReader row;
  private int index;
  private DeclaredType type;
  private int storageClass;

  /**
   * Creates a cell.
   *
   * @param namesInTable finds the real name of an aliased column, by its index
   */
  public Cell(List<Column> columns, IntFunction<String> namesInTable) {
    this.columns = columns;
    this.namesInTable = namesInTable;
  }

  public Cell at(RowReader newRow, int newIndex, DeclaredType newType) {
    row = newRow;
    index = newIndex;
    type = newType;
    storageClass = newRow.storageClass(newIndex);
    return this;
  }

  /** Returns the value's SQLite storage class, a constant of {@link Values}. */
  public int storageClass() {
    return storageClass;
  }

  public boolean isNull() {
    return storageClass == Values.NULL;
  }

  /** Returns the column's declared type. */
  public DeclaredType type() {
    return type;
  }

  /** Returns the value as SQLite stores it, without conversion. */
  public Object value() {
    return row.value(index);
  }

  /** Returns the value, whose storage class must be {@link Values#INTEGER}. */
  public long integer() {
    return row.integer(index);
  }

  /** Returns the value, whose storage class must be {@link Values#REAL}. */
  public double real() {
    return row.real(index);
  }

  /** Returns the value, whose storage class must be {@link Values#TEXT}. */
  public String text() {
    return (String) row.value(index);
  }

  /** Returns the value, whose storage class must be {@link Values#BLOB}. */
  byte[] blob() {
    return (byte[]) row.value(index);
  }

  /** Returns the column label, for error messages. */
  public String name() {
    return columns.get(index).label();
  }

  /** Returns the name of the column's table, or an empty string if there is none. */
  String table() {
    return columns.get(index).table();
  }

  /**
   * Returns the column's name as declared in its table. For {@code SELECT a AS b}, returns {@code
   * a}.
   */
  String nameInTable() {
    return namesInTable.apply(index);
  }

  /** Returns the value for error messages, truncated if it is long. */
  String shown() {
    if (storageClass == Values.BLOB) {
      return "a blob";
    }
    String text = String.valueOf(row.value(index));
    return "'" + (text.length() <= 40 ? text : text.substring(0, 40) + "…") + "'";
  }
}
