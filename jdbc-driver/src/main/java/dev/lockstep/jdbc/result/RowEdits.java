package dev.lockstep.jdbc.result;

/** The pending column updates of one row of an updatable result set. */
final class RowEdits {
  private final Object[] values;

  /** The values to bind. Unlike {@code values}, they keep their types in the standard mode. */
  private final Object[] parameters;

  private final boolean[] set;

  RowEdits(int columns) {
    this.values = new Object[columns];
    parameters = new Object[values.length];
    this.set = new boolean[columns];
  }

  /** Sets the column at a zero-based index to a SQLite value or null. */
  void set(int index, Object value) {
    values[index] = value;
    parameters[index] = value;
    set[index] = true;
  }

  boolean isSet(int index) {
    return set[index];
  }

  void setParameter(int index, Object parameter) {
    parameters[index] = parameter;
  }

  Object parameter(int index) {
    return parameters[index];
  }

  /** Returns the values by column index, with null for columns that were not set. */
  Object[] values() {
    return values;
  }
}
