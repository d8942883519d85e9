package dev.lockstep.sql.runtime.value;

import static dev.lockstep.sql.runtime.value.InvalidValueException.INVALID_TEXT;
import static dev.lockstep.sql.runtime.value.InvalidValueException.OUT_OF_RANGE;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * Converts between exact decimals and SQLite's numbers. It avoids {@code Double.toString} and
 * {@code BigDecimal.valueOf(double)}, whose results differ between JDKs.
 */
public final class Decimals {
  /** Every decimal of this many digits can be recovered from the nearest double. */
  public static final int DIGITS_MAX = 15;

  private static final MathContext DIGITS = new MathContext(DIGITS_MAX, RoundingMode.HALF_EVEN);
  private static final int LONG_DIGITS = 19;

  /**
   * The largest supported decimal exponent, positive or negative. Doubles have full precision in
   * this range.
   */
  static final int EXPONENT_MAX = 300;

  /**
   * Matches a decimal number. Digit counts are limited because parsing and rounding take quadratic
   * time.
   */
  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?(?:\\d{1,1000}+(?:\\.\\d{0,1000}+)?|\\.\\d{1,1000}+)(?:[eE][+-]?\\d{1,3})?");

  private static final double[] POWERS_OF_TEN = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6};
  private static final double UNITS_LIMIT = 1e15;

  private Decimals() {}

  /**
   * Converts a number or numeric string to a decimal. A double is rounded to 15 digits, as in
   * PostgreSQL.
   */
  public static BigDecimal of(Object value) throws InvalidValueException {
    if (value instanceof Long integer) {
      return BigDecimal.valueOf(integer.longValue());
    }
    if (value instanceof Double real) {
      return ofReal(real);
    }
    if (value instanceof BigDecimal decimal) {
      return decimal;
    }
    if (value instanceof String text && NUMBER.matcher(text.trim()).matches()) {
      return new BigDecimal(text.trim());
    }
    throw new InvalidValueException(INVALID_TEXT, "the value is not a number");
  }

  private static BigDecimal ofReal(double real) throws InvalidValueException {
    if (!Double.isFinite(real)) {
      throw new InvalidValueException(OUT_OF_RANGE, "the number is not finite");
    }
    for (int scale = 0; scale < POWERS_OF_TEN.length; scale++) {
      double units = Math.rint(real * POWERS_OF_TEN[scale]);
      if (Math.abs(units) < UNITS_LIMIT && units / POWERS_OF_TEN[scale] == real) {
        return BigDecimal.valueOf((long) units, scale);
      }
    }
    return new BigDecimal(real).round(DIGITS).stripTrailingZeros();
  }

  /**
   * Converts a decimal to the Long or Double that SQLite stores for it.
   *
   * @throws InvalidValueException with SQLSTATE 22003 if neither type can hold all of the decimal's
   *     digits
   */
  public static Object stored(BigDecimal decimal) throws InvalidValueException {
    BigDecimal stripped = decimal.stripTrailingZeros();
    if (isLong(stripped)) {
      return stripped.longValue();
    }
    if (stripped.precision() > DIGITS_MAX) {
      throw new InvalidValueException(
          OUT_OF_RANGE, "the number has more than " + DIGITS_MAX + " digits");
    }
    if (Math.abs(integerDigits(stripped)) > EXPONENT_MAX) {
      throw new InvalidValueException(OUT_OF_RANGE, "the number is out of range");
    }
    return nearestReal(stripped);
  }

  /**
   * Converts a decimal to a Long or Double for comparison with stored decimals, such that every
   * comparison gives the exact result. If the decimal has too many digits to be stored, returns a
   * double that lies strictly between the two nearest storable decimals.
   */
  static Object comparable(BigDecimal decimal) throws InvalidValueException {
    BigDecimal stripped = decimal.stripTrailingZeros();
    int integerDigits = integerDigits(stripped);
    if (integerDigits > LONG_DIGITS && stripped.precision() <= DIGITS_MAX) {
      return nearestReal(stripped);
    }
    boolean amongLongs = integerDigits > DIGITS_MAX && integerDigits <= LONG_DIGITS;
    if (stripped.precision() <= DIGITS_MAX || amongLongs) {
      return stored(stripped);
    }
    return Math.nextUp(
        nearestReal(stripped.round(new MathContext(DIGITS_MAX, RoundingMode.FLOOR))));
  }

  public static double nearestReal(BigDecimal decimal) {
    int scale = decimal.scale();
    return decimal.precision() <= DIGITS_MAX && scale >= 0 && scale < POWERS_OF_TEN.length
        ? (double) decimal.scaleByPowerOfTen(scale).longValue() / POWERS_OF_TEN[scale]
        : Double.parseDouble(decimal.toString());
  }

  /** Returns a short decimal that converts back to exactly the given finite double. */
  static BigDecimal roundTrip(double real) {
    BigDecimal exact = new BigDecimal(real);
    for (int digits = DIGITS_MAX; ; digits++) {
      BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (nearestReal(rounded) == real) {
        return rounded.stripTrailingZeros();
      }
    }
  }

  /** Formats a floating-point number as PostgreSQL does: {@code 2}, {@code 0.1}, {@code 1e+15}. */
  public static String realText(double real) {
    if (Double.isInfinite(real)) {
      return real > 0 ? "Infinity" : "-Infinity";
    }
    BigDecimal decimal = roundTrip(real);
    int exponent = integerDigits(decimal) - 1;
    if (exponent >= -4 && exponent < DIGITS_MAX) {
      return decimal.toPlainString();
    }
    return decimal.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  /** Whether a decimal has no digits after the point, and fits 64 bits. */
  static boolean isLong(BigDecimal decimal) {
    int digits = integerDigits(decimal);
    return decimal.scale() <= 0
        && (digits < LONG_DIGITS
            || (digits == LONG_DIGITS && decimal.toBigInteger().bitLength() < Long.SIZE));
  }

  /**
   * Returns the number of digits before the decimal point: 2 for 12.5, 0 for 0.5, and -1 for 0.05.
   */
  static int integerDigits(BigDecimal decimal) {
    return decimal.precision() - decimal.scale();
  }
}
