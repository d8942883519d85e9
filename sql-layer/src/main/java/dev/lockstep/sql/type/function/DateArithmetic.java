package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Zones;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Interval;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.IntervalTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of dates and times. A text or a value of unknown type takes the first place in
 * which it fits, so the parameter in {@code due + ?} is a number of days.
 */
final class DateArithmetic {
  /** Gives the type of a result from those of the operands. */
  private interface Result {
    SqlType of(SqlType left, SqlType right);
  }

  private static final ParameterType DATE = only(SqlType.DATE);
  private static final ParameterType TIME = only(SqlType.TIME);
  private static final ParameterType TIMESTAMP = only(SqlType.TIMESTAMP);

  private static final ParameterType INTERVAL = only(IntervalTypes.INTERVAL, SqlType::isInterval);
  private static final ParameterType DATED = only(SqlType.TIMESTAMP, SqlType::hasDate);
  static final ParameterType FACTOR = orUntyped(only(SqlType.NUMERIC, DateArithmetic::isNumber));
  private static final ParameterType DAYS =
      only(SqlType.INTEGER, type -> isNumber(type) && type.scale() == 0);

  /** In {@code due - ?}, the parameter may be a date or a number of days. */
  private static final ParameterType DATE_OR_DAYS =
      only(SqlType.DYNAMIC, type -> false).or(value -> isUntyped(value) && !value.is(Form.STRING));

  static final List<Overload> ALL =
      Stream.of(
              commutative(DATE, "+", orUntyped(DAYS), (date, days) -> SqlType.DATE),
              commutative(DATE, "+", TIME, DateArithmetic::timestamp),
              commutative(DATE, "+", INTERVAL, DateArithmetic::timestamp),
              commutative(
                  orUntyped(TIMESTAMP), "+", orUntyped(INTERVAL), DateArithmetic::timestamp),
              // In "time + ?", the parameter could be a date or an interval.
              commutative(TIME, "+", orString(INTERVAL), DateArithmetic::time),
              operation(DATE, "-", DAYS, (date, days) -> SqlType.DATE),
              operation(DATE, "-", DATE_OR_DAYS, (date, other) -> SqlType.DYNAMIC),
              operation(DATE_OR_DAYS, "-", DATE, (other, date) -> SqlType.INTEGER),
              operation(orString(DATE), "-", orString(DATE), (later, earlier) -> SqlType.INTEGER),
              operation(
                  orUntyped(DATED),
                  "-",
                  orUntyped(DATED),
                  (later, earlier) -> IntervalTypes.INTERVAL),
              operation(
                  orUntyped(TIME),
                  "-",
                  orUntyped(TIME),
                  (later, earlier) -> IntervalTypes.INTERVAL),
              operation(orUntyped(DATED), "-", INTERVAL, DateArithmetic::timestamp),
              operation(TIME, "-", INTERVAL, DateArithmetic::time),
              // Beside a timestamp, a time counts as the interval since midnight.
              List.of(
                  Overload.of("+", TIMESTAMP, TIME).definedAs("(?1 + (?2 - TIME '00:00'))"),
                  Overload.of("+", TIME, TIMESTAMP).definedAs("(?2 + (?1 - TIME '00:00'))"),
                  Overload.of("-", DATED, TIME).definedAs("(?1 - (?2 - TIME '00:00'))"),
                  Overload.takes(ANY, ANY)
                      .named("+", "-", "*", "/", "%")
                      .when(DateArithmetic::isTemporal)
                      .returns(DateArithmetic::nullOrRefusal)))
          .flatMap(List::stream)
          .toList();

  private DateArithmetic() {}

  /** Takes the values of one kind, and none whose type is still open. */
  static ParameterType only(SqlType type) {
    return only(type, given -> given.is(type.kind()));
  }

  static ParameterType only(SqlType typical, Predicate<SqlType> isMember) {
    return new ParameterType(
        typical.description(),
        typical,
        value -> isMember.test(value.type()) ? Fit.EXACT : Fit.NONE);
  }

  private static ParameterType orUntyped(ParameterType type) {
    return type.or(DateArithmetic::isUntyped);
  }

  private static ParameterType orString(ParameterType type) {
    return type.or(value -> value.is(Form.STRING));
  }

  private static boolean isUntyped(Typed value) {
    return value.is(Kind.TEXT) || value.is(Kind.DYNAMIC);
  }

  private static boolean isNumber(SqlType type) {
    return type.isNumber() && !type.is(Kind.BOOLEAN);
  }

  static boolean isTemporal(Application call) {
    return call.has(value -> value.type().isMoment() || value.type().isInterval());
  }

