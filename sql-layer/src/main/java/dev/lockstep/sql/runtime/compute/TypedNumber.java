package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.FloatArgument;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

/**
 * An intermediate result of a calculation, with PostgreSQL's arithmetic for its type.
 *
 * @param value the exact value, even of a floating-point number
 * @param approximate whether an earlier operation may have lost digits, which permits rounding the
 *     final result
 */
record TypedNumber(Kind kind, BigDecimal value, boolean approximate) {
  /**
   * The numeric types, from narrowest to widest. A result has the wider type of its two operands.
   */
  enum Kind {
    INTEGER,
    /**
     * A number that turned out to be a decimal only at run time. It is passed to SQLite as a REAL
     * even if it is whole, so that it is not later mistaken for an integer.
     */
    DYNAMIC_DECIMAL,
    DECIMAL,
    FLOAT
  }

  private static final MathContext RESULT_DIGITS =
      new MathContext(Decimals.DIGITS_MAX, RoundingMode.HALF_UP);

  /**
   * The maximum precision and scale of an intermediate result, which bounds an operation's cost.
   */
  private static final int DIGITS_MAX = 2000;

  /**
   * A decimal with at least this many significant digits is assumed to be the rounded result of a
   * division. Such a result has 15 digits, but trailing zeros may have been stripped.
   */
  private static final int QUOTIENT_DIGITS_MIN = 11;

  /** Amounts of money and seconds are exact with up to this many decimal places. */
  private static final int EXACT_SCALE_MAX = 6;

  static TypedNumber integer(long value) {
    return new TypedNumber(Kind.INTEGER, BigDecimal.valueOf(value), false);
  }

  /**
   * Wraps the value of an integer expression. Fails for a REAL, which SQLite produces on overflow.
   */
  static TypedNumber ofInteger(Object value) throws InvalidValueException {
    if (value instanceof Long integer) {
      return integer(integer);
    }
    throw outOfRange("integer overflow");
  }

  static TypedNumber ofDecimal(Object value) throws InvalidValueException {
    return new TypedNumber(Kind.DECIMAL, Decimals.of(value), false);
  }

  /**
   * Wraps a decimal that has no declared scale, and marks it as approximate if it looks like the
   * rounded result of a division.
   */
  static TypedNumber ofUnscaled(Object value) throws InvalidValueException {
    BigDecimal decimal = Decimals.of(value);
    return new TypedNumber(Kind.DECIMAL, decimal, looksRounded(decimal));
  }

  static TypedNumber ofFloat(Object value) throws InvalidValueException {
    double real = value instanceof Double given ? given : toDouble(Decimals.of(value));
    if (!Double.isFinite(real)) {
      throw outOfRange("the number is not finite");
    }
    return new TypedNumber(Kind.FLOAT, new BigDecimal(real), true);
  }

  /**
   * Wraps a value that has no declared type, such as a parameter. The numeric type is inferred from
   * the value.
   */
  static TypedNumber ofAny(Object value) throws InvalidValueException {
    if (value instanceof Long integer) {
      return integer(integer);
    } else if (value instanceof String text && FloatArgument.isEncoded(text)) {
      return ofFloat(FloatArgument.decode(text));
    }
    BigDecimal decimal = Decimals.of(value);
    if (value instanceof Double real && toDouble(decimal) != real) {
      return ofFloat(real);
    }
    return value instanceof String && decimal.scale() == 0 && fitsLong(decimal)
        ? integer(decimal.longValue())
        : new TypedNumber(Kind.DYNAMIC_DECIMAL, decimal, looksRounded(decimal));
  }

  private static boolean looksRounded(BigDecimal decimal) {
    return decimal.scale() > 0 && decimal.precision() >= QUOTIENT_DIGITS_MIN;
  }

  /**
   * Returns the least and the greatest number that round to this one at 15 digits. Returns an empty
   * list if this number counts as exact: it is not marked as approximate, or has at most six
   * decimal places.
   */
  List<BigDecimal> boundsBeforeRounding() {
    if (!approximate || value.scale() <= EXACT_SCALE_MAX) {
      return List.of();
    }
    BigDecimal half =
        BigDecimal.valueOf(5, Decimals.DIGITS_MAX + 1 - value.precision() + value.scale());
    return List.of(value.subtract(half), value.add(half));
  }

  /** Applies one of {@code + - * / %}. */
  TypedNumber apply(char operator, TypedNumber right) throws InvalidValueException {
    if ((operator == '/' || operator == '%') && right.value.signum() == 0) {
      throw new InvalidValueException(SqlState.DIVISION_BY_ZERO.code(), "division by zero");
    }
    Kind wider = kind.compareTo(right.kind) > 0 ? kind : right.kind;
    if (wider == Kind.FLOAT) {
      return ofFloat(applyToFloats(operator, toDouble(value), toDouble(right.value)));
    }
    BigDecimal result =
        switch (operator) {
          case '+' -> value.add(right.value);
          case '-' -> value.subtract(right.value);
          case '*' -> value.multiply(right.value);
          case '%' -> value.subtract(wholeQuotient(right).multiply(right.value));
          default -> wider == Kind.INTEGER ? wholeQuotient(right) : quotient(value, right.value);
        };
    boolean divided = operator == '/' && wider != Kind.INTEGER;
    return new TypedNumber(wider, result, approximate || right.approximate || divided).checked();
  }

