package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ParameterType.ANY;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The literals, casts and aggregates of intervals. */
final class Intervals {
  /** The type of the difference of two timestamps or times: whole days plus less than 24 hours. */
  static final SqlType DIFFERENCE = SqlType.DURATION.withScale(0);

  /** The type of {@code age()}: months, whole days, and less than 24 hours. */
  static final SqlType AGE = SqlType.PERIOD.withScale(0);

  private static final Pattern TYPE_NAME = Pattern.compile("(?i)INTERVAL\\b[^\\[]*+(?<!ARRAY)");
  private static final ParameterType DURATION = DateArithmetic.only(SqlType.DURATION);

  static final List<Overload> ALL =
      List.of(
          Overload.of("CAST", ANY)
              .when(call -> TYPE_NAME.matcher(call.syntax().name()).matches())
              .returns(call -> type(call.argument(0)))
              .loweredBy(call -> cast(call, call.argument(0))),
          Overload.of("INTERVAL", ANY)
              .when(call -> call.syntax().name().isEmpty())
              .definedAs("lockstep_interval(?1)"),
          Overload.of("INTERVAL", ANY)
              .when(call -> IntervalSyntax.textOf(call.syntax()) != null)
              .returns(call -> typeOf(textOf(call.syntax())))
              .loweredBy(call -> call.marked(sqlOf(textOf(call.node().syntax())))),
          Overload.of("INTERVAL", ANY).definedBy(IntervalSyntax::product),
          Overload.of("sum", DURATION).returns(SqlType.DURATION),
          Overload.of("avg", DURATION).returns(SqlType.DURATION).loweredBy(Intervals::average));

  private Intervals() {}

  /** Returns the type of a cast to INTERVAL. */
  static SqlType type(Typed value) throws StatementException {
    if (value.type().isInterval()) {
      return value.type();
    }
    return value.literal() instanceof String text ? typeOf(text) : SqlType.PERIOD;
  }

  /** Lowers a cast to INTERVAL. */
  static Operand cast(Call call, Operand value) throws StatementException {
    if (value.type().isInterval()) {
      return call.result("(" + value.sql() + ")");
    }
    return call.marked(
        call.type().is(Kind.DURATION) && value.literal() instanceof String text
            ? sqlOf(text)
            : value.sql());
  }

  private static String textOf(Expression interval) {
    return Objects.requireNonNull(IntervalSyntax.textOf(interval));
  }

  private static SqlType typeOf(String text) throws StatementException {
    return parse(text).months() == 0 ? SqlType.DURATION : SqlType.PERIOD;
  }

  private static String sqlOf(String text) throws StatementException {
    CalendarInterval interval = parse(text);
    return interval.months() == 0 ? Long.toString(interval.micros()) : Words.string(text);
  }

  private static CalendarInterval parse(String text) throws StatementException {
    try {
      return CalendarInterval.parse(text);
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  private static Operand average(Call call) throws StatementException {
    return call.marked("CAST(lockstep_number('f nearest', " + call.keep().sql() + ") AS INTEGER)");
  }
}
