package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.IntervalTypes;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the arguments of {@code generate_series} their common type: integer, decimal or timestamp.
 */
final class Series {
  static final int START = 0;
  static final int STOP = 1;
  static final int STEP = 2;

  private static final InvalidValueException NO_STEP =
      new InvalidValueException(
          SqlState.INVALID_PARAMETER_VALUE.code(), "the step of a series cannot be zero");

  private Series() {}

  /** Returns an overload that takes all arguments of a series, and gives one of them. */
  static Overload argument(int index) {
    return Overload.takes(ParameterType.ANY)
        .optional(1)
        .variadic()
        .returns(call -> type(call, index))
        .loweredBy(call -> lower(call, index));
  }

  /** Lowers the test whether the second value of a series is greater than the first. */
  static Operand rises(Call call) throws StatementException {
    return call.marked(
        RuntimeCheck.around(
            call.sql(0) + " < " + call.sql(1), call.sql(0) + " = " + call.sql(1), NO_STEP));
  }

  private static SqlType type(Application call, int index) throws StatementException {
    boolean isTemporal = isTemporal(call);
    if (call.size() != 3 && (call.size() != 2 || isTemporal)) {
      throw Refusal.of(
          SqlState.UNDEFINED_FUNCTION,
          "generate_series() takes a start, a stop and a step, which only numbers may omit");
    } else if (index == call.size()) {
      return SqlType.INTEGER;
    } else if (!isTemporal) {
      return numberType(call);
    } else if (index != STEP) {
      return timestampType(call);
    } else if (call.type(STEP).isNumber()) {
      throw TypeErrors.noFunction("generate_series", call.argument(STEP));
    }
    if (call.site().hasSessionZone() && timestampType(call).hasZone()) {
      // The released forms cannot tell a day from 24 hours.
      return IntervalTypes.INTERVAL;
    }
    Operand constant = constantStep(call.operand(STEP));
    return constant == null ? SqlType.PERIOD : constant.type();
  }

  /** The step is only added to timestamps, so the released form of an interval will do. */
  private static @Nullable Operand constantStep(Bound step) {
    String text = Intervals.textOf(step);
    return text == null ? null : Intervals.released(text);
  }

  private static Operand step(Call call, Operand value) throws StatementException {
    if (call.type().is(Kind.CUSTOM)) {
      return call.marked(Intervals.of(call, value).sql());
    }
    Operand constant = constantStep(value.bound());
    if (constant != null) {
      return value.type().isInterval() ? call.result("(" + constant.sql() + ")") : constant;
    }
    Operand step = Intervals.forDates(call, value);
    return call.marked(step.is(Kind.DURATION) ? "(" + step.sql() + ") || ' us'" : step.sql());
  }

  private static boolean isTemporal(Application call) {
    return DateArithmetic.isTemporal(call)
        || call.has(
            each -> each.literal() instanceof String text && NumberTypes.parse(text) == null);
  }

  /** As in PostgreSQL, a series between two dates has a time zone. */
  private static SqlType timestampType(Application call) {
    return call.has(each -> each.is(Kind.TIMESTAMP)) && !call.has(each -> each.type().hasZone())
        ? SqlType.TIMESTAMP
        : SqlType.TIMESTAMPTZ;
  }

  private static SqlType numberType(Application call) {
    if (call.has(each -> each.is(Kind.DECIMAL) || each.is(Kind.REAL))) {
      return SqlType.of(ColumnType.NUMERIC);
    }
    return call.has(
            each -> !each.is(Kind.INTEGER) || each.type().toColumnType().size() == Long.SIZE)
        ? SqlType.BIGINT
        : SqlType.of(ColumnType.of("INT4"));
  }

  private static Operand lower(Call call, int index) throws StatementException {
    if (index == call.arguments().size()) {
      return call.result("1");
    }
    Operand value = call.argument(index);
    SqlType type = call.type();
    if (type.isInterval()) {
      return step(call, value);
    } else if (type.isInteger() && value.is(Form.PARAMETER)) {
      call.context().parameters().check(value, ParameterCheck.Rule.NO_DECIMAL);
    }
    boolean fits = value.is(Kind.INTEGER) && type.isInteger();
    return call.marked(
        fits
            ? value.sql()
            : call.conversions().convert(value, type.toColumnType(), Use.CAST, null));
  }
}
