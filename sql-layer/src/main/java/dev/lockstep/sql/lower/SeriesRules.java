package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Gives the arguments of {@code generate_series} their common type: integer, decimal or timestamp.
 */
record SeriesRules(RewriteContext context, CastRules casts) {
  private static final InvalidValueException NO_STEP =
      new InvalidValueException(
          SqlState.INVALID_PARAMETER_VALUE.code(), "the step of a series cannot be zero");

  Operand apply(Expression node, String name, List<Operand> operands) throws StatementException {
    int index = List.of("SERIES START", "SERIES STOP", "SERIES STEP").indexOf(name);
    return index < 0
        ? rises(node, operands.get(0), operands.get(1))
        : argument(node, index, operands);
  }

  private Operand argument(Expression node, int index, List<Operand> arguments)
      throws StatementException {
    boolean isTemporal =
        arguments.stream()
            .anyMatch(
                each ->
                    DateTimeRules.isTemporal(each)
                        || (each.literal() instanceof String text
                            && Operand.parseNumber(text) == null));
    if (arguments.size() != 3 && (arguments.size() != 2 || isTemporal)) {
      throw Refusal.of(
          SqlState.UNDEFINED_FUNCTION,
          "generate_series() takes a start, a stop and a step, which only numbers may omit");
    } else if (index == arguments.size()) {
      return new Operand(node, "1", OperandType.INTEGER);
    }

    Operand argument = arguments.get(index);
    if (isTemporal && index == 2) {
      if (argument.type().isNumber()) {
        throw TypeErrors.noFunction("generate_series", argument);
      }
      return new DateTimeRules(context, casts).interval(node, argument);
    }
    ColumnType type = ColumnType.of(isTemporal ? timestampType(arguments) : numberType(arguments));
    OperandType result = OperandType.of(type);
    if (result.isInteger() && argument.is(Form.PARAMETER)) {
      context.checkParameters(argument, ParameterCheck.Rule.NO_DECIMAL);
    }
    boolean fits = argument.is(Kind.INTEGER) && result.isInteger();
    String sql =
        fits ? argument.sql() : casts.convert(argument, type, ParameterCoercion.Use.CAST, null);
    return new Operand(node, TypeMarker.around(sql, result), result);
  }

  /** Returns whether the second value of a series is greater than the first. */
  private static Operand rises(Expression node, Operand first, Operand second) {
    String sql =
        RuntimeCheck.around(
            first.sql() + " < " + second.sql(), first.sql() + " = " + second.sql(), NO_STEP);
    return new Operand(node, TypeMarker.around(sql, OperandType.BOOLEAN), OperandType.BOOLEAN);
  }

  /** As in PostgreSQL, a series between two dates has a time zone. */
  private static String timestampType(List<Operand> arguments) {
    return arguments.stream().anyMatch(each -> each.is(Kind.TIMESTAMP))
            && arguments.stream().noneMatch(each -> each.type().hasZone())
        ? "TIMESTAMP"
        : "TIMESTAMPTZ";
  }

  private static String numberType(List<Operand> arguments) {
    if (arguments.stream().anyMatch(each -> each.is(Kind.DECIMAL) || each.is(Kind.REAL))) {
      return "NUMERIC";
    }
    return arguments.stream()
            .allMatch(
                each -> each.is(Kind.INTEGER) && each.type().toColumnType().size() < Long.SIZE)
        ? "INT4"
        : "BIGINT";
  }
}
