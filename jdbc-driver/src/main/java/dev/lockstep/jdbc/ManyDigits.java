package dev.lockstep.jdbc;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Numbers with thousands of digits, which applications hand over by mistake, in the time of their
 * length. Java takes a division for each zero at their end, and the square of the length to read
 * them.
 */
final class ManyDigits {
  /** A REAL is found by so many at most, and whether anything but zeros follows. */
  private static final int THAT_COUNT = 800;

  private static final int FEW = 50;

  private ManyDigits() {}

  /** As {@link BigDecimal#stripTrailingZeros}. */
  static BigDecimal withoutZeros(BigDecimal value) {
    if (value.precision() <= FEW || value.unscaledValue().testBit(0)) {
      return value.stripTrailingZeros();
    }
    BigInteger digits = value.unscaledValue();
    long scale = value.scale();
    int zerosMax = value.precision() - 1;
    for (int zeros = Integer.highestOneBit(zerosMax); zeros > 0; zeros >>= 1) {
      if (digits.getLowestSetBit() < zeros) {
        // 10 to the n has n factors of two.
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
   * A number that compares with all numbers of SQLite as the text's does, and has the same nearest
   * REAL.
   *
   * @throws NumberFormatException if it is none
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
}
