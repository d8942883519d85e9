package dev.lockstep.jdbc;

/** The pending column updates of one row of an updatable result set. */
final class RowEdits {
  private final Object[] values;
  private final boolean[] set;

  RowEdits(int columns) {
    this.values = new Object[columns];
    this.set = new boolean[columns];
  }

  /** Sets the column at a zero-based index to a SQLite value or null. */
  void set(int index, Object value) {
    values[index] = value;
    set[index] = true;
  }

  boolean isSet(int index) {
    return set[index];
  }

  /** Returns the values by column index, with null for columns that were not set. */
  Object[] values() {
    return values;
  }
}
