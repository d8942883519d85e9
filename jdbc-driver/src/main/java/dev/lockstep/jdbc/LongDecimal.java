package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.SqlState;
import dev.lockstep.jdbc.metadata.Affinity;
import dev.lockstep.protocol.Nullability;
import dev.lockstep.protocol.ValueInfo;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;

/**
 * A decimal with more digits than SQLite's numbers always keep. A column for texts keeps all of
 * them, a column for numbers those of a REAL.
 *
 * @param value the number, or one that compares as it does with those that SQLite can keep
 * @param text its digits as they were given, or all of them
 * @param isText whether it is sent as text wherever no column decides
 */
record LongDecimal(BigDecimal value, String text, boolean isText) implements DependentValue {
  /** Each decimal of so many digits comes back from the REAL that is nearest to it. */
  private static final int DIGITS_OF_A_REAL = 15;

  /**
   * The same of the text that SQLite 3.54 makes of a REAL for a column of texts, if the number is
   * neither small nor large, or has few digits: the text has 17, and the last ones are not always
   * zeros. Found by trying.
   */
  private static final int DIGITS_OF_A_TEXT = 13;

  private static final int EXPONENT_MIN = -2;
  private static final int EXPONENT_MAX = 18;
  private static final int SCALE_ALWAYS_KEPT = 5;

  /** Longer texts of digits are read by nobody as a number. */
  private static final int CHARACTERS_MAX = 10_000;

  private static final int SHOWN_MAX = 60;

  /** A REAL has all integers up to here. */
  private static final BigDecimal EXACT_INTEGER_MAX = BigDecimal.valueOf(1L << 53);

  private static final BigDecimal LONG_MIN = BigDecimal.valueOf(Long.MIN_VALUE);
  private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  LongDecimal(BigDecimal value) {
    this(value, value.toString(), false);
  }

  LongDecimal(BigInteger value) {
    this(new BigDecimal(value), value.toString(), true);
  }

  /** Whether a REAL is the decimal for every column. */
  static boolean isRealAnywhere(BigDecimal value) {
    BigDecimal stripped = ManyDigits.withoutZeros(value);
    long exponent = (long) stripped.precision() - stripped.scale();
    return stripped.precision() <= DIGITS_OF_A_TEXT
        && (exponent >= EXPONENT_MIN || stripped.scale() <= SCALE_ALWAYS_KEPT)
        && exponent <= EXPONENT_MAX;
  }

  /**
   * The text, or what stands for it if it is such a decimal: libraries set texts for columns of
   * decimals, and SQLite makes numbers of them.
   */
  static Object of(String text) {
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
      value = ManyDigits.near(text);
    } catch (NumberFormatException e) {
      return text;
    }
    // With a point or an exponent SQLite takes an integer for a REAL first.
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
    boolean stored = info.nullability() != Nullability.UNKNOWN;
    // A STRICT table has columns that take all values as they are.
    boolean any = ValueInfo.UNKNOWN.type().equalsIgnoreCase(info.type());
    if (!stored || any || affinity == Affinity.NONE) {
      return anywhere();
    }
    if (affinity != Affinity.REAL && isLong(value)) {
      return value.longValueExact();
    }
    double real = value.doubleValue();
    // Who declares a column as REAL or DOUBLE wants the nearest number.
    boolean held = affinity == Affinity.REAL ? !Double.isInfinite(real) : isExact(value, real);
    if (!held) {
      throw SqlState.NUMBER_OUT_OF_RANGE.exception(
          "a column of type "
              + info.type()
              + " cannot hold "
              + (text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…")
              + ": SQLite keeps 15 digits; a TEXT column keeps all, and decimals=rounded allows"
              + " the loss");
    }
    return real;
  }

  /** A number if that is exact; else the digits as text, of which SQLite makes what it can. */
  Object anywhere() {
    double real = value.doubleValue();
    return !isText && isExact(value, real) ? (Object) real : text;
  }

  private static boolean isLong(BigDecimal value) {
    return value.compareTo(LONG_MIN) >= 0
        && value.compareTo(LONG_MAX) <= 0
        && ManyDigits.withoutZeros(value).scale() <= 0;
  }

  private static boolean isExact(BigDecimal value, double real) {
    return !Double.isInfinite(real) && ShortestDecimal.of(real).compareTo(value) == 0;
  }
}
