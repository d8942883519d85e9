package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.NumberOperators.FLOAT;
import static dev.lockstep.sql.type.function.NumberOperators.NUMBER;
import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The functions of numbers. */
final class NumberFunctions {
  private static final String CUBE_ROOT = "(sign(?1) * pow(abs(?1), 1.0 / 3))";

  private static final String BUCKET = "floor(((?1 - ?2) * 1.0 * ?4) / (?3 - ?2))";

  /** Turns 53 bits of SQLite's random integer into a number that is at least 0 and below 1. */
  private static final String RANDOM_FRACTION =
      "(random() & 9007199254740991) / 9007199254740992.0";

  static final List<SqlFunction> ALL =
      List.of(
          scalar("abs(x)", "The absolute value", "abs(price)", "abs(qty)", "abs(x)")
              .with(takes(NUMBER).returns(Arithmetic::typeOfSign).loweredBy(Arithmetic::absolute)),
          scalar("acos(x)", "The inverse cosine", "acos(x / 10)")
              .partlyPortable()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::withinDomain)),
          scalar("acosh(x)", "The inverse hyperbolic cosine", "acosh(qty + 10)")
              .partlyPortable()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::withinDomain)),
          scalar("asin(x)", "The inverse sine", "asin(x / 10)")
              .partlyPortable()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::withinDomain)),
          scalar("asinh(x)", "The inverse hyperbolic sine", "asinh(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("atan(x)", "The inverse tangent", "atan(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("atan2(y, x)", "The angle of a point", "atan2(qty, x)")
              .with(takes(FLOAT, FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("atanh(x)", "The inverse hyperbolic tangent", "atanh(x / 10)")
              .partlyPortable()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::withinDomain)),
          scalar("cbrt(x)", "The cube root", "cbrt(x)", "cbrt(qty * 1000)")
              .template(CUBE_ROOT)
              .ifVolatile(
                  arguments -> arguments.get(0).isNeverNegative() ? "pow(?1, 1.0 / 3)" : null)
              .with(
                  takes(ANY)
                      .returns(call -> Casts.cast(call.argument(0), "REAL"))
                      .loweredBy(NumberFunctions::cubeRoot)),
          scalar("ceil ceiling(x)", "Rounds up", "ceil(price)", "ceiling(x)")
              .with(Rounding.toWhole("ceil")),
          scalar("cos(x)", "The cosine", "cos(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("cosh(x)", "The hyperbolic cosine", "cosh(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("cot(x)", "The cotangent", "cot(qty + 0.5)")
              .template("(1.0 / tan(?1))")
              .with(
                  // Unlike a division, the power is infinite at 0.
                  takes(FLOAT)
                      .returns(SqlType.REAL)
                      .loweredBy(call -> call.verbatim("pow(tan(?1), -1)"))),
          scalar("degrees(x)", "Radians as degrees", "degrees(x)")
              .partlyPortable()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::withinDomain)),
          scalar("div(x, y)", "The quotient without its fraction", "div(price, 3)", "div(qty, 2)")
              .unreserved()
              .nodesOnly()
              .with(
                  takes(ParameterType.NUMERIC, ParameterType.NUMERIC)
                      .definedAs("trunc(CAST(?1 - mod(?1, ?2) AS NUMERIC) / ?2)")),
          transcendental("exp(x)", "e to the power of x", "exp(x)"),
          scalar(
                  "floor(x[, unit])",
                  "Rounds down. `floor(due TO MONTH)` gives a date's text",
                  "floor(price)",
                  "floor(x)",
                  "floor(seen TO MONTH)")
              .with(Rounding.toWhole("floor")),
          transcendental("ln(x)", "The natural logarithm", "ln(qty + 10)"),
          transcendental(
              "log(x[, y])",
              "The logarithm of x to base 10, or of y to base x",
              "log(qty + 10)",
              "log(2.0, qty + 10)"),
          transcendental("log10(x)", "The logarithm to base 10", "log10(qty + 10)"),
          scalar("log2(x)", "The logarithm to base 2", "log2(qty + 10)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("mod(x, y)", "The remainder, with the sign of x", "mod(qty, 2)", "mod(price, -3)")
              .partlyPortable()
              .with(
                  takes(NUMBER, NUMBER)
                      .returns(call -> Arithmetic.typeOf("%", call))
                      .loweredBy(Arithmetic::remainder)),
          scalar("pi()", "The number π", "pi()").with(takes().returns(SqlType.REAL)),
          transcendental(
              "power pow(x, y)",
              "x to the power of y",
              "power(x, 2)",
              "pow(2, qty)",
              "power(price, 2)"),
          scalar("radians(x)", "Degrees as radians", "radians(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("random()", "A random number from 0 to below 1", "random() < 1")
              .with(Volatility.RANDOM)
              .with(takes().returns(SqlType.REAL).loweredBy(call -> call.marked(RANDOM_FRACTION))),
          scalar(
                  "round(x[, digits])",
                  "Rounds to so many decimal places",
                  "round(price, 1)",
                  "round(price)",
                  "round(x)",
                  "round(price, qty)")
              .partlyPortable()
              .with(Rounding.toScale("round")),
          scalar("sign(x)", "-1, 0 or 1", "sign(price)", "sign(x)")
              .with(
                  takes(ANY)
                      .returns(SqlType.decimal(0, BigDecimal.ONE))
                      .loweredBy(Floats::function)),
          scalar("sin(x)", "The sine", "sin(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("sinh(x)", "The hyperbolic sine", "sinh(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          transcendental("sqrt(x)", "The square root", "sqrt(abs(x))"),
          scalar("square(x)", "x times x", "square(qty)").notIndexable().with(takes(FLOAT)),
          scalar("tan(x)", "The tangent", "tan(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar("tanh(x)", "The hyperbolic tangent", "tanh(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          scalar(
                  "trunc truncate(x[, digits])",
                  "Rounds toward zero",
                  "trunc(price, 1)",
                  "trunc(x)",
                  "trunc(price, qty)")
              .template("trunc(?1)", truncate())
              .ifVolatile(NumberFunctions::truncateOnce)
              .prefixed()
              .partlyPortable()
              .with(Rounding.toScale("trunc")),
          scalar(
                  "width_bucket(x, low, high, n)",
                  "Which of n equal ranges holds x",
                  "width_bucket(price, 0, 20, 4)",
                  "width_bucket(qty, 7, -3, 5)")
              .template(
                  "CASE WHEN ?1 < min(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN 0 ELSE ?4 + 1 END"
                      + " WHEN ?1 >= max(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN ?4 + 1 ELSE"
                      + " CASE WHEN ?1 = ?2 THEN 1 ELSE 0 END END"
                      + (" ELSE CAST(" + BUCKET + " AS INTEGER) + 1 END"))
              .ifVolatile(arguments -> "(CAST(max(-1, min(?4, " + BUCKET + ")) AS INTEGER) + 1)")
              .nodesOnly()
              .with(takes(ANY, ANY, ANY, ANY).definedBy(NumberFunctions::bucket)));

  private NumberFunctions() {}

  /** Returns a power, root or logarithm. Decimal arguments give a decimal result of 15 digits. */
  private static SqlFunction transcendental(
      String signature, String description, String... examples) {
    return scalar(signature, description, examples)
        .partlyPortable()
        .with(
            takes(NUMBER, NUMBER)
                .optional(1)
                .returns(call ->
                    call.has(value -> value.is(Kind.DECIMAL))
                            && !call.has(value -> value.is(Kind.REAL))
                        ? SqlType.NUMERIC
                        : SqlType.REAL)
                .loweredBy(NumberFunctions::approximate));
  }

  private static Operand approximate(Call call) throws StatementException {
    Operand real = Floats.withinDomain(call);
    return call.type().is(Kind.REAL)
        ? real
        : Arithmetic.write(call, Calculation.of(real.withType(SqlType.NUMERIC)));
  }

  /** Refuses empty ranges, and gives NULL for an unknown count, as PostgreSQL does. */
  private static String bucket(Application call) {
    String failure =
        new InvalidValueException(
                SqlState.INVALID_PARAMETER_VALUE.code(),
                "width_bucket() needs two different bounds and a positive count")
            .raisingSql();
    return "CASE WHEN ?4 <= 0 OR ?2 = ?3 THEN CAST(%s AS LOCKSTEP_INTEGER) WHEN ?4 IS NOT NULL THEN %s END"
        .formatted(failure, call.template());
  }

  /** Adds one step of Newton's method, without which the root of 1000 is slightly below 10. */
  private static Operand cubeRoot(Call call) throws StatementException {
    Application written = call.application();
    String template =
        written.facts(0).isVolatile()
            ? written.template()
            : "coalesce(%1$s - (%1$s - ?1 / pow(%1$s, 2)) / 3, %1$s)".formatted(CUBE_ROOT);
    String real = "(" + call.conversions().cast(call.argument(0), "REAL").sql() + ")";
    return call.marked(call.fill(template, index -> real));
  }

  /**
   * Returns the template for {@code trunc(x, digits)}. The scaled value is rounded to 15 digits
   * before truncation, because in floating point 19.99 * 100 is slightly below 1999.
   */
  private static String truncate() {
    String units = "trunc(CAST(printf('%.15g', ?1 * pow(10, ?2)) AS REAL))";
    return "CASE WHEN ?1 + ?2 IS NULL THEN NULL WHEN typeof(?1) = 'integer' AND ?2 < 0 THEN"
        + " ?1 - ?1 % CAST(pow(10, -?2) AS INTEGER) WHEN abs(?1 * pow(10, ?2)) >= 1e15 THEN ?1"
        + (" WHEN ?2 < 0 THEN " + units + " * pow(10, -?2)")
        + (" ELSE " + units + " / pow(10, ?2) END");
  }

  private static @Nullable String truncateOnce(List<Argument> arguments) {
    // printf() would turn NULL into 0, so 1e308 stands in for NULL.
    return arguments.size() == 1
        ? null
        : "CAST(trunc(nullif(CAST(printf('%.15g', coalesce(?1 * pow(10, ?2), 1e308)) AS REAL),"
            + " 1e308)) * pow(10, max(-?2, 0)) / pow(10, max(?2, 0)) AS REAL)";
  }
}
