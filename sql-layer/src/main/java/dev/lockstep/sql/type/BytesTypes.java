package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;

/** The rules of BYTEA. */
public final class BytesTypes extends TypeFamily {
  public static final SqlType BYTEA = SqlType.of(BytesType.BYTEA);

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof BytesType;
  }

  @Override
  boolean castsTo(SqlType source, ColumnType target) {
    return target.equals(ColumnType.UUID);
  }
}
