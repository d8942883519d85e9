package dev.lockstep.sql.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.EnumType;

/** Recognises enums, and finds their labels. */
public final class EnumTypes {
  private EnumTypes() {}

  public static boolean isEnum(SqlType type) {
    return type.custom() instanceof EnumType;
  }

  /** Returns an enum with its labels, which the type of an expression lacks. */
  public static EnumType declared(SqlType type, Catalog catalog) throws StatementException {
    EnumType declared = catalog.types().enumType(type.customType().name());
    if (declared == null) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such type: " + type.customType().name());
    }
    return declared;
  }
}
