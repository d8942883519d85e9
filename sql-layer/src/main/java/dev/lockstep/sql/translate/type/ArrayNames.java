package dev.lockstep.sql.translate.type;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;

/** Resolves the names of array types. */
final class ArrayNames {
  private ArrayNames() {}

  /** Returns null if such an array is not supported. */
  static CustomType of(ColumnType element, int dimensions) throws StatementException {
    return null;
  }
}
