package dev.lockstep.jdbc.value;

import java.math.BigDecimal;

/**
 * Formats a double as SQLite formats a REAL: always with a point, and with an exponent only if very
 * large or small. Uses the fewest digits that identify the value.
 */
final class RealText {
  /** The decimal exponents at which SQLite switches to scientific notation. */
  private static final int EXPONENT_MIN = -5;

  private static final int EXPONENT_MAX = 17;

  private RealText() {}

  static String of(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "Inf" : "-Inf";
    }
    if (value == 0) {
      return "0.0";
    }
    BigDecimal decimal = ShortestDecimal.of(value).stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent > EXPONENT_MIN && exponent < EXPONENT_MAX) {
      return decimal.scale() <= 0 ? decimal.toPlainString() + ".0" : decimal.toPlainString();
    }
    String digits = decimal.unscaledValue().abs().toString();
    return (value < 0 ? "-" : "")
        + digits.charAt(0)
        + "."
        + (digits.length() > 1 ? digits.substring(1) : "0")
        + "e"
        + (exponent < 0 ? "-" : "+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
