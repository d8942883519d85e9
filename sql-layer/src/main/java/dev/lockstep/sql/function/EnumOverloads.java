package dev.lockstep.sql.function;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.EnumTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;

/** The functions that order the labels of an enum as they were declared. */
final class EnumOverloads {
  private static final ParameterType ENUM =
      ParameterType.family("enum", SqlType.DYNAMIC, EnumTypes::isEnum).unchecked();

  static final List<Overload> ALL =
      Extremes.of(
          ENUM,
          call -> call.has(value -> EnumTypes.isEnum(value.type())),
          EnumOverloads::comparedType,
          EnumOverloads::extreme);

  private EnumOverloads() {}

  private static SqlType comparedType(Application call) throws StatementException {
    CommonTypes.checkComparison("<", call.arguments());
    return call.arguments().stream()
        .map(Typed::type)
        .filter(EnumTypes::isEnum)
        .findFirst()
        .orElseThrow();
  }

  private static Operand extreme(Call call) throws StatementException {
    SqlType type = call.type();
    List<Operand> ranks = call.context().representation(type).compare("<", call.arguments(), type);
    return call.marked(
        EnumSql.labelOf(
            Extremes.among(call, ranks), EnumTypes.declared(type, call.site().catalog())));
  }
}
