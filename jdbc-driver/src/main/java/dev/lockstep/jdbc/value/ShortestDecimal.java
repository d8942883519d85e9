package dev.lockstep.jdbc.value;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Finds the shortest decimal that converts back to a given double. {@link Double#toString} does so
 * since Java 19, but older versions sometimes give extra digits: 1.6626049702991999E19 for
 * 1.66260497029920E19.
 */
final class ShortestDecimal {
  /** Decimals with up to this many digits survive a round trip through a double. */
  private static final int DIGITS = 15;

  private ShortestDecimal() {}

  /** Returns the shortest decimal for a value, which must be finite. */
  static BigDecimal of(double value) {
    BigDecimal decimal = BigDecimal.valueOf(value);
    for (int digits = DIGITS; digits < decimal.precision(); digits++) {
      BigDecimal shorter = decimal.round(new MathContext(digits));
      if (shorter.doubleValue() == value) {
        return shorter;
      }
    }
    return decimal;
  }
}
