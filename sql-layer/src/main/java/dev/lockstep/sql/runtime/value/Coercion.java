package dev.lockstep.sql.runtime.value;

import static dev.lockstep.sql.runtime.value.InvalidValueException.DATETIME_FORMAT;
import static dev.lockstep.sql.runtime.value.InvalidValueException.INVALID_TEXT;
import static dev.lockstep.sql.runtime.value.InvalidValueException.OUT_OF_RANGE;
import static dev.lockstep.sql.runtime.value.InvalidValueException.TOO_LONG;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Converts a value to a {@link ColumnType}: it rounds, normalises the spelling, or refuses.
 * Literals, parameters and computed values all pass through here. Replicas call it while they apply
 * the log, so its results and messages must not depend on the JDK.
 *
 * <p>Values are SQLite's: null, Long, Double, String and byte[]. An input may be a BigDecimal too.
 */
public final class Coercion {
  private static final int SHOWN_CHARACTERS_MAX = 40;
  private static final int UUID_BYTES = 16;
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{4}(?:-?[0-9a-f]{4}){7}");

  private Coercion() {}

  /**
   * Converts a value to the form in which a column of the given type stores it.
   *
   * @param column the column's name for messages; may be null
   */
  public static Object assign(Object value, ColumnType type, String column)
      throws InvalidValueException {
    if (value == null) {
      return null;
    }
    try {
      return convert(value, type);
    } catch (InvalidValueException cause) {
      throw explained(cause, value, type, column);
    }
  }

  /**
   * Converts like {@link #assign}, but truncates long strings and accepts any integer as a boolean.
   */
  public static Object cast(Object value, ColumnType type) throws InvalidValueException {
    if (type.custom() != null && value != null) {
      try {
        return type.custom().cast(value);
      } catch (InvalidValueException cause) {
        throw explained(cause, value, type, null);
      }
    }
    if (type.kind() == ColumnType.Kind.BOOLEAN && value instanceof Long integer) {
      return integer == 0 ? 0L : 1L;
    }
    if (type.kind() == ColumnType.Kind.TEXT
        && assign(value, ColumnType.TEXT, null) instanceof String text) {
      return unpadded(cut(text, type.size()), type);
    }
    refuseIgnoredOffset(value, type, null);
    return assign(value, type, null);
  }

