package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.IntervalTypes.INTERVAL;

import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The operators and aggregates that compute an interval from intervals. */
final class IntervalOperators {
  /** Takes an interval, and no value whose type is still open. */
  static final ParameterType SPAN = DateArithmetic.only(INTERVAL, SqlType::isInterval);

  private static final ParameterType OPEN = SPAN.or(CommonTypes::isOpen);
  private static final ParameterType TERM = SPAN.or(Intervals::isLiteral);
  private static final ParameterType VALUE = DateArithmetic.only(INTERVAL, INTERVAL::matches);
  private static final ParameterType DURATION = DateArithmetic.only(SqlType.DURATION);
  private static final ParameterType TIME = DateArithmetic.only(SqlType.TIME);

  /** The characters that {@code lockstep_interval_keyed} puts before an interval. */
  private static final int KEY_LENGTH = 16;

  private static final List<Overload> OPERATORS =
      List.of(
          Overload.takes(TERM, TERM)
              .named("+", "-")
              .when(DateArithmetic::isTemporal)
              .returns(INTERVAL)
              .loweredBy(IntervalOperators::add),
          // In "INTERVAL '1 day' + ?", the parameter is a timestamp. After a column, it is an
          // interval.
          Overload.takes(VALUE, SPAN.or(value -> value.is(Form.PARAMETER)))
              .named("+", "-")
              .when(call ->
                  call.name().equals("-") || (call.size() > 0 && call.argument(0).column() != null))
              .returns(INTERVAL)
              .loweredBy(IntervalOperators::add),
          Overload.of("+", VALUE).returns(INTERVAL).loweredBy(IntervalOperators::keep),
          Overload.of("-", SPAN)
              .returns(INTERVAL)
              .loweredBy(call -> multiply(call, 0, Operand.of("-1", SqlType.INTEGER))),
          Overload.of("*", SPAN, DateArithmetic.FACTOR)
              .returns(INTERVAL)
              .loweredBy(call -> multiply(call, 0, call.argument(1))),
          Overload.of("*", DateArithmetic.FACTOR, SPAN)
              .returns(INTERVAL)
              .loweredBy(call -> multiply(call, 1, call.argument(0))),
          Overload.of("/", SPAN, DateArithmetic.FACTOR)
              .returns(INTERVAL)
              .loweredBy(
                  call -> call.callOf("lockstep_interval_divided", interval(call, 0), call.sql(1))),
          // As a factor or a dividend, a time is the interval since midnight.
          Overload.of("*", TIME, DateArithmetic.FACTOR).definedAs("(CAST(?1 AS INTERVAL) * ?2)"),
          Overload.of("*", DateArithmetic.FACTOR, TIME).definedAs("(?1 * CAST(?2 AS INTERVAL))"),
          Overload.of("/", TIME, DateArithmetic.FACTOR).definedAs("(CAST(?1 AS INTERVAL) / ?2)"),
          Overload.of("date_trunc", ParameterType.TEXT, SPAN)
              .returns(INTERVAL)
              .loweredBy(
                  call -> call.callOf("lockstep_interval_trunc", call.sql(0), interval(call, 1))),
          Overload.of("nullif", OPEN, OPEN)
              .when(IntervalOperators::hasValue)
              .returns(INTERVAL)
              .loweredBy(IntervalOperators::nullIf),
          Overload.of("count", VALUE)
              .returns(SqlType.COUNT)
              .loweredBy(call ->
                  call.keep(
                      List.of(
                          Objects.requireNonNullElse(
                              IntervalValues.released(call.argument(0)), call.argument(0))))),
          Overload.of("sum", VALUE).returns(INTERVAL).loweredBy(IntervalOperators::aggregate),
          Overload.of("avg", VALUE).returns(INTERVAL).loweredBy(IntervalOperators::aggregate),
          Overload.takes(DURATION)
              .named("sum", "avg")
              .returns(SqlType.DURATION)
              .loweredBy(call -> ofDurations(call, call.argument(0))));

  static final List<Overload> ALL =
      Stream.of(
              OPERATORS,
              Extremes.of(
                  OPEN, IntervalOperators::hasValue, call -> INTERVAL, IntervalOperators::extreme))
          .flatMap(List::stream)
          .toList();

