package dev.lockstep.importer.core;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Decides whether SQLite stores a number without loss: as a 64-bit integer, or as a double that
 * rounds back to the same digits.
 */
public final class ExactNumber {
  /** Every decimal with this many digits survives the conversion to a double. */
  private static final int DIGITS = 15;

  /** The maximum length of a number to parse, because parsing takes quadratic time. */
  private static final int CHARACTERS_MAX = 1_000;

  private ExactNumber() {}

  /**
   * Whether SQLite keeps all digits of a number.
   *
   * @param text an SQL literal
   */
  public static boolean isKept(String text) {
    if (text.length() <= DIGITS && text.indexOf('e') < 0 && text.indexOf('E') < 0) {
      return true;
    }
    if (text.length() > CHARACTERS_MAX) {
      return false;
    }
    BigDecimal value;
    try {
      value = new BigDecimal(text).stripTrailingZeros();
    } catch (NumberFormatException e) {
      // The exponent is out of range.
      return false;
    }
    double real = value.doubleValue();
    return isLong(value)
        || !Double.isInfinite(real)
            && new BigDecimal(real).round(new MathContext(value.precision())).compareTo(value) == 0;
  }

  private static boolean isLong(BigDecimal value) {
    return value.scale() <= 0
        && value.precision() - (long) value.scale() <= 19
        && value.toBigInteger().bitLength() < Long.SIZE;
  }

  /**
   * Converts the text of a number to the value to bind as a JDBC parameter. Short numbers and
   * 64-bit integers stay strings. Any other number becomes a double, because the driver may reject
   * a string with that many digits.
   *
   * @param text a number that SQLite stores exactly, or that may be rounded
   */
  public static Object given(String text) {
    if (text.length() <= DIGITS) {
      return text;
    }
    BigDecimal value = new BigDecimal(text).stripTrailingZeros();
    return isLong(value) ? value.toPlainString() : (Object) value.doubleValue();
  }
}
