package dev.lockstep.cli.importer.core;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Numbers that SQLite keeps: integers of 64 bits, and what programs write of a REAL, with however
 * many digits.
 */
public final class ExactNumber {
  /** Each decimal of so many digits comes back from the REAL that is nearest to it. */
  private static final int DIGITS = 15;

  /** Nobody means a number by more; the work grows with the square. */
  private static final int CHARACTERS_MAX = 1_000;

  private ExactNumber() {}

  /**
   * Whether the number is the same afterwards.
   *
   * @param text as SQLite writes numbers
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
      // Its exponent is beyond all numbers.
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
   * What is given to the driver, which keeps all digits of a long text or refuses it.
   *
   * @param text of a number that is kept, or may be rounded
   */
  public static Object given(String text) {
    if (text.length() <= DIGITS) {
      return text;
    }
    BigDecimal value = new BigDecimal(text).stripTrailingZeros();
    return isLong(value) ? value.toPlainString() : (Object) value.doubleValue();
  }
}
