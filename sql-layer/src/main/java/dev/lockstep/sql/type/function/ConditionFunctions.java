package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The functions that choose among values. */
final class ConditionFunctions {
  private static final int REPEATED_ARGUMENTS_MAX = 4;

  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "coalesce(value, ...)",
                  "The first value that is not NULL",
                  "coalesce(name, 'none')",
                  "coalesce(price, qty, 0)")
              .with(
                  takes(ANY).definedAs("coalesce(?1, NULL)"),
                  Choices.among(takes(ANY, ANY).variadic(), Choices::all)),
          scalar(
                  "greatest(value, ...)",
                  "The greatest value that is not NULL",
                  "greatest(qty, 1)",
                  "greatest(name, 'b')",
                  "greatest(due, seen)")
              .prefixed()
              .partlyPortable()
              .with(extreme()),
          scalar("ifnull(a, b)", "Like `coalesce`", "ifnull(qty, 0)")
              .with(
                  takes(ParameterType.EVERYTHING, ParameterType.EVERYTHING)
                      .when(ConditionFunctions::isOfEqualNulls)
                      .loweredBy(Call::keepExact),
                  Choices.among(takes(ANY, ANY).variadic(), Choices::all)),
          scalar("iif if(condition, value, ...)", "A short form of `CASE`", "iif(paid, 0, price)")
              .with(Choices.among(takes(ANY, ANY).variadic(), Choices::branches)),
          scalar("least(value, ...)", "The least value that is not NULL", "least(price, qty, 5)")
              .prefixed()
              .partlyPortable()
              .with(extreme()),
          scalar(
                  "likelihood(condition, probability)",
                  "The condition, with a hint for the planner",
                  "likelihood(paid, 0.9)")
              .with(takes(ANY, ANY).returns(call -> call.type(0))),
          scalar(
                  "likely unlikely(condition)",
                  "The condition, with a hint for the planner",
                  "likely(paid)")
              .with(takes(ANY).returns(call -> call.type(0))),
          scalar(
                  "nullif(a, b)",
                  "NULL if the two are equal, and otherwise a",
                  "nullif(name, '')",
                  "nullif(price, 0)")
              .with(
                  takes(ANY, ANY)
                      .when(call -> call.has(value -> value.type().isFixedLength()))
                      .returns(NullIf::typeOfPadded)
                      .loweredBy(NullIf::ofPadded),
                  takes(ANY, ANY).returns(NullIf::typeOf).loweredBy(NullIf::of)),
          scalar(
                  "num_nonnulls(value, ...)",
                  "How many values are not NULL",
                  "num_nonnulls(name, qty)")
              .with(countWhere("IS NOT NULL")),
          scalar("num_nulls(value, ...)", "How many values are NULL", "num_nulls(name, qty)")
              .with(countWhere("IS NULL")),
          scalar("typeof(value)", "SQLite's storage class", "typeof(qty)")
              .with(
                  takes(TEXT.unchecked().or(value -> value.is(Kind.CUSTOM)))
                      .returns(SqlType.TEXT)
                      .loweredBy(Call::keepExact)));

  private ConditionFunctions() {}

  private static Overload extreme() {
    return takes(ANY)
        .variadic()
        .returns(Choices::orderedType)
        .loweredBy(ConditionFunctions::extremeOf);
  }

  private static Operand extremeOf(Call call) throws StatementException {
    List<Operand> values = Choices.ordered(call);
    return WideExtremes.areNeeded(call, values)
        ? WideExtremes.ofValues(call, values)
        : call.result(extremeOf(call, values));
  }

  /** Writes {@code min} or {@code max}, or else GREATEST or LEAST, which ignore NULL. */
  static String extremeOf(Call call, List<Operand> arguments) throws StatementException {
    String inJava = Extremes.among(call, arguments);
    if (call.name().matches("min|max")
        || call.size() < 2
        || call.size() > REPEATED_ARGUMENTS_MAX
        || !call.result(inJava).isRepeatable()) {
      return inJava;
    }
    String function = call.name().endsWith("least") ? "min" : "max";
    List<String> values = new ArrayList<>(arguments.stream().map(Operand::sql).toList());
    StringJoiner candidates = new StringJoiner(", ", function + "(", ")");
    for (int i = 0; i < values.size(); i++) {
      candidates.add("coalesce(" + String.join(", ", values) + ")");
      Collections.rotate(values, -1);
    }
    return candidates.toString();
  }

  private static Overload countWhere(String test) {
    return takes(ANY)
        .variadic()
        .definedBy(call ->
            IntStream.rangeClosed(1, call.size())
                .mapToObj(i -> "CASE WHEN ?" + i + " " + test + " THEN 1 ELSE 0 END")
                .collect(Collectors.joining(" + ", "(", ")")));
  }

  /** The companion for NULLS NOT DISTINCT puts one blob in the place of NULLs of any type. */
  private static boolean isOfEqualNulls(Application call) {
    Bound other = call.operand(1);
    return other.syntax().span().in(other.source()).equals(EqualNulls.STAND_IN);
  }
}
