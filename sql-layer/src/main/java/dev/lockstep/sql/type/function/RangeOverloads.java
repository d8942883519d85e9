package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;

import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.RangeText;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The functions and operators of ranges. Each has an overload for each {@link RangeType}. */
final class RangeOverloads {
  private static final String EXAMPLE = "int4range(1, 5)";

  static final List<SqlFunction> FUNCTIONS =
      List.of(
          constructor(RangeType.DATERANGE, "dates", "due, NULL"),
          constructor(RangeType.INT4RANGE, "`INTEGER`s", "1, 5"),
          constructor(RangeType.INT8RANGE, "`BIGINT`s", "1, NULL"),
          test("isempty", "Whether the range has no value"),
          test("lower_inc", "Whether the range includes its lower bound"),
          test("lower_inf", "Whether the range has no lower bound"),
          constructor(RangeType.NUMRANGE, "decimals", "price, NULL, '()'"),
          entry(
                  "range_merge(a, b)",
                  "The smallest range that contains both",
                  "range_merge(" + EXAMPLE + ", int4range(7, 9))")
              .with(forEachType(type -> binary(type, "merge", SqlType.of(type), false))),
          constructor(RangeType.TSRANGE, "timestamps", "seen, NULL"),
          constructor(RangeType.TSTZRANGE, "instants", "'2026-01-31 10:00Z', NULL"),
          test("upper_inc", "Whether the range includes its upper bound"),
          test("upper_inf", "Whether the range has no upper bound"));

  /** The functions in the {@linkplain ExclusionIndex index of an exclusion constraint}. */
  static final List<SqlFunction> UNLISTED =
      List.of(
          SqlFunction.internal(ExclusionIndex.EQUALITY + "(value)")
              .with(
                  takes(ParameterType.ANY)
                      .loweredBy(call -> EqualityKeys.orValue(call.argument(0)))),
          SqlFunction.internal(ExclusionIndex.RANGE_KEY + "(description, ...)")
              .with(takes(ParameterType.ANY).variadic().returns(RangeOverloads::exclusionKey)));

  static final List<Overload> OPERATORS =
      Arrays.stream(RangeType.values()).flatMap(RangeOverloads::operators).toList();

  private RangeOverloads() {}

  private static Stream<Overload> operators(RangeType type) {
    SqlType range = SqlType.of(type);
    return Stream.of(
        bound(type, "lower"),
        bound(type, "upper"),
        binary(type, "contains", SqlType.BOOLEAN, false).named("@>"),
        binary(type, "contains", SqlType.BOOLEAN, true).named("<@"),
        membership(type, 0).named("@>"),
        membership(type, 1).named("<@"),
        binary(type, "overlaps", SqlType.BOOLEAN, false).named("&&"),
        binary(type, "left", SqlType.BOOLEAN, false).named("<<"),
        binary(type, "left", SqlType.BOOLEAN, true).named(">>"),
        binary(type, "overleft", SqlType.BOOLEAN, false).named("&<"),
        binary(type, "overright", SqlType.BOOLEAN, false).named("&>"),
        binary(type, "adjacent", SqlType.BOOLEAN, false).named("-|-"),
        binary(type, "union", range, false).named("+"),
        binary(type, "intersect", range, false).named("*"),
        binary(type, "minus", range, false).named("-"),
        extreme(type, "least"),
        extreme(type, "greatest"),
        takes(rangeOf(type))
            .variadic()
            .named("min", "max")
            .when(call -> has(call, type))
            .returns(RangeOverloads::noAggregate));
  }

  private static SqlFunction entry(String signature, String description, String example) {
    return SqlFunction.scalar(signature, description, example).unreserved().nodesOnly();
  }

  private static Overload[] forEachType(Function<RangeType, Overload> overload) {
    return Arrays.stream(RangeType.values()).map(overload).toArray(Overload[]::new);
  }

  private static ParameterType rangeOf(RangeType type) {
    return ParameterType.of(SqlType.of(type));
  }

  private static ParameterType elementOf(RangeType type) {
    ParameterType element = ParameterType.of(SqlType.of(type.element()));
    // A quotient or a bound double may be REAL where PostgreSQL has a NUMERIC.
    return type == RangeType.NUMRANGE ? element.or(value -> value.is(Kind.REAL)) : element;
  }

  private static boolean has(Application call, RangeType type) {
    return call.has(value -> value.type().custom() == type);
  }

  private static SqlFunction test(String name, String description) {
    return entry(name + "(range)", description, name + "(" + EXAMPLE + ")")
        .with(forEachType(type -> unary(type, name, SqlType.BOOLEAN)));
  }

