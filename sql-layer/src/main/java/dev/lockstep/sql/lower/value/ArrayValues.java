package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.type.SqlType;
public final class ArrayValues extends Representation {
  ArrayValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof ArrayType;
  }
}
