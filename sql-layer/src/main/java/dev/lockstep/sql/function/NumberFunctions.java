package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.NUMBER;
import static dev.lockstep.sql.function.ResultType.NUMERIC;
import static dev.lockstep.sql.function.ResultType.REAL;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.SqlFunction.Volatility;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.List;

/** The functions of numbers. */
final class NumberFunctions {
  private static final String CUBE_ROOT = "(sign(?1) * pow(abs(?1), 1.0 / 3))";
  private static final String BUCKET = "floor(((?1 - ?2) * 1.0 * ?4) / (?3 - ?2))";

  static final List<SqlFunction> ALL =
      List.of(
          scalar("abs(x)", NUMBER, "The absolute value", "abs(price)", "abs(qty)", "abs(x)")
              .with(Rule.ABS),
          scalar("acos(x)", REAL, "The inverse cosine", "acos(x / 10)")
              .with(Rule.FINITE)
              .partlyPortable(),
          scalar("acosh(x)", REAL, "The inverse hyperbolic cosine", "acosh(qty + 10)")
              .with(Rule.FINITE)
              .partlyPortable(),
          scalar("asin(x)", REAL, "The inverse sine", "asin(x / 10)")
              .with(Rule.FINITE)
              .partlyPortable(),
          scalar("asinh(x)", REAL, "The inverse hyperbolic sine", "asinh(x)"),
          scalar("atan(x)", REAL, "The inverse tangent", "atan(x)"),
          scalar("atan2(y, x)", REAL, "The angle of a point", "atan2(qty, x)"),
          scalar("atanh(x)", REAL, "The inverse hyperbolic tangent", "atanh(x / 10)")
              .with(Rule.FINITE)
              .partlyPortable(),
          scalar("cbrt(x)", REAL, "The cube root", "cbrt(x)", "cbrt(qty * 1000)")
              .inSqliteMode(CUBE_ROOT)
              .ifVolatile(
                  arguments -> arguments.get(0).isNeverNegative() ? "pow(?1, 1.0 / 3)" : null)
              .expandedBy(NumberFunctions::cubeRoot),
          scalar("ceil ceiling(x)", NUMBER, "Rounds up", "ceil(price)", "ceiling(x)")
              .with(Rule.CEIL),
          scalar("cos(x)", REAL, "The cosine", "cos(x)"),
          scalar("cosh(x)", REAL, "The hyperbolic cosine", "cosh(x)"),
          scalar("cot(x)", REAL, "The cotangent", "cot(qty + 0.5)")
              .inSqliteMode("(1.0 / tan(?1))")
              // Unlike a division, the power is infinite at 0.
              .verbatim("pow(tan(?1), -1)"),
          scalar("degrees(x)", REAL, "Radians as degrees", "degrees(x)")
              .with(Rule.FINITE)
              .partlyPortable(),
          transcendental("exp(x)", "e to the power of x", "exp(x)"),
          scalar(
                  "floor(x[, unit])",
                  NUMBER,
                  "Rounds down. `floor(due TO MONTH)` gives a date's text",
                  "floor(price)",
                  "floor(x)",
                  "floor(seen TO MONTH)")
              .expandedBy(call -> call.size() == 1 ? null : DateUnits.floor(call))
              .with(Rule.FLOOR),
          transcendental("ln(x)", "The natural logarithm", "ln(qty + 10)"),
          transcendental(
              "log(x[, y])",
              "The logarithm of x to base 10, or of y to base x",
              "log(qty + 10)",
              "log(2.0, qty + 10)"),
          transcendental("log10(x)", "The logarithm to base 10", "log10(qty + 10)"),
          scalar("log2(x)", REAL, "The logarithm to base 2", "log2(qty + 10)"),
          scalar(
                  "mod(x, y)",
                  NUMBER,
                  "The remainder, with the sign of x",
                  "mod(qty, 2)",
                  "mod(price, -3)")
              .with(Rule.MOD)
              .partlyPortable(),
          scalar("pi()", REAL, "The number π", "pi()"),
          transcendental(
              "power pow(x, y)",
              "x to the power of y",
              "power(x, 2)",
              "pow(2, qty)",
              "power(price, 2)"),
          scalar("radians(x)", REAL, "Degrees as radians", "radians(x)"),
          scalar("random()", REAL, "A random number from 0 to below 1", "random() < 1")
              .with(Rule.RANDOM)
              .with(Volatility.RANDOM),
          scalar(
                  "round(x[, digits])",
                  NUMBER,
                  "Rounds to so many decimal places",
                  "round(price, 1)",
                  "round(price)",
                  "round(x)",
                  "round(price, qty)")
              .with(Rule.ROUND)
              .partlyPortable(),
          scalar("sign(x)", NUMERIC, "-1, 0 or 1", "sign(price)", "sign(x)").with(Rule.SIGN),
          scalar("sin(x)", REAL, "The sine", "sin(x)"),
          scalar("sinh(x)", REAL, "The hyperbolic sine", "sinh(x)"),
          transcendental("sqrt(x)", "The square root", "sqrt(abs(x))"),
          scalar("square(x)", ANY, "x times x", "square(qty)").notIndexable(),
          scalar("tan(x)", REAL, "The tangent", "tan(x)"),
          scalar("tanh(x)", REAL, "The hyperbolic tangent", "tanh(x)"),
          scalar(
                  "trunc truncate(x[, digits])",
                  NUMBER,
                  "Rounds toward zero",
                  "trunc(price, 1)",
                  "trunc(x)",
                  "trunc(price, qty)")
              .inSqliteMode("trunc(?1)", truncate())
              .ifVolatile(NumberFunctions::truncateOnce)
              .prefixed()
              .with(Rule.TRUNC)
              .partlyPortable(),
          scalar(
                  "width_bucket(x, low, high, n)",
                  INTEGER,
                  "Which of n equal ranges holds x",
                  "width_bucket(price, 0, 20, 4)",
                  "width_bucket(qty, 7, -3, 5)")
              .template(
                  "CASE WHEN ?1 < min(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN 0 ELSE ?4 + 1 END"
                      + " WHEN ?1 >= max(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN ?4 + 1 ELSE"
                      + " CASE WHEN ?1 = ?2 THEN 1 ELSE 0 END END"
                      + (" ELSE CAST(" + BUCKET + " AS INTEGER) + 1 END"))
              .ifVolatile(arguments -> "(CAST(max(-1, min(?4, " + BUCKET + ")) AS INTEGER) + 1)")
              .expandedBy(NumberFunctions::bucket)
              .nodesOnly());

