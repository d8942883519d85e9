package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.BytesType;
public final class BytesTypes extends TypeFamily {
  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof BytesType;
  }
}
