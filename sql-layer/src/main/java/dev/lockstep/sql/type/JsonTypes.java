package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.JsonType;
public final class JsonTypes extends TypeFamily {
  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof JsonType;
  }
}