  /**
   * Rejects a text with a UTC offset, such as '2026-01-31 10:00+02:00', if the target type is
   * TIMESTAMP without time zone. PostgreSQL ignores the offset, whereas SQLite and MySQL apply it,
   * so either behavior would surprise some users.
   */
  static void refuseIgnoredOffset(Object value, ColumnType type, String column)
      throws InvalidValueException {
    if (type.kind() == ColumnType.Kind.TIMESTAMP
        && type.variant() != ColumnType.Variant.WITH_ZONE
        && value instanceof String text
        && !Timestamps.isStored(text, ColumnType.SECOND_SCALE_MAX)
        && Timestamps.hasOffset(text)) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          (column == null ? "a TIMESTAMP" : "the TIMESTAMP column " + column)
              + " has no time zone; remove the offset of "
              + shown(text)
              + ", or cast the text to TIMESTAMPTZ to convert it to UTC");
    }
  }

  /**
   * Converts a value so that SQLite compares it correctly with stored values of the type. The
   * type's size and scale are not enforced.
   *
   * @param column the column's name for messages; may be null
   */
  public static Object comparand(Object value, ColumnType type, String column)
      throws InvalidValueException {
    if (value == null) {
      return null;
    }
    // Round fractional seconds as they are rounded when a value is stored. A time with nanoseconds
    // is stored with microseconds, and a search for the same time should still find that row.
    int secondScale = Math.max(type.scale(), ColumnType.SECOND_SCALE);
    try {
      return switch (type.kind()) {
        case INTEGER, DECIMAL -> comparableNumber(value, type);
        case TEXT -> unpadded(convert(value, ColumnType.TEXT), type);
        case DATE ->
            Timestamps.isStoredDate(dateText(value))
                ? value
                : comparableDate(Timestamps.parse(dateText(value)));
        case TIME -> comparableTime(Timestamps.parseTime(dateText(value)), secondScale);
        case TIMESTAMP -> timestamp(value, secondScale);
        case CUSTOM -> type.custom().comparand(value);
        case BOOLEAN, REAL, UUID, ANY -> convert(value, type);
      };
    } catch (InvalidValueException cause) {
      throw explained(cause, value, type, column);
    }
  }

  /**
   * Prepares a number for being added to a decimal column. The addition works in the column's
   * smallest unit, such as cents, and rounds the sum to whole units. This method converts the
   * number to that unit and rounds it in advance: 1.234 becomes 123 cents. An exact half is kept
   * (1.235 becomes 123.5), because the direction of its rounding depends on the sign of the sum. A
   * double represents such sums exactly.
   */
  static Object addend(Object value, ColumnType type, String column) throws InvalidValueException {
    if (value == null) {
      return null;
    }
    try {
      BigDecimal units = Decimals.of(value).movePointRight(type.scale());
      if (units.scale() == 0) {
        return Decimals.nearestReal(units);
      }
      double down = Decimals.nearestReal(units.setScale(0, RoundingMode.HALF_DOWN));
      double up = Decimals.nearestReal(units.setScale(0, RoundingMode.HALF_UP));
      return (down + up) / 2;
    } catch (InvalidValueException cause) {
      throw explained(cause, value, type, column);
    }
  }

  /**
   * Whether a stored value is valid for the type, so that {@link #assign} would leave it unchanged.
   */
  public static boolean fits(Object value, ColumnType type) {
    try {
      return value == null || value.equals(convert(value, type));
    } catch (InvalidValueException refused) {
      return false;
    }
  }

  /** Returns the SQL that converts the value of an expression to a custom type. */
  public static String call(String sql, CustomType type, Use use, String column) {
    return "lockstep_convert(%s, %s, '%s', %s)"
        .formatted(sql, literal(type.specification()), use, literal(column));
  }

  /** Returns the SQL that converts the value of an expression to a wide decimal. */
  public static String call(String sql, ColumnType type, Use use, String column) {
    return "lockstep_convert(%s, '%s', '%s', %s)"
        .formatted(sql, type.storedName(), use, literal(column));
  }

  /** The SQL literal of a value. */
  public static String literal(Object value) {
    if (value instanceof String text) {
      return "'" + text.replace("'", "''") + "'";
    }
    if (value instanceof byte[] bytes) {
      return "x'" + HexFormat.of().formatHex(bytes) + "'";
    }
    if (value instanceof Double real) {
      if (!Double.isFinite(real)) {
        return real.isNaN() ? "NULL" : real > 0 ? "9e999" : "-9e999";
      }
      BigDecimal decimal = Decimals.roundTrip(real);
      return Decimals.isLong(decimal) ? decimal.toPlainString() + ".0" : decimal.toString();
    }
    return value == null ? "NULL" : value.toString();
  }

  private static Object convert(Object value, ColumnType type) throws InvalidValueException {
    return switch (type.kind()) {
      case BOOLEAN -> bool(value);
      case INTEGER -> integer(value, type);
      case DECIMAL -> decimal(type.isWide() ? WideDecimal.of(value) : Decimals.of(value), type);
      case REAL -> real(value);
      case TEXT -> unpadded(text(value, type.size()), type);
      case DATE ->
          Timestamps.isStoredDate(dateText(value))
              ? value
              : Timestamps.text(Timestamps.parseDate(dateText(value)));
      case TIME ->
          Timestamps.text(Timestamps.round(Timestamps.parseTime(dateText(value)), type.scale()));
      case TIMESTAMP -> timestamp(value, type.scale());
      case UUID -> uuid(value);
      case CUSTOM -> type.custom().convert(value);
      case ANY -> value instanceof BigDecimal decimal ? Decimals.stored(decimal) : value;
    };
  }

  private static Object bool(Object value) throws InvalidValueException {
    if (value instanceof Number number
        && (number.doubleValue() == 0 || number.doubleValue() == 1)) {
      return number.longValue();
    }
    return switch (value instanceof String text ? SqlNames.lower(text.trim()) : "") {
      case "true", "t", "yes", "y", "on", "1" -> 1L;
      case "false", "f", "no", "n", "off", "0" -> 0L;
      default -> throw new InvalidValueException(INVALID_TEXT, "expected true or false");
    };
  }

  private static Object integer(Object value, ColumnType type) throws InvalidValueException {
    Long integer = value instanceof Long given ? given : roundedToLong(value);
    long max = type.integerMax();
    if (integer == null || integer > max || integer < -max - 1) {
      throw new InvalidValueException(
          OUT_OF_RANGE, "the number is not between " + (-max - 1) + " and " + max);
    }
    return integer;
  }

  /** Rounds a value to an integer. Returns null if the result does not fit 64 bits. */
  private static Long roundedToLong(Object value) throws InvalidValueException {
    BigDecimal exact =
        value instanceof Double real && Double.isFinite(real)
            ? new BigDecimal(real)
            : Decimals.of(value);
    BigDecimal rounded = exact.setScale(0, RoundingMode.HALF_UP);
    if (value instanceof String && rounded.compareTo(exact) != 0) {
      throw new InvalidValueException(INVALID_TEXT, "the text is not a whole number");
    }
    return Decimals.isLong(rounded) ? rounded.longValue() : null;
  }

  private static Object decimal(BigDecimal exact, ColumnType type) throws InvalidValueException {
    if (type.scale() == ColumnType.UNLIMITED) {
      return type.isWide() ? WideDecimal.stored(exact) : Decimals.stored(exact);
    }
    BigDecimal rounded =
        exact.scale() > type.scale() ? exact.setScale(type.scale(), RoundingMode.HALF_UP) : exact;
    if (rounded.signum() != 0 && Decimals.integerDigits(rounded) > type.integerDigitsMax()) {
      throw new InvalidValueException(
          OUT_OF_RANGE,
          "the number has more than " + type.integerDigitsMax() + " digits before the point");
    } else if (type.isWide()) {
      return WideDecimal.stored(rounded);
    }
    return type.scale() == 0 ? integer(rounded, ColumnType.BIGINT) : Decimals.stored(rounded);
  }

  private static Object real(Object value) throws InvalidValueException {
    if (value instanceof Double) {
      return value;
    }
    BigDecimal exact = Decimals.of(value);
    double real = Decimals.nearestReal(exact);
    if (Double.isInfinite(real) || (real == 0 && exact.signum() != 0)) {
      throw new InvalidValueException(OUT_OF_RANGE, "the number is out of range");
    }
    return real;
  }

  private static Object text(Object value, int charactersMax) throws InvalidValueException {
    if (value instanceof byte[]) {
      if (charactersMax == ColumnType.UNLIMITED) {
        return value;
      }
      throw new InvalidValueException(INVALID_TEXT, "expected a text");
    }
    Object exact =
        value instanceof Double real && Double.isFinite(real) ? Decimals.roundTrip(real) : value;
    String text = exact instanceof BigDecimal decimal ? decimal.toPlainString() : exact.toString();
    String kept = cut(text, charactersMax);
    // The SQL standard truncates excess trailing spaces without an error.
    for (int i = kept.length(); i < text.length(); i++) {
      if (text.charAt(i) != ' ') {
        throw new InvalidValueException(
            TOO_LONG, "the text has " + text.codePointCount(0, text.length()) + " characters");
      }
    }
    return kept;
  }

  /**
   * Removes trailing spaces from a {@code CHAR(n)} value, so that equal values are stored
   * identically. A blank {@code CHAR(1)} value keeps one space, because object mappers read it into
   * a Java {@code char}.
   */
  private static Object unpadded(Object value, ColumnType type) {
    if (type.variant() != ColumnType.Variant.FIXED_LENGTH || !(value instanceof String text)) {
      return value;
    }
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return end == 0 && type.size() == 1 ? " " : text.substring(0, end);
  }

  private static String cut(String text, int charactersMax) {
    boolean fits =
        charactersMax == ColumnType.UNLIMITED
            || text.length() <= charactersMax
            || text.codePointCount(0, text.length()) <= charactersMax;
    return fits ? text : text.substring(0, text.offsetByCodePoints(0, charactersMax));
  }

  private static String timestamp(Object value, int scale) throws InvalidValueException {
    String text = dateText(value);
    return Timestamps.isStored(text, scale)
        ? text
        : Timestamps.text(Timestamps.round(Timestamps.parse(text), scale));
  }

  /**
   * Returns a date or time value as a string. Rejects numbers, which could mean seconds,
   * milliseconds or Julian days.
   */
  private static String dateText(Object value) throws InvalidValueException {
    if (value instanceof String text) {
      return text;
    }
    throw new InvalidValueException(DATETIME_FORMAT, "dates and times must be texts");
  }

  private static String uuid(Object value) throws InvalidValueException {
    String text = value instanceof String given ? SqlNames.lower(given) : "";
    if (value instanceof byte[] bytes && bytes.length == UUID_BYTES) {
      text = HexFormat.of().formatHex(bytes);
    } else if (text.startsWith("{") && text.endsWith("}")) {
      text = text.substring(1, text.length() - 1);
    }
    if (!UUID.matcher(text).matches()) {
      throw new InvalidValueException(INVALID_TEXT, "expected 32 hexadecimal digits");
    }
    return new StringBuilder(text.replace("-", ""))
        .insert(20, '-')
        .insert(16, '-')
        .insert(12, '-')
        .insert(8, '-')
        .toString();
  }

  private static Object comparableNumber(Object value, ColumnType type)
      throws InvalidValueException {
    if (value instanceof Long || value instanceof Double) {
      return value;
    }
    BigDecimal decimal = Decimals.of(value);
    return type.isWide() ? WideDecimal.stored(decimal) : Decimals.comparable(decimal);
  }

  /**
   * Formats a timestamp for comparison with dates. Midnight becomes a plain date; any other time is
   * kept, so that the string sorts between two dates.
   */
  static String comparableDate(LocalDateTime moment) throws InvalidValueException {
    return moment.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? Timestamps.text(moment.toLocalDate())
        : Timestamps.text(moment);
  }

  /**
   * Rounds and formats a time for comparison. {@code LocalTime.MAX}, a common upper bound, is not
   * rounded because it would become 24:00.
   */
  private static String comparableTime(LocalTime time, int scale) throws InvalidValueException {
    return Timestamps.text(time.equals(LocalTime.MAX) ? time : Timestamps.round(time, scale));
  }

  private static InvalidValueException explained(
      InvalidValueException cause, Object value, ColumnType type, String column) {
    String target = column == null ? "" : "column " + column + " of ";
    return new InvalidValueException(
        cause.sqlState(),
        shown(value)
            + " does not fit "
            + target
            + "type "
            + type.name()
            + ": "
            + cause.getMessage());
  }

  private static String shown(Object value) {
    if (value instanceof byte[] bytes) {
      return "a blob of " + bytes.length + " bytes";
    }
    String whole = value instanceof String text ? text : literal(value);
    String beginning = cut(whole, SHOWN_CHARACTERS_MAX);
    // Replace NUL characters, because SQLite would cut off the error message at the first one.
    String shown = beginning.replace('\0', ' ') + (beginning.equals(whole) ? "" : "...");
    return value instanceof String ? literal(shown) : shown;
  }
}
