package dev.lockstep.sql.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.EnumType;
import java.util.List;

/** The rules of enums. No two of them can be compared. */
public final class EnumTypes extends TypeFamily {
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

  @Override
  boolean owns(SqlType type) {
    return isEnum(type);
  }

  @Override
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    if (operands.stream()
        .anyMatch(each -> !each.type().isUntyped() && !each.type().matches(type))) {
      throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
    }
  }
}
