package dev.lockstep.sql.runtime.value;

import static dev.lockstep.sql.runtime.value.InvalidValueException.OUT_OF_RANGE;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * The form in which SQLite holds a decimal of any length. A <em>short</em> value, which has up to
 * 15 digits or is an integer of 64 bits, is a number. A <em>long</em> one is the text of its
 * digits, without trailing zeros after the point. So equal values are stored alike.
 *
 * <p>SQLite sorts all texts after all numbers. The pair of {@link #head} and {@link #tail} gives
 * the true order. Columns and indexes hold these forms, so they never change.
 */
public final class WideDecimal {
  /** The most digits before the point, and the most after it. */
  public static final int DIGITS_MAX = 1000;

  /** Stands for the head and the tail, which a column's companion index holds. */
  public static final TypeKey KEY = TypeKey.of("lockstep_exact").indexed();

  private static final MathContext SHORT_FLOOR =
      new MathContext(Decimals.DIGITS_MAX, RoundingMode.FLOOR);
  private static final Pattern DIGITS = Pattern.compile("[+-]?\\d++\\.?\\d*+(?:[eE][+-]?\\d++)?");
  private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  /** These lie above all short values, and between zero and all positive ones. */
  private static final double HUGE = 1e305;

  private static final double TINY = 1e-305;

  /** Gives each exponent in a key four digits. */
  private static final int EXPONENT_BIAS = 5000;

  private WideDecimal() {}

  /** Returns a Long, a Double or a String. Fails with 22003 beyond {@link #DIGITS_MAX}. */
  public static Object stored(BigDecimal decimal) throws InvalidValueException {
    BigDecimal value = checked(decimal);
    return isShort(value) ? Decimals.stored(value) : value.toPlainString();
  }

  /** Whether one of SQLite's numbers can hold a decimal. */
  public static boolean isShort(BigDecimal decimal) {
    BigDecimal value = decimal.stripTrailingZeros();
    return Decimals.isLong(value)
        || (value.precision() <= Decimals.DIGITS_MAX
            && Math.abs(Decimals.integerDigits(value)) <= Decimals.EXPONENT_MAX);
  }

  private static BigDecimal checked(BigDecimal decimal) throws InvalidValueException {
    BigDecimal value = decimal.stripTrailingZeros();
    if (value.scale() > DIGITS_MAX || Decimals.integerDigits(value) > DIGITS_MAX) {
      throw tooLong();
    }
    return value;
  }

  /** Returns the error for a number beyond {@link #DIGITS_MAX}. */
  public static InvalidValueException tooLong() {
    return new InvalidValueException(
        OUT_OF_RANGE,
        "the number has more than " + DIGITS_MAX + " digits before or after the point");
  }

  /** Reads a number or a text. A text of too many digits is refused without being parsed. */
  static BigDecimal of(Object value) throws InvalidValueException {
    try {
      return Decimals.of(value);
    } catch (InvalidValueException e) {
      throw value instanceof String text && DIGITS.matcher(text).matches() ? tooLong() : e;
    }
  }

  /** Returns a number that is not above the value, and not below any short value that is. */
  public static Object head(BigDecimal value) throws InvalidValueException {
    if (isShort(value)) {
      return Decimals.stored(value);
    }
    int digits = Decimals.integerDigits(value);
    BigDecimal whole = value.setScale(0, RoundingMode.FLOOR);
    BigDecimal floor =
        digits >= Decimals.DIGITS_MAX && Decimals.isLong(whole) ? whole : value.round(SHORT_FLOOR);
    if (value.compareTo(LONG_MAX) > 0) {
      floor = floor.max(LONG_MAX);
    }
    if (isShort(floor)) {
      return Decimals.stored(floor);
    }
    return digits > 0 ? value.signum() * HUGE : value.signum() > 0 ? 0.0 : -TINY;
  }

  /** Returns a text that orders the values with one head. It is empty for a short value. */
  public static String tail(BigDecimal value) {
    return isShort(value) ? "" : key(value);
  }

  /**
   * Returns a text that sorts as the value does: a letter for the sign, the exponent and the
   * digits. A negative value has their complements, and ends in a character above all digits.
   */
  public static String key(BigDecimal decimal) {
    if (decimal.signum() == 0) {
      return "O";
    }
    BigDecimal value = decimal.stripTrailingZeros();
    // Unlike a BigInteger, a BigDecimal prints up to 18 digits without dividing arrays.
    String digits =
        (EXPONENT_BIAS + Decimals.integerDigits(value))
            + value.abs().scaleByPowerOfTen(value.scale()).toString();
    return value.signum() > 0 ? "P" + digits : "N" + complement(digits) + "~";
  }

  /** Returns the value of a {@link #key}. */
  public static BigDecimal ofKey(String key) throws InvalidValueException {
    if (key.equals("O")) {
      return BigDecimal.ZERO;
    } else if (!key.matches("P\\d{5,2004}|N\\d{5,2004}~")) {
      throw new InvalidValueException(InvalidValueException.INVALID_TEXT, "no key of a decimal");
    }
    boolean isNegative = key.startsWith("N");
    String digits = isNegative ? complement(key.substring(1, key.length() - 1)) : key.substring(1);
    return new BigDecimal((isNegative ? "-0." : "0.") + digits.substring(4))
        .scaleByPowerOfTen(Integer.parseInt(digits.substring(0, 4)) - EXPONENT_BIAS);
  }

  private static String complement(String digits) {
    StringBuilder complement = new StringBuilder(digits.length());
    digits.chars().forEach(digit -> complement.append((char) ('9' - digit + '0')));
    return complement.toString();
  }
}
