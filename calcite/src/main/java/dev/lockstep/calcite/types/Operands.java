package dev.lockstep.calcite.types;

import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.ValueType;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlNode;

/** Recognizes operands that are statement parameters, and records their inferred types. */
final class Operands {
  private Operands() {}

  /** Records the type expected of an operand, if the operand is a parameter. */
  static void meets(ParameterTypes parameters, SqlNode operand, ValueType type) {
    meets(parameters, operand, type, Nullability.UNKNOWN);
  }

  static void meets(
      ParameterTypes parameters, SqlNode operand, ValueType type, Nullability nullability) {
    if (operand instanceof SqlBasicCall call
        && call.getOperator() instanceof TypedOperator.ParameterOperator parameter) {
      parameters.meets(parameter.number(), type, nullability);
    }
  }

  static boolean isParameter(SqlNode operand) {
    return operand instanceof SqlBasicCall call
        && call.getOperator() instanceof TypedOperator.ParameterOperator;
  }
}
