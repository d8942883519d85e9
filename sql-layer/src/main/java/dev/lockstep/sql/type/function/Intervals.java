package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.IntervalTypes.INTERVAL;
import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The literals and casts of intervals. {@link IntervalValues} explains their released forms. */
final class Intervals {
  /** The released form of a difference of timestamps or times: days plus less than 24 hours. */
  static final SqlType DIFFERENCE = SqlType.DURATION.withScale(0);

  /** The released form of {@code age()}: months, days, and less than 24 hours. */
  static final SqlType AGE = SqlType.PERIOD.withScale(0);

  private static final Pattern TYPE_NAME =
      Pattern.compile("(?i)INTERVAL\\s*+(?:\\(\\s*+(\\d)\\s*+\\))?");

  static final List<Overload> ALL =
      List.of(
          Overload.of("CAST", ANY)
              .when(call -> TYPE_NAME.matcher(call.syntax().name()).matches())
              .returns(Intervals::typeOfCast)
              .loweredBy(Intervals::castWithDigits),
          Overload.of("INTERVAL", ANY)
              .when(call -> call.syntax().name().isEmpty())
              .definedAs("lockstep_interval(?1)"),
          Overload.of("INTERVAL", ANY)
              .when(call -> IntervalSyntax.textOf(call.syntax()) != null)
              .returns(INTERVAL)
              .loweredBy(call -> constant(call, Objects.requireNonNull(textOf(call.node())))),
          Overload.of("INTERVAL", ANY).definedBy(IntervalSyntax::product));

  private Intervals() {}

  static SqlType typeOfCast(Application call) throws StatementException {
    TypeFamily.of(INTERVAL)
        .checkConversion(call.argument(0), INTERVAL.toColumnType(), Use.CAST, null);
    return INTERVAL;
  }

  private static Operand castWithDigits(Call call) throws StatementException {
    Matcher type = TYPE_NAME.matcher(call.node().name());
    Operand interval = cast(call);
    return type.matches() && type.group(1) != null && Integer.parseInt(type.group(1)) < 6
        ? call.callOf("lockstep_interval_round", interval.sql(), type.group(1))
        : interval;
  }

  /** Lowers a cast of the first argument to INTERVAL. */
  static Operand cast(Call call) throws StatementException {
    Operand value = call.argument(0);
    if (value.literal() instanceof String text) {
      return constant(call, text);
    }
    String sql = of(call, value).sql();
    if (!value.type().isInterval()) {
      return IntervalValues.with(call.marked(sql), value.marked(value.sql(), SqlType.PERIOD));
    }
    Operand released = IntervalValues.released(value);
    return IntervalValues.with(
        call.result("(" + sql + ")"),
        released == null ? null : released.with("(" + released.sql() + ")", released.type()));
  }

  /** Converts an argument to an INTERVAL. */
  static Operand of(Call call, Operand value) throws StatementException {
    return call.context()
        .representation(INTERVAL)
        .convert(value, INTERVAL.toColumnType(), Use.CAST, null);
  }

  private static Operand constant(Call call, String text) throws StatementException {
    try {
      String sql = Words.string(IntervalType.INTERVAL.convert(text));
      return IntervalValues.with(call.marked(sql).withConstant(sql), released(text));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  /** Returns the released form of a literal, or null if that form cannot express it. */
  static @Nullable Operand released(String literal) {
    try {
      CalendarInterval interval = CalendarInterval.parse(literal);
      return interval.months() == 0
          ? Operand.of(Long.toString(interval.micros()), SqlType.DURATION).marked()
          : Operand.of(Words.string(literal), SqlType.PERIOD).marked();
    } catch (InvalidValueException otherFormat) {
      return null;
    }
  }

  /** Returns the text of a string or of an interval's literal, and otherwise null. */
  static @Nullable String textOf(Bound value) {
    Bound node = value.ungrouped();
    if (node.form() == Form.INTERVAL) {
      return IntervalSyntax.textOf(node.syntax());
    }
    boolean isCast =
        node.isCallOf("lockstep_interval")
            || (node.form() == Form.CAST && node.name().equalsIgnoreCase("INTERVAL"));
    return (isCast ? node.operand(0) : node).literal() instanceof String text ? text : null;
  }

  static boolean isLiteral(Typed value) {
    try {
      return value.literal() instanceof String text && IntervalText.parse(text) != null;
    } catch (InvalidValueException no) {
      return false;
    }
  }

  /** Returns a value in a form that {@code lockstep_datetime} can add to a date. */
  static Operand forDates(Call call, Operand value) throws StatementException {
    Operand released = IntervalValues.released(value);
    if (released != null) {
      return released;
    } else if (value.is(Form.PARAMETER)) {
      call.context().parameters().convert(value, INTERVAL.toColumnType(), Use.CAST, null);
    } else if (value.literal() instanceof String text && released(text) == null) {
      return value.with(of(call, value).sql(), SqlType.PERIOD);
    }
    // The text of an INTERVAL is also that of a PERIOD.
    return value.with(value.sql(), SqlType.PERIOD);
  }
}
