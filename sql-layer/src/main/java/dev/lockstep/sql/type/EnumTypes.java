package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.EnumType;
public final class EnumTypes extends TypeFamily {
  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof EnumType;
  }
}
