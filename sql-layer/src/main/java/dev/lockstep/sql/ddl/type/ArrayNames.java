package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;

/** Resolves the names of array types. */
final class ArrayNames {
  private ArrayNames() {}

  /** Returns null for several dimensions. Such a column holds any value, unchecked. */
  static CustomType of(ColumnType element, int dimensions) throws StatementException {
    return dimensions == 1 ? ArrayType.of(element) : null;
  }
}
