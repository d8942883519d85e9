package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.type.SqlType;
public final class EnumValues extends Representation {
  EnumValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof EnumType;
  }
}