  private static List<Overload> commutative(
      ParameterType left, String operator, ParameterType right, Result result) {
    return Stream.of(
            operation(left, operator, right, result),
            operation(right, operator, left, (first, second) -> result.of(second, first)))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Overload> operation(
      ParameterType left, String operator, ParameterType right, Result result) {
    return List.of(
        Overload.of(operator, left, right)
            .when(DateArithmetic::isTemporal)
            .returns(call -> result.of(typeIn(left, call, 0), typeIn(right, call, 1)))
            .loweredBy(call -> lower(call, left, right)));
  }

  /** Returns an operand's type. An untyped one has that of its place. */
  private static SqlType typeIn(ParameterType place, Application call, int index) {
    if (!isUntyped(call.argument(index))) {
      return call.type(index);
    }
    SqlType other = call.type(1 - index);
    boolean isInstant =
        call.site().hasSessionZone()
            && place.type().is(Kind.TIMESTAMP)
            && (other.hasDate() ? other.hasZone() : call.argument(index).is(Kind.DYNAMIC));
    return isInstant ? SqlType.TIMESTAMPTZ : place.type();
  }

  private static SqlType timestamp(SqlType moment, SqlType added) {
    return SqlType.TIMESTAMP.withScale(scale(moment, added)).with(Trait.ZONED, moment.hasZone());
  }

  private static SqlType time(SqlType time, SqlType added) {
    return time.withScale(scale(time, added));
  }

  private static int scale(SqlType left, SqlType right) {
    return Math.max(SqlType.TIMESTAMP.scale(), Math.max(left.scale(), right.scale()));
  }

  private static SqlType nullOrRefusal(Application call) throws StatementException {
    for (Typed value : call.arguments()) {
      if (value.is(Kind.BOOLEAN)) {
        throw TypeErrors.mismatch(value, "a number; cast it to INTEGER");
      }
    }
    if (!call.has(value -> value.is(Kind.NULL))) {
      throw TypeErrors.noOperator(call.argument(0), call.name(), call.argument(1));
    }
    return SqlType.NULL;
  }

  /** Gives an untyped operand the type of its place. */
  private static Operand operand(Call call, int index, ParameterType place)
      throws StatementException {
    Operand value = call.argument(index);
    SqlType type = isUntyped(value) ? typeIn(place, call.application(), index) : place.type();
    if (type.isInterval()) {
      return Intervals.forDates(call, value);
    } else if (!isUntyped(value)) {
      return value;
    } else if (!type.isMoment()) {
      return value.with(value.sql(), type);
    }
    // A parameter may be a string with a UTC offset, which is how jOOQ binds an OffsetDateTime.
    boolean isZoned = call.argument(1 - index).type().hasZone() || !value.is(Form.STRING);
    ColumnType target =
        type.with(Trait.ZONED, isZoned && !call.zones().apply()).toConversionTarget();
    return value.with(call.conversions().convert(value, target, Use.CAST, null), type);
  }

  private static Operand lower(Call call, ParameterType leftPlace, ParameterType rightPlace)
      throws StatementException {
    Zones zones = call.zones();
    int moment = leftPlace.type().isInterval() ? 1 : 0;
    Operand added = call.argument(1 - moment);
    if (zones.apply() && call.type().hasZone() && mayHaveDays(added)) {
      return call.marked(
          zones.call(
              "lockstep_local_plus",
              operand(call, moment, moment == 0 ? leftPlace : rightPlace).sql(),
              Words.string(call.name()),
              Intervals.of(call, added).sql()));
    }
    Operand left = operand(call, 0, leftPlace);
    Operand right = operand(call, 1, rightPlace);
    return zones.applyTo(left) || zones.applyTo(right)
        ? inUtc(call, zones.toInstant(left), zones.toInstant(right))
        : inUtc(call, left, right);
  }

  /** Whether an interval may have months or days, whose length depends on the time zone. */
  private static boolean mayHaveDays(Operand interval) {
    String text = Intervals.textOf(interval.bound());
    try {
      Interval parts = text == null ? null : IntervalText.parse(text);
      return parts == null || parts.months() != 0 || parts.days() != 0;
    } catch (InvalidValueException reportedByTheConversion) {
      return true;
    }
  }

  private static Operand inUtc(Call call, Operand left, Operand right) throws StatementException {
    if (call.type().isInterval()) {
      return IntervalValues.ofReleased(
          Operand.of(inJava(left, call.name(), right), Intervals.DIFFERENCE).marked());
    }
    String sql = call.site().isPortable() ? inPlainSqlite(left, call.name(), right) : null;
    return call.marked(sql == null ? inJava(left, call.name(), right) : sql);
  }

  static String inJava(Operand left, String operator, Operand right) {
    return "lockstep_datetime('%s', %s, %s)"
        .formatted(letter(left) + operator + letter(right), left.sql(), right.sql());
  }

  /** Returns the letter by which {@code lockstep_datetime} knows an operand's type. */
  private static String letter(Operand operand) {
    return switch (operand.type().kind()) {
      case DATE, TIME, TIMESTAMP -> "m";
      case INTEGER, DECIMAL, REAL -> "n";
      case DURATION -> "u";
      case PERIOD -> "p";
      default -> "x";
    };
  }

  /**
   * Returns SQL for date - date or date ± days that uses only SQLite's built-in functions, or null
   * for other operations. This form is slower, but other programs can evaluate it.
   */
  private static @Nullable String inPlainSqlite(Operand left, String operator, Operand right) {
    if (left.is(Kind.DATE) && right.is(Kind.DATE)) {
      return "julianday(" + left.sql() + ") - julianday(" + right.sql() + ")";
    } else if (left.is(Kind.DATE)
        && right.is(Kind.INTEGER)
        && left.isRepeatable()
        && right.isRepeatable()) {
      // The bounds are the Julian days of 0001-01-01 and 9999-12-31.
      return ("CASE WHEN %1$s NOT BETWEEN 1721425.5 AND 5373483.5 OR typeof(%2$s) IN ('real',"
              + " 'text') THEN %3$s ELSE date(%1$s) END")
          .formatted(
              "julianday(" + left.sql() + ") " + operator + " (" + right.sql() + ")",
              right.sql(),
              Calculation.OVERFLOW);
    }
    return null;
  }
}
