package dev.lockstep.sql.runtime.value;

import java.util.HexFormat;

/**
 * The form in which a bound floating-point number reaches {@code lockstep_number()}: a text with
 * the number's 64 bits. That function would take a plain REAL such as 0.1 for a decimal. The log
 * holds this form, so it must not change.
 */
public final class FloatArgument {
  private static final String PREFIX = "lockstep_double:";
  private static final int LENGTH = PREFIX.length() + 2 * Double.BYTES;

  private FloatArgument() {}

  static String encode(double real) {
    return PREFIX + HexFormat.of().toHexDigits(Double.doubleToLongBits(real));
  }

  public static boolean isEncoded(String text) {
    return text.length() == LENGTH
        && text.startsWith(PREFIX)
        && text.chars().skip(PREFIX.length()).allMatch(HexFormat::isHexDigit);
  }

  public static double decode(String text) {
    return Double.longBitsToDouble(HexFormat.fromHexDigitsToLong(text, PREFIX.length(), LENGTH));
  }
}
