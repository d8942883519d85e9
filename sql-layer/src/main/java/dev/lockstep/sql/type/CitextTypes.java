package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.CitextType;
public final class CitextTypes extends TypeFamily {
  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof CitextType;
  }
}
