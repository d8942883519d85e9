package dev.lockstep.jdbc.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * Fast operations on numbers with thousands of digits, which applications pass by mistake. {@link
 * BigDecimal} is too slow for such numbers: parsing takes quadratic time, and stripping trailing
 * zeros takes one division per zero.
 */
final class LargeDecimals {
  /**
   * The number of leading digits that are kept when a long number is parsed. To round the number to
   * a double correctly, it is enough to know these digits and whether any later digit is nonzero.
   */
  private static final int THAT_COUNT = 800;

  private static final int FEW = 50;

  private LargeDecimals() {}

  /** Equivalent to {@link BigDecimal#stripTrailingZeros}, but fast for long numbers. */
  static BigDecimal withoutZeros(BigDecimal value) {
    if (value.precision() <= FEW || value.unscaledValue().testBit(0)) {
      return value.stripTrailingZeros();
    }
    BigInteger digits = value.unscaledValue();
    long scale = value.scale();
    int zerosMax = value.precision() - 1;
    for (int zeros = Integer.highestOneBit(zerosMax); zeros > 0; zeros >>= 1) {
      if (digits.getLowestSetBit() < zeros) {
        // A number that is not divisible by 2^n cannot be divisible by 10^n, so skip the division.
        continue;
      }
      BigInteger[] divided = digits.divideAndRemainder(BigInteger.TEN.pow(zeros));
      if (divided[1].signum() == 0) {
        digits = divided[0];
        scale -= zeros;
      }
    }
    return scale < Integer.MIN_VALUE
        ? value.stripTrailingZeros()
        : new BigDecimal(digits, (int) scale);
  }

  /**
   * Parses a number, shortening it if it has more than 800 digits. SQLite cannot notice the
   * difference: the result rounds to the same double as the exact number, and comparisons with any
   * long or double have the same outcome.
   *
   * @throws NumberFormatException if the text is not a number
   */
  static BigDecimal near(String text) {
    if (text.length() <= THAT_COUNT) {
      return new BigDecimal(text);
    }
    int end = Math.max(text.indexOf('e'), text.indexOf('E'));
    long exponent = end < 0 ? 0 : Long.parseLong(text.substring(end + 1));
    boolean signed = text.charAt(0) == '-' || text.charAt(0) == '+';
    StringBuilder digits = new StringBuilder(THAT_COUNT + 2);
    boolean point = false;
    boolean more = false;
    for (int i = signed ? 1 : 0; i < (end < 0 ? text.length() : end); i++) {
      char c = text.charAt(i);
      if (c == '.' && !point) {
        point = true;
      } else if (c < '0' || c > '9') {
        throw new NumberFormatException("not a digit: " + c);
      } else if (digits.length() < THAT_COUNT) {
        if (c != '0' || digits.length() > 0) {
          digits.append(c);
        }
        exponent -= point ? 1 : 0;
      } else {
        more |= c != '0';
        exponent += point ? 0 : 1;
      }
    }
    if (more) {
      digits.append('1');
      exponent--;
    }
    if (Math.abs(exponent) > Integer.MAX_VALUE) {
      throw new NumberFormatException("exponent out of range");
    }
    BigInteger unscaled =
        digits.length() == 0 ? BigInteger.ZERO : new BigInteger(digits.toString());
    return new BigDecimal(text.charAt(0) == '-' ? unscaled.negate() : unscaled, (int) -exponent);
  }

  /**
   * Rounds like {@link BigDecimal#setScale}, but returns zero directly for a tiny value such as
   * 1e-999999999, for which setScale would compute a huge divisor. The mode must round toward zero
   * or to the nearest value.
   */
  static BigDecimal round(BigDecimal value, int scale, RoundingMode mode) {
    boolean vanishes = (long) value.scale() - value.precision() > scale;
    return (vanishes ? BigDecimal.ZERO : value).setScale(scale, mode);
  }
}
