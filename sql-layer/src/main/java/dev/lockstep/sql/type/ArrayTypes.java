package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.ArrayType;
public final class ArrayTypes extends TypeFamily {
  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof ArrayType;
  }
}