  private static Overload unary(RangeType type, String name, SqlType result) {
    return takes(rangeOf(type))
        .when(call -> has(call, type))
        .returns(result)
        .loweredBy(call -> call.callOf("lockstep_range_" + name, call.sql(0)));
  }

  private static Overload bound(RangeType type, String name) {
    if (type != RangeType.NUMRANGE) {
      return unary(type, name, SqlType.of(type.element())).named(name);
    }
    return takes(rangeOf(type))
        .named(name)
        .when(call -> has(call, type))
        .returns(SqlType.of(type.element().widened()))
        .loweredBy(call ->
            LongDecimals.ofComputed(
                call.result(""), "lockstep_range_%s(%s)".formatted(name, call.sql(0))));
  }

  private static Overload binary(RangeType type, String name, SqlType result, boolean isReversed) {
    return takes(rangeOf(type), rangeOf(type))
        .when(call -> has(call, type))
        .returns(result)
        .loweredBy(call -> {
          List<String> ranges = ranges(call, type);
          if (isReversed) {
            Collections.reverse(ranges);
          }
          return call.callOf("lockstep_range_" + name, ranges);
        });
  }

  private static Overload extreme(RangeType type, String name) {
    return takes(rangeOf(type))
        .variadic()
        .named(name, "lockstep_" + name)
        .when(call -> has(call, type))
        .returns(SqlType.of(type))
        .loweredBy(call -> call.callOf("lockstep_range_" + name, ranges(call, type)));
  }

  private static SqlType exclusionKey(Application call) throws StatementException {
    for (int i = 1; i < call.size(); i++) {
      if (!(call.type(i).custom() instanceof RangeType)) {
        throw Refusal.unsupported(
            "in an exclusion constraint, && needs a range, and not "
                + TypeErrors.describe(call.argument(i))
                + "; convert an older column with ALTER COLUMN … TYPE");
      }
    }
    return SqlType.DYNAMIC;
  }

  private static SqlType noAggregate(Application call) throws StatementException {
    throw Refusal.of(
        SqlState.UNDEFINED_FUNCTION, call.name() + "() takes no ranges; use ORDER BY with LIMIT 1");
  }

  private static List<String> ranges(Call call, RangeType type) throws StatementException {
    SqlType range = SqlType.of(type);
    List<String> ranges = new ArrayList<>();
    for (Operand value : call.arguments()) {
      ranges.add(
          call.context()
              .representation(range)
              .convert(value, range.toColumnType(), Use.CAST, null)
              .sql());
    }
    return ranges;
  }

  /** Tests whether a value lies in the range that is the operand {@code place}. */
  private static Overload membership(RangeType type, int place) {
    return (place == 0
            ? takes(rangeOf(type), elementOf(type))
            : takes(elementOf(type), rangeOf(type)))
        .when(call -> call.size() == 2 && call.type(place).custom() == type)
        .returns(SqlType.BOOLEAN)
        .loweredBy(call ->
            call.callOf("lockstep_range_holds", call.sql(place), element(call, 1 - place, type)));
  }

  private static SqlFunction constructor(RangeType type, String elements, String arguments) {
    String name = SqlNames.lower(type.name());
    return entry(
            name + "(lower, upper[, bounds])",
            "A range of " + elements,
            name + "(" + arguments + ")")
        .with(
            takes(elementOf(type), elementOf(type), ParameterType.TEXT)
                .optional(1)
                .returns(SqlType.of(type))
                .loweredBy(call ->
                    call.callOf(
                        "lockstep_range",
                        Words.string(type.name()),
                        element(call, 0, type),
                        element(call, 1, type),
                        call.size() == 2 ? "'[)'" : call.sql(2))));
  }

  /** Returns the SQL of an operand as a value of a range's bounds. */
  private static String element(Call call, int index, RangeType type) throws StatementException {
    Operand value = call.argument(index);
    SqlType element = SqlType.of(type.element());
    if (value.literal() instanceof String text
        && (type == RangeType.NUMRANGE || RangeText.isInfinity(text))) {
      return value.sql();
    } else if (value.literal() instanceof BigDecimal number) {
      return Words.string(number.toPlainString());
    } else if (value.type().isUntyped() || value.adapts()) {
      return call.conversions().convert(value, type.element(), Use.CAST, null);
    } else if (value.is(Kind.DECIMAL)
        && value.type().scale() > 0
        && !value.type().hasMixedScale()) {
      // Only a text keeps the trailing zeros.
      return call.conversions().toText(value).sql();
    }
    return call.zones().toward(value.withAllDigits(), element).sql();
  }
}
