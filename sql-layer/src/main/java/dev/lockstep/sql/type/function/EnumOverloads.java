package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.EnumTypes;
import dev.lockstep.sql.type.Site.Destination;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.stream.Collectors;

/** The functions that depend on the order in which the labels of an enum were declared. */
final class EnumOverloads {
  private static final ParameterType ENUM =
      ParameterType.family("enum", SqlType.DYNAMIC, EnumTypes::isEnum).unchecked();

  static final List<Overload> ALL =
      Extremes.of(
          ENUM,
          call -> call.has(value -> EnumTypes.isEnum(value.type())),
          EnumOverloads::comparedType,
          EnumOverloads::extreme);

  static final List<SqlFunction> UNLISTED =
      List.of(
          SqlFunction.internal("enum_range(value)")
              .unreserved()
              .with(Overload.takes(ENUM).definedBy(EnumOverloads::range)),
          SqlFunction.internal("enum_first enum_last(value)")
              .unreserved()
              .with(Overload.takes(ENUM).definedBy(EnumOverloads::end)));

  private EnumOverloads() {}

  private static String range(Application call) throws StatementException {
    EnumType type = namedType(call);
    return "CAST(ARRAY[%s] AS %s[])"
        .formatted(
            type.labels().stream().map(Words::string).collect(Collectors.joining(", ")),
            SqlNames.quoted(type.name()));
  }

  private static String end(Application call) throws StatementException {
    EnumType type = namedType(call);
    List<String> labels = type.labels();
    if (labels.isEmpty()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, "enum " + type.name() + " contains no values");
    }
    String label = labels.get(call.name().equals("enum_first") ? 0 : labels.size() - 1);
    return "CAST(" + Words.string(label) + " AS " + SqlNames.quoted(type.name()) + ")";
  }

  /** The labels become constants, which a definition would keep after ALTER TYPE. */
  private static EnumType namedType(Application call) throws StatementException {
    if (!call.argument(0).is(Form.CAST)
        || !EnumTypes.isEnum(call.type(0))
        || call.site().destination() != Destination.STATEMENT) {
      throw Refusal.unsupported(
              "%1$s() is supported only as %1$s(NULL::type), and not in definitions"
                  .formatted(call.name()))
          .at(call.syntax().span());
    }
    return EnumTypes.declared(call.type(0), call.site().catalog());
  }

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
