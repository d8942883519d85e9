package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.type.EnumTypes;
import dev.lockstep.sql.type.SqlType;

/** The values of enums. SQLite holds their labels, and sorts them by their ranks. */
public final class EnumValues extends Representation {
  EnumValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return EnumTypes.isEnum(type);
  }

  @Override
  public String sortKey(Operand operand) throws StatementException {
    EnumType declared = EnumTypes.declared(operand.type(), context.site().catalog());
    return EnumSql.sortKey(operand.sql(), declared);
  }
}
