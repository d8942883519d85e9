package dev.lockstep.sql.runtime.function;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Rounds a double to the fewest digits, from 15 to 17, that read back as the same double. */
final class ShortDecimal {
  /** Every decimal of this many digits survives the conversion to a double and back. */
  private static final int EXACT_DIGITS = 15;

  /** The number of significant decimal digits that is enough to tell any two doubles apart. */
  private static final int DIGITS_MAX = 17;

  private static final int FRACTION_BITS = 52;
  private static final long HIDDEN_BIT = 1L << FRACTION_BITS;

  private ShortDecimal() {}

  /** Returns the decimal for a finite value other than zero. It may have trailing zeros. */
  static BigDecimal of(double value) {
    double size = Math.abs(value);
    // Amounts of money and the like have at most four decimal places.
    long scaled = Math.round(value * 1e4);
    if (size < 1e11 && (double) scaled / 1e4 == value) {
      return BigDecimal.valueOf(scaled, 4);
    }
    return size >= 1e-4 && size < 1e11 ? inFixedPoint(value) : ofAnySize(value);
  }

  static BigDecimal ofAnySize(double value) {
    BigDecimal exact = new BigDecimal(value);
    for (int digits = EXACT_DIGITS; ; digits++) {
      BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (digits == DIGITS_MAX || Double.parseDouble(rounded.toString()) == value) {
        return rounded;
      }
    }
  }

  /**
   * Computes the same digits with integers. {@code value * 10^scale} equals {@code significand *
   * 5^scale / 2^shift}, whose numerator fits into 128 bits for values of moderate size.
   */
  private static BigDecimal inFixedPoint(double value) {
    long significand = (Double.doubleToLongBits(value) & (HIDDEN_BIT - 1)) | HIDDEN_BIT;
    long power = 625;
    for (int scale = 4; ; scale++, power *= 5) {
      int shift = FRACTION_BITS - Math.getExponent(value) - scale;
      long low = significand * power;
      long digits =
          (Math.multiplyHigh(significand, power) << (Long.SIZE - shift)) | (low >>> shift);
      if (digits < 100_000_000_000_000L) {
        continue;
      }
      long unit = 1L << shift;
      long rest = low & (unit - 1);
      boolean up = rest > unit / 2 || (rest == unit / 2 && digits % 2 == 1);
      // The numerators of neighbouring doubles are 5^scale apart.
      boolean readsBack = 2 * (up ? unit - rest : rest) < power;
      if (readsBack || digits >= 10_000_000_000_000_000L) {
        long rounded = up ? digits + 1 : digits;
        return BigDecimal.valueOf(value < 0 ? -rounded : rounded, scale);
      }
    }
  }
}
