package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.value.ColumnType;

/** One of SQLite's values, with the type that it has in the standard mode. */
record Value(VariableType type, Object stored) {
  static final Value NULL = new Value(VariableType.of(ColumnType.ANY), null);

  static Value of(String text) {
    return new Value(VariableType.TEXT, text);
  }

  static Value of(boolean truth) {
    return new Value(VariableType.BOOLEAN, truth ? 1L : 0L);
  }

  boolean isTrue() {
    return stored instanceof Number number && number.doubleValue() != 0;
  }

  /** Returns a constant that needs no parentheses. */
  String sql() {
    return type.constant(stored);
  }
}
