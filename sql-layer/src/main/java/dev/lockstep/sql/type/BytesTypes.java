package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.BytesType;

/** Names the type BYTEA for overloads. */
public final class BytesTypes {
  public static final SqlType BYTEA = SqlType.of(BytesType.BYTEA);

  private BytesTypes() {}
}
