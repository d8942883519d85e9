package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An arithmetic expression that must be computed exactly, without floating-point errors. It is kept
 * in two alternative SQL forms. For {@code price * qty}, where the price has two decimal places,
 * they are:
 *
 * <ul>
 *   <li>the <em>units</em> form, which uses scaled integers such as cents: {@code CAST(round(price
 *       * 100) AS INTEGER) * qty}. It is fast and needs no Lockstep functions, but supports only
 *       operations such as sums and products, on operands of known scale;
 *   <li>the <em>formula</em> form, in postfix notation: {@code lockstep_number('d i *', price,
 *       qty)}. It supports all operations.
 * </ul>
 *
 * @param units the SQL of the units form, which yields the value times 10^scale; null if that form
 *     is unavailable
 * @param mayOverflow whether an intermediate result of the units form may exceed 64 bits, in which
 *     case SQLite switches to a REAL
 * @param repeatable whether the SQL may be duplicated; see {@link Operand#isRepeatable}
 */
public record Calculation(
    SqlType type,
    String formula,
    List<String> arguments,
    @Nullable String units,
    boolean mayOverflow,
    boolean repeatable) {

  /**
   * The type name that marks the conversion of a decimal to a scaled integer, as in {@code
   * CAST(round(price * 100) AS LOCKSTEP_INTEGER_UNITS(2))}. The number in parentheses records the
   * scale for which the SQL was generated.
   */
  public static final String UNITS_TYPE = "LOCKSTEP_INTEGER_UNITS";

  /** An SQL expression that fails with "integer overflow" in every build of SQLite. */
  public static final String OVERFLOW = "abs(-9223372036854775808)";

  private static final int UNITS_SCALE_MAX = 12;

  private static final Pattern SCALE = Pattern.compile(":\\d+");

  /**
   * The maximum number of arguments in a lockstep_number() call that may still be merged with
   * another call. For example, {@code a * b + c * d} merges the calls for the two products. The
   * limit keeps the merged call within the argument limits of SQLite and of lockstep_number().
   */
  private static final int ARGUMENTS_MAX = 45;

  private static final int FORMULA_CHARACTERS_MAX = 1500;

  public Calculation {
    if (type.scale() < 0 || type.scale() > UNITS_SCALE_MAX) {
      units = null;
    } else {
      mayOverflow |=
          type.magnitude().movePointRight(type.scale()).compareTo(SqlType.LONG_MAGNITUDE) > 0;
    }
  }

  /**
   * Converts an operand to a calculation. If the operand is itself the result of a calculation, as
   * {@code a * b} is in {@code a * b + c}, returns that calculation so that it can be extended,
   * unless it is already too large.
   */
  public static Calculation of(Operand operand) {
    Calculation before = operand.calculation();
    if (before != null
        && before.arguments.size() <= ARGUMENTS_MAX
        && before.plainFormula().length() <= FORMULA_CHARACTERS_MAX) {
      return before;
    } else if (operand.literal() instanceof Number number) {
      return constant(number);
    }
    SqlType type = operand.type();
    String letter =
        switch (type.kind()) {
          case BOOLEAN, INTEGER -> "i";
          case DECIMAL -> letterOf(type);
          case REAL -> "f";
          default -> "x";
        };
    if (operand.wide() != null) {
      return ofWide(operand.wide(), type, false);
    }
    return new Calculation(
        type.isNumber() ? type : SqlType.DYNAMIC,
        letter,
        List.of(operand.sql()),
        unitsOf(operand),
        false,
        operand.isRepeatable());
  }

  private static String letterOf(SqlType decimal) {
    return decimal.scale() < 0 ? "q" : "d:" + decimal.scale();
  }

  /**
   * Returns the calculation for SQL that gives a {@code WideDecimal}. The units of a large value
   * are a REAL, as after an overflow.
   *
   * @param repeatable whether the SQL is cheap enough to be written several times
   */
  public static Calculation ofWide(String sql, SqlType type, boolean repeatable) {
    String units = null;
    if (repeatable && type.scale() >= 0 && type.scale() <= UNITS_SCALE_MAX) {
      units =
          "CASE WHEN %s THEN %s WHEN %s NOTNULL THEN 1e19 END"
              .formatted(
                  hasDigitsAtMost(sql, type, type.scale() == 0 ? 18 : Decimals.DIGITS_MAX),
                  unitsOf(sql, type),
                  sql);
    }
    return new Calculation(type, letterOf(type), List.of(sql), units, true, repeatable);
  }

  /**
   * Returns the condition that a {@code WideDecimal} is a number whose units have so many digits.
   */
  public static String hasDigitsAtMost(String sql, SqlType type, int digits) {
    String bound = type.scale() == 0 ? powerOfTen(digits) : "1e" + (digits - type.scale());
    return sql + " BETWEEN -" + bound + " AND " + bound;
  }

  private static @Nullable String unitsOf(Operand operand) {
    SqlType type = operand.type();
    if (type.isInteger()) {
      return "(" + operand.sql() + ")";
    } else if (!type.is(Kind.DECIMAL) || type.scale() < 0 || !isRepresentable(type)) {
      return null;
    }
    return unitsOf(operand.sql(), type);
  }

  /** Returns the units of a number, which must have at most 15 digits with its trailing zeros. */
  public static String unitsOf(String sql, SqlType type) {
    String whole =
        type.scale() == 0 ? sql : "round((" + sql + ") * " + powerOfTen(type.scale()) + ")";
    return "CAST(" + whole + " AS " + UNITS_TYPE + "(" + type.scale() + "))";
  }

  /** Returns the calculation for a constant, which must be a Long or a BigDecimal. */
  public static Calculation constant(Number number) {
    BigDecimal value =
        number instanceof BigDecimal decimal ? decimal : BigDecimal.valueOf(number.longValue());
    int bits = value.unscaledValue().bitLength();
    SqlType type = NumberTypes.of(number);
    String point = type.is(Kind.DECIMAL) && value.scale() == 0 ? "." : "";
    String units = bits < Long.SIZE ? value.unscaledValue().toString() : null;
    return new Calculation(type, value.toPlainString() + point, List.of(), units, false, true);
  }

  /**
   * Creates a calculation from SQL that yields a scaled integer. For example, if {@code term} has
   * scale 2, {@code units} yields cents and the calculation's value is {@code units / 100}.
   */
  public static Calculation ofUnits(String units, SqlType term, boolean repeatable) {
    int scale = term.scale();
    String unit = scale == 0 ? "1." : BigDecimal.ONE.movePointLeft(scale).toPlainString();
    SqlType type =
        SqlType.decimal(scale, SqlType.LONG_MAGNITUDE.movePointLeft(scale))
            .with(Trait.MIXED_SCALE, term.hasMixedScale());
    return new Calculation(type, "i " + unit + " *", List.of(units), units, true, repeatable);
  }

  /**
   * Returns the calculation {@code this operator right}, where the operator is one of {@code + - *
   * / %}.
   */
  public Calculation apply(String operator, Calculation right) {
    SqlType result = NumberTypes.arithmetic(operator, type, right.type);
    String combined = null;
    if (units != null && right.units != null && result.scale() >= 0) {
      int scale = result.scale();
      if (operator.equals("*")) {
        combined = "(" + units + " * " + right.units + ")";
      } else if (operator.equals("+") || operator.equals("-") || right.isNonZeroConstant()) {
        combined = "(" + unitsAt(scale) + " " + operator + " " + right.unitsAt(scale) + ")";
      }
    }
    return then(right, operator, result, combined);
  }

  /**
   * Returns whether this is a constant by which division cannot fail. That excludes 0, and also -1,
   * which can cause an overflow.
   */
  public boolean isNonZeroConstant() {
    return arguments.isEmpty()
        && !formula.contains(" ")
        && !formula.equals("-1")
        && type.magnitude().signum() != 0;
  }

  /**
   * Returns this calculation rounded or truncated to {@code digits} decimal places.
   *
   * @param step {@code round} or {@code trunc}
   */
  public Calculation toScale(String step, long digits) {
    if (digits < 0 || digits > NumberTypes.SCALE_MAX) {
      return then(constant(digits), step, SqlType.NUMERIC, null);
    }
    int scale = (int) digits;
    String rounded = null;
    if (units != null && scale >= type.scale()) {
      rounded = unitsAt(scale);
    } else if (units != null && step.equals("trunc")) {
      rounded = "(" + units + " / " + powerOfTen(type.scale() - scale) + ")";
    } else if (canRepeatUnits()) {
      String half = "5" + "0".repeat(type.scale() - scale - 1);
      rounded =
          "((%1$s + CASE WHEN %1$s < 0 THEN -%2$s ELSE %2$s END) / %3$s)"
              .formatted(units, half, powerOfTen(type.scale() - scale));
    }
    return then(constant(digits), step, NumberTypes.rounded(type, digits), rounded);
  }

  /** Says that the last step gives so many places, which decides the digits of a later quotient. */
  public Calculation withPlaces(int places) {
    return new Calculation(type, formula + ":" + places, arguments, units, mayOverflow, repeatable);
  }

  /** Returns this calculation after {@code floor} or {@code ceil}. */
  public Calculation toWhole(String step, SqlType result) {
    String whole = null;
    if (canRepeatUnits()) {
      String template =
          step.equals("floor")
              ? "((%1$s - CASE WHEN %1$s < 0 THEN %2$s - 1 ELSE 0 END) / %2$s)"
              : "((%1$s + CASE WHEN %1$s > 0 THEN %2$s - 1 ELSE 0 END) / %2$s)";
      whole = template.formatted(units, powerOfTen(type.scale()));
    }
    return then(step, result, whole);
  }

  /**
   * Returns a calculation that applies the binary operation {@code step}, such as {@code +}, to
   * this calculation and {@code right}.
   *
   * @param resultUnits SQL for the result as a scaled integer, or null if there is none
   */
  public Calculation then(
      Calculation right, String step, SqlType result, @Nullable String resultUnits) {
    return new Calculation(
        result,
        formula + " " + right.formula + " " + step,
        Stream.concat(arguments.stream(), right.arguments.stream()).toList(),
        resultUnits,
        mayOverflow || right.mayOverflow,
        repeatable && right.repeatable);
  }

  /**
   * Returns a calculation that applies the unary operation {@code step}, such as {@code abs}, to
   * this calculation.
   *
   * @param resultUnits SQL for the result as a scaled integer, or null if there is none
   */
  public Calculation then(String step, SqlType result, @Nullable String resultUnits) {
    return new Calculation(
        result, formula + " " + step, arguments, resultUnits, mayOverflow, repeatable);
  }

  /**
   * Generates the SQL for this calculation. Uses SQLite's fast integer arithmetic where possible,
   * and otherwise calls lockstep_number().
   *
   * @param portable whether the SQL is stored in the schema, where programs without Lockstep's
   *     functions should be able to evaluate it. An integer overflow then causes an error instead
   *     of falling back to lockstep_number()
   */
  public Operand write(@Nullable Bound node, boolean portable) {
    SqlType result = type;
    String sql = call();
    if (units != null && !mayOverflow && isRepresentable(type)) {
      sql = value();
    } else if (canRepeatUnits()) {
      sql = ifLong(portable ? OVERFLOW : sql);
      result = portable ? bounded() : type;
    }
    result = type.isInteger() ? bounded() : result;
    return new Operand(node, TypeMarker.around(sql, result), result).with(this);
  }

  /**
   * Returns the SQL of a lockstep_number() call for this calculation that skips the usual rounding
   * of a quotient to 15 digits.
   *
   * @param form {@code digits} if an aggregate uses the result, or {@code comparand} if a
   *     comparison does
   */
  public String unrounded(String form) {
    return then(form, type, null).call();
  }

  /**
   * Returns SQL for the value where the units form gives it, and otherwise evaluates {@code slow}.
   */
  public String ifLong(String slow) {
    return canRepeatUnits() ? ifLong(slow, value()) : slow;
  }

  /** Like {@link #ifLong(String)}, and gives a whole value as an integer. */
  String ifLongOrWhole(String slow) {
    if (!canRepeatUnits() || type.scale() == 0) {
      return ifLong(slow);
    }
    return ifLong(
        slow,
        "CASE WHEN %1$s %% %2$s = 0 THEN %1$s / %2$s ELSE %3$s END"
            .formatted(units, powerOfTen(type.scale()), value()));
  }

  /** Like {@link #ifLong(String)}, with other SQL for a value that the units form gives. */
  public String ifLong(String slow, String fast) {
    String isLong =
        type.scale() > 0 ? " OR abs(" + units + ") >= " + powerOfTen(Decimals.DIGITS_MAX) : "";
    return canRepeatUnits()
        ? "CASE WHEN typeof(%s) = 'real'%s THEN %s ELSE %s END".formatted(units, isLong, slow, fast)
        : slow;
  }

  private SqlType bounded() {
    return type.withMagnitude(type.magnitude().min(SqlType.shortMagnitude(type.scale())));
  }

  /** Whether the units form exists, and can be tested before it is used. */
  public boolean canRepeatUnits() {
    return units != null && repeatable && units.length() <= Operand.REPEATED_CHARACTERS_MAX;
  }

  /** Returns the SQL of the formula form. */
  public String call() {
    return callOf("lockstep_number", plainFormula());
  }

  /** Returns the formula as {@code lockstep_number()} takes it. */
  String plainFormula() {
    return SCALE.matcher(formula).replaceAll("");
  }

  /**
   * Returns a call of {@code lockstep_exact()}.
   *
   * @param ending says what is wanted, such as {@code value} or {@code head}
   */
  public String callFor(String ending) {
    // Trailing zeros show in a text, and decide how many digits a quotient has.
    boolean needsScales = formula.contains("/") || ending.equals("text");
    return callOf("lockstep_exact", (needsScales ? formula : plainFormula()) + " " + ending);
  }

  private String callOf(String function, String steps) {
    return Stream.concat(Stream.of("'" + steps + "'"), arguments.stream())
        .collect(Collectors.joining(", ", function + "(", ")"));
  }

  private String value() {
    String whole = Objects.requireNonNull(units);
    return type.scale() == 0 ? whole : whole + " / " + powerOfTen(type.scale()) + ".0";
  }

  /** Returns the units form for a scale that is not less than the own one. */
  public String unitsAt(int scale) {
    String whole = Objects.requireNonNull(units);
    return scale == type.scale()
        ? whole
        : "(" + whole + " * " + powerOfTen(scale - type.scale()) + ")";
  }

  /** Returns whether every value of the type converts to a scaled integer and back without loss. */
  private static boolean isRepresentable(SqlType type) {
    return type.magnitude().compareTo(SqlType.shortMagnitude(type.scale())) <= 0;
  }

  private static String powerOfTen(int exponent) {
    return "1" + "0".repeat(exponent);
  }
}
