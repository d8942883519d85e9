package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules of INTERVAL. The kinds DURATION and PERIOD of stored expressions convert to it. */
public final class IntervalTypes extends TypeFamily {
  public static final SqlType INTERVAL = SqlType.of(IntervalType.INTERVAL);

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof IntervalType;
  }

  @Override
  public void checkConversion(Typed value, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    if (!value.type().isInterval()) {
      super.checkConversion(value, target, use, column);
    }
  }

  @Override
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    for (Typed operand : operands) {
      if (!operand.type().isInterval() && !CommonTypes.isOpen(operand)) {
        throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
      }
    }
  }
}
