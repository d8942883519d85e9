package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.Affinity;
import dev.lockstep.protocol.ValueInfo;
import dev.lockstep.protocol.WireNullability;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;

/**
 * A decimal statement parameter with so many digits that SQLite might lose some. The value to send
 * therefore depends on the target column: a TEXT column keeps all digits, but a numeric column
 * keeps only the precision of a double.
 *
 * @param value the number. A very long number may be shortened, but not enough to change a
 *     comparison with any long or double
 * @param text the number with all its digits
 * @param isText whether to send the value as a string unless the column type requires a number
 */
public record LongDecimal(BigDecimal value, String text, boolean isText) implements DependentValue {
  /** Decimals with up to this many digits survive a round trip through a REAL. */
  private static final int DIGITS_OF_A_REAL = 15;

  /**
   * The number of significant digits that survive when SQLite 3.54 converts a REAL to a string for
   * a TEXT column. SQLite prints 17 digits, but the last few may be rounding noise. The limit was
   * found by experiment, and holds only within the exponent and scale bounds below.
   */
  private static final int DIGITS_OF_A_TEXT = 13;

  private static final int EXPONENT_MIN = -2;
  private static final int EXPONENT_MAX = 18;
  private static final int SCALE_ALWAYS_KEPT = 5;

  /** The maximum length of a string that is treated as a possible number. */
  private static final int CHARACTERS_MAX = 10_000;

  private static final int SHOWN_MAX = 60;

  /** A REAL represents every integer up to this magnitude exactly. */
  private static final BigDecimal EXACT_INTEGER_MAX = BigDecimal.valueOf(1L << 53);

  private static final BigDecimal LONG_MIN = BigDecimal.valueOf(Long.MIN_VALUE);
  private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  LongDecimal(BigDecimal value) {
    this(value, value.toString(), false);
  }

  LongDecimal(BigInteger value) {
    this(new BigDecimal(value), value.toString(), true);
  }

  /**
   * Returns whether the decimal can be sent as a double (SQLite's REAL) without losing digits,
   * whatever the type of the target column.
   */
  static boolean isRealAnywhere(BigDecimal value) {
    BigDecimal stripped = LargeDecimals.withoutZeros(value);
    long exponent = (long) stripped.precision() - stripped.scale();
    return stripped.precision() <= DIGITS_OF_A_TEXT
        && (exponent >= EXPONENT_MIN || stripped.scale() <= SCALE_ALWAYS_KEPT)
        && exponent <= EXPONENT_MAX;
  }

  /**
   * Wraps a string parameter in a {@code LongDecimal} if the string is a number that SQLite might
   * round. Returns any other string unchanged. Strings need this check because some libraries bind
   * decimals as strings, which SQLite converts to numbers in a numeric column.
   */
  public static Object of(String text) {
    boolean fewDigits = text.length() <= DIGITS_OF_A_REAL;
    boolean hasExponent = text.indexOf('e') > 0 || text.indexOf('E') > 0;
    if ((fewDigits && !hasExponent) || text.length() > CHARACTERS_MAX) {
      return text;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < '0' || c > '9') && c != '.' && c != '-' && c != '+' && c != 'e' && c != 'E') {
        return text;
      }
    }
    BigDecimal value;
    try {
      value = LargeDecimals.near(text);
    } catch (NumberFormatException e) {
      return text;
    }
    // Determine whether SQLite preserves all digits. An integer written with a point or an exponent
    // is parsed as a REAL first, and is therefore only safe up to 2^53.
    boolean kept =
        isLong(value)
            ? value.scale() == 0 || value.abs().compareTo(EXACT_INTEGER_MAX) <= 0
            : fewDigits
                || (value.precision() <= DIGITS_OF_A_REAL && isExact(value, value.doubleValue()));
    return kept ? text : new LongDecimal(value, text, true);
  }

  @Override
  public Object at(Place place) throws SQLException {
    if (isText && !place.mayStore()) {
      return text;
    }
    ValueInfo info = place.info();
    Affinity affinity = Affinity.of(info.type());
    if (affinity == Affinity.TEXT) {
      return text;
    }
    boolean stored = info.nullability() != WireNullability.UNKNOWN;
    // An ANY column of a STRICT table stores every value unchanged.
    boolean any = ValueInfo.UNKNOWN.type().equalsIgnoreCase(info.type());
    if (!stored || any || affinity == Affinity.NONE) {
      return anywhere();
    }
    if (affinity != Affinity.REAL && isLong(value)) {
      return value.longValueExact();
    }
    double real = value.doubleValue();
    // Users expect a REAL or DOUBLE column to round, so reject only an overflow there. Any other
    // column must hold the value exactly.
    boolean held = affinity == Affinity.REAL ? !Double.isInfinite(real) : isExact(value, real);
    if (!held) {
      throw DriverSqlState.NUMBER_OUT_OF_RANGE.exception(
          "a column of type "
              + info.type()
              + " cannot hold "
              + (text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…")
              + ": SQLite keeps 15 digits; a TEXT column keeps all, and decimals=rounded allows"
              + " the loss");
    }
    return real;
  }

  /**
   * Returns the value to send when the target column's type is unknown. Returns a string if {@code
   * isText} is set or if a double would lose digits. Otherwise returns a double.
   */
  public Object anywhere() {
    double real = value.doubleValue();
    return !isText && isExact(value, real) ? (Object) real : text;
  }

  /**
   * Returns the value to send in the standard SQL mode. A number with more than 15 digits is sent
   * as a string, because the node uses only 15 digits of a REAL.
   */
  public Object forStandardMode() {
    return LargeDecimals.withoutZeros(value).precision() <= DIGITS_OF_A_REAL ? anywhere() : text;
  }

  private static boolean isLong(BigDecimal value) {
    return value.compareTo(LONG_MIN) >= 0
        && value.compareTo(LONG_MAX) <= 0
        && LargeDecimals.withoutZeros(value).scale() <= 0;
  }

  private static boolean isExact(BigDecimal value, double real) {
    return !Double.isInfinite(real) && ShortestDecimal.of(real).compareTo(value) == 0;
  }
}
