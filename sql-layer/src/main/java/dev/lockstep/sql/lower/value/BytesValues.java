package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.type.SqlType;
public final class BytesValues extends Representation {
  BytesValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof BytesType;
  }
}
