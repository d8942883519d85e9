package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.type.SqlType;
public final class CitextValues extends Representation {
  CitextValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof CitextType;
  }
}