  private static double applyToFloats(char operator, double left, double right) {
    return switch (operator) {
      case '+' -> left + right;
      case '-' -> left - right;
      case '*' -> left * right;
      case '%' -> left % right;
      default -> left / right;
    };
  }

  private BigDecimal wholeQuotient(TypedNumber divisor) {
    return value.divide(divisor.value, 0, RoundingMode.DOWN);
  }

  /**
   * Divides two decimals, and rounds the quotient to as many decimal places as PostgreSQL would.
   * PostgreSQL keeps at least 16 significant digits, and counts digits in groups of four. The
   * rounding must match exactly, or expressions such as {@code floor(10 / 3.0 * 3)} would give
   * different results.
   */
  private static BigDecimal quotient(BigDecimal dividend, BigDecimal divisor) {
    int groups = groups(dividend) - groups(divisor);
    groups -= firstGroup(dividend) <= firstGroup(divisor) ? 1 : 0;
    int scale = Math.max(Math.max(16 - 4 * groups, 0), Math.max(dividend.scale(), divisor.scale()));
    return dividend.divide(divisor, scale, RoundingMode.HALF_UP);
  }

  private static int groups(BigDecimal number) {
    return number.signum() == 0 ? 0 : Math.floorDiv(number.precision() - number.scale() - 1, 4);
  }

  private static int firstGroup(BigDecimal number) {
    return number.abs().scaleByPowerOfTen(-4 * groups(number)).intValue();
  }

  TypedNumber negate() throws InvalidValueException {
    return new TypedNumber(kind, value.negate(), approximate).checked();
  }

  TypedNumber abs() throws InvalidValueException {
    return value.signum() < 0 ? negate() : this;
  }

  /**
   * Rounds to a whole number. For floating-point numbers, HALF_UP is replaced with HALF_EVEN, as in
   * PostgreSQL.
   */
  TypedNumber toWhole(RoundingMode mode) {
    boolean toEven = kind == Kind.FLOAT && mode == RoundingMode.HALF_UP;
    return new TypedNumber(kind, value.setScale(0, toEven ? RoundingMode.HALF_EVEN : mode), false);
  }

  /** Rounds to a decimal with {@code digits} fractional digits. */
  TypedNumber toScale(TypedNumber digits, RoundingMode mode) throws InvalidValueException {
    if (digits.value.abs().compareTo(BigDecimal.valueOf(DIGITS_MAX)) > 0) {
      throw outOfRange("cannot round to more than " + DIGITS_MAX + " digits");
    }
    BigDecimal decimal = kind == Kind.FLOAT ? Decimals.of(toDouble(value)) : value;
    return new TypedNumber(Kind.DECIMAL, decimal.setScale(digits.value.intValue(), mode), false);
  }

  private TypedNumber checked() throws InvalidValueException {
    if (kind == Kind.INTEGER && !fitsLong(value)) {
      throw outOfRange("integer overflow");
    }
    if (value.precision() > DIGITS_MAX || Math.abs(value.scale()) > DIGITS_MAX) {
      throw outOfRange("an intermediate result has more than " + DIGITS_MAX + " digits");
    }
    return this;
  }

  /**
   * Returns this number as a Long or Double for SQLite. Fails if an exact number would lose digits.
   */
  Object result() throws InvalidValueException {
    if (kind == Kind.INTEGER) {
      return value.longValue();
    } else if (kind == Kind.FLOAT) {
      return toDouble(value);
    }
    BigDecimal kept = approximate ? value.round(RESULT_DIGITS) : value;
    Object stored;
    try {
      stored = Decimals.stored(kept);
    } catch (InvalidValueException e) {
      throw outOfRange("cannot return a decimal exactly: " + e.getMessage() + "; use round()");
    }
    if (kind == Kind.DYNAMIC_DECIMAL && kept.precision() - kept.scale() <= Decimals.DIGITS_MAX) {
      return ((Number) stored).doubleValue();
    }
    return stored;
  }

  /** Returns this number as a decimal, with 15 digits if it is approximate and may be rounded. */
  BigDecimal decimal(boolean mayRound) throws InvalidValueException {
    if (kind == Kind.FLOAT) {
      return Decimals.of(toDouble(value));
    }
    return mayRound && approximate ? value.round(RESULT_DIGITS) : value;
  }

  private static boolean fitsLong(BigDecimal whole) {
    return whole.precision() < 19 || whole.toBigInteger().bitLength() < Long.SIZE;
  }

  private static double toDouble(BigDecimal decimal) {
    return Decimals.nearestReal(decimal);
  }

  private static InvalidValueException outOfRange(String message) {
    return new InvalidValueException(InvalidValueException.OUT_OF_RANGE, message);
  }
}