  private NumberFunctions() {}

  private static SqlFunction transcendental(
      String signature, String description, String... examples) {
    return scalar(signature, NUMBER, description, examples)
        .with(Rule.TRANSCENDENTAL)
        .partlyPortable();
  }

  /** Refuses empty ranges, and gives NULL for an unknown count, as PostgreSQL does. */
  private static String bucket(Call call) throws StatementException {
    String failure =
        new InvalidValueException(
                SqlState.INVALID_PARAMETER_VALUE.code(),
                "width_bucket() needs two different bounds and a positive count")
            .raisingSql();
    return call.fill(
        "CASE WHEN ?4 <= 0 OR ?2 = ?3 THEN %s WHEN ?4 IS NOT NULL THEN %s END"
            .formatted(Verbatim.typed(failure, INTEGER), call.template()));
  }

  /** Adds one step of Newton's method, without which the root of 1000 is slightly below 10. */
  private static String cubeRoot(Call call) throws StatementException {
    return call.fillWithFloats(
        call.argument(0).isVolatile()
            ? call.template()
            : "coalesce(%1$s - (%1$s - ?1 / pow(%1$s, 2)) / 3, %1$s)".formatted(CUBE_ROOT));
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

  private static String truncateOnce(List<Argument> arguments) {
    // printf() would turn NULL into 0, so 1e308 stands in for NULL.
    return arguments.size() == 1
        ? null
        : "CAST(trunc(nullif(CAST(printf('%.15g', coalesce(?1 * pow(10, ?2), 1e308)) AS REAL),"
            + " 1e308)) * pow(10, max(-?2, 0)) / pow(10, max(?2, 0)) AS REAL)";
  }
}