  private IntervalOperators() {}

  private static boolean hasValue(Application call) {
    return call.has(value -> INTERVAL.matches(value.type()));
  }

  /** Returns the overload of a function whose Java function takes and gives an interval. */
  static Overload inJava() {
    return Overload.takes(OPEN)
        .returns(INTERVAL)
        .loweredBy(call -> call.callOf(call.javaName(), interval(call, 0)));
  }

  private static String interval(Call call, int index) throws StatementException {
    return Intervals.of(call, call.argument(index)).sql();
  }

  private static Operand add(Call call) throws StatementException {
    String function =
        call.name().equals("+") ? "lockstep_interval_plus" : "lockstep_interval_minus";
    Operand sum = call.callOf(function, interval(call, 0), interval(call, 1));
    Operand left = IntervalValues.released(call.argument(0));
    Operand right = IntervalValues.released(call.argument(1));
    return left == null || right == null
        ? sum
        : IntervalValues.with(sum, released(left, call.name(), right));
  }

  private static Operand multiply(Call call, int index, Operand number) throws StatementException {
    Operand product = call.callOf("lockstep_interval_times", interval(call, index), number.sql());
    Operand interval = IntervalValues.released(call.argument(index));
    if (interval == null) {
      return product;
    }
    Operand factor = number.withType(SqlType.NUMERIC);
    if (call.size() == 1) {
      // The opposite of a difference is a difference.
      return IntervalValues.with(
          product, interval.marked(DateArithmetic.inJava(interval, "*", factor), interval.type()));
    }
    return IntervalValues.with(
        product, index == 0 ? released(interval, "*", factor) : released(factor, "*", interval));
  }

  private static Operand released(Operand left, String operator, Operand right) {
    SqlType type =
        left.is(Kind.PERIOD) || right.is(Kind.PERIOD) ? SqlType.PERIOD : SqlType.DURATION;
    return left.marked(DateArithmetic.inJava(left, operator, right), type);
  }

  /** Keeps a call whose result is its first argument, also in the released form. */
  private static Operand keep(Call call) throws StatementException {
    List<Operand> forms = IntervalValues.allReleased(call.arguments());
    return IntervalValues.with(
        call.keep(), forms == null ? null : call.keep(forms).withType(forms.get(0).type()));
  }

  private static Operand nullIf(Call call) throws StatementException {
    List<Operand> durations = IntervalValues.durations(call.arguments());
    return IntervalValues.with(
        call.callOf("lockstep_interval_nullif", interval(call, 0), interval(call, 1)),
        durations == null || durations.get(0).is(Kind.NULL)
            ? null
            : call.keep(durations).withType(durations.get(0).type()));
  }

  private static Operand aggregate(Call call) throws StatementException {
    Operand duration = IntervalValues.duration(call.argument(0));
    return IntervalValues.with(
        call.renamed("lockstep_interval_" + call.name() + "_agg", call.arguments()).marked(),
        duration == null ? null : ofDurations(call, duration));
  }

  private static Operand ofDurations(Call call, Operand term) throws StatementException {
    Operand micros = call.keep(List.of(term)).withType(SqlType.DURATION);
    return call.name().equals("sum")
        ? micros
        : micros.marked(
            "CAST(lockstep_number('f nearest', " + micros.sql() + ") AS INTEGER)",
            SqlType.DURATION);
  }

  private static Operand extreme(Call call) throws StatementException {
    List<Operand> keys =
        call.context().comparisons().unify(call.arguments()).stream()
            .map(value -> value.with("lockstep_interval_keyed(" + value.sql() + ")", SqlType.TEXT))
            .toList();
    Operand extreme =
        call.callOf("substr", Extremes.among(call, keys), Integer.toString(KEY_LENGTH + 1));
    List<Operand> durations = IntervalValues.durations(call.arguments());
    return durations == null
        ? extreme
        : IntervalValues.with(
            extreme,
            Operand.of(
                ConditionFunctions.extremeOf(call, durations), CommonTypes.widest(durations)));
  }
}
