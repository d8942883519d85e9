package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * Converts an application's parameter to a SQLite value (null, {@link Long}, {@link Double}, {@link
 * String} or {@code byte[]}), or to a {@link DependentValue}, which is resolved once the target
 * column is known.
 */
public final class Parameters {
  private static final BigInteger LONG_MIN = BigInteger.valueOf(Long.MIN_VALUE);
  private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

  /** A special length argument that means "read until the end of the stream". */
  public static final long TO_THE_END = -1;

  /**
   * The maximum number of digits before the decimal point when a number such as {@code 1e500} is
   * written out without an exponent.
   */
  private static final int DIGITS_MAX = 10_000;

  /** The size, in characters, of the buffer for reading a {@code Reader}. */
  private static final int CHUNK = 8 << 10;

  private interface Conversion<T> {
    Object convert(T value, MomentFormat moments) throws SQLException;
  }

  /**
   * Maps a parameter's Java class to the function that converts it to a SQLite value. A class that
   * is not listed uses the entry of the first listed supertype.
   */
  private static final Map<Class<?>, Conversion<Object>> BY_CLASS = new LinkedHashMap<>();

  static {
    add(String.class, (value, moments) -> value);
    add(Integer.class, (value, moments) -> value.longValue());
    add(Long.class, (value, moments) -> value);
    add(Boolean.class, (value, moments) -> value ? 1L : 0L);
    add(Double.class, (value, moments) -> value);
    add(BigDecimal.class, (value, moments) -> ofDecimal(value));
    add(byte[].class, (value, moments) -> value.clone());
    add(Short.class, (value, moments) -> value.longValue());
    add(Byte.class, (value, moments) -> value.longValue());
    add(Float.class, (value, moments) -> value.doubleValue());
    add(BigInteger.class, (value, moments) -> ofInteger(value));
    add(Character.class, (value, moments) -> value.toString());
    add(Duration.class, (value, moments) -> Intervals.text(value));
    add(Period.class, (value, moments) -> Intervals.text(value));
    add(UUID.class, (value, moments) -> value.toString());
    add(LocalDate.class, (value, moments) -> moments.stored(value));
    add(LocalTime.class, (value, moments) -> moments.stored(value));
    add(OffsetTime.class, (value, moments) -> moments.stored(value));
    add(LocalDateTime.class, (value, moments) -> moments.stored(value));
    add(Instant.class, (value, moments) -> moments.stored(value));
    add(OffsetDateTime.class, (value, moments) -> moments.stored(value.toInstant()));
    add(ZonedDateTime.class, (value, moments) -> moments.stored(value.toInstant()));
    add(Timestamp.class, (value, moments) -> ReadMoment.of(value, moments.stored(value)));
    add(Date.class, (value, moments) -> ReadMoment.of(value, moments.stored(Moment.dateOf(value))));
    add(Time.class, (value, moments) -> ReadMoment.of(value, moments.stored(Moment.timeOf(value))));
    add(java.util.Date.class, (value, moments) -> moments.stored(value));
    add(Calendar.class, (value, moments) -> moments.stored(value.getTime()));
    add(Blob.class, (value, moments) -> ofStream(value.getBinaryStream(), TO_THE_END));
    add(Clob.class, (value, moments) -> ofReader(value.getCharacterStream(), TO_THE_END));
    add(InputStream.class, (value, moments) -> ofStream(value, TO_THE_END));
    add(Reader.class, (value, moments) -> ofReader(value, TO_THE_END));
    add(Enum.class, (value, moments) -> value.name());
    add(java.net.URL.class, (value, moments) -> value.toString());
  }

  private Parameters() {}

  /**
   * Returns the string unchanged, or throws if it has an unpaired surrogate, which UTF-8 encoding
   * would turn into a question mark.
   *
   * @param what a label for the error message, such as "the parameter"
   */
  public static String checked(String text, String what) throws SQLException {
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (Character.isSurrogate(character)) {
        if (i + 1 == text.length() || !Character.isSurrogatePair(character, text.charAt(i + 1))) {
          throw DriverSqlState.INVALID_ARGUMENT.exception(
              what + " has half a surrogate pair at character " + (i + 1));
        }
        i++;
      }
    }
    return text;
  }

  /** Returns the {@link Types} constant for a type. */
  public static int number(SQLType type) throws SQLException {
    if (type instanceof JDBCType known) {
      return known.getVendorTypeNumber();
    }
    throw DriverSqlState.INVALID_ARGUMENT.exception("not a JDBC type: " + type);
  }

  @SuppressWarnings("unchecked") // Safe: the conversion only receives instances of type.
  private static <T> void add(Class<T> type, Conversion<T> conversion) {
    BY_CLASS.put(type, (Conversion<Object>) conversion);
  }

  /**
   * Converts a Java object to the value that is sent to the database.
   *
   * @param moments how dates and times are stored
   */
  public static Object of(Object value, MomentFormat moments) throws SQLException {
    if (value == null) {
      return null;
    }
    Conversion<Object> exact = BY_CLASS.get(value.getClass());
    if (exact != null) {
      return exact.convert(value, moments);
    }
    for (Map.Entry<Class<?>, Conversion<Object>> entry : BY_CLASS.entrySet()) {
      if (entry.getKey().isInstance(value)) {
        return entry.getValue().convert(value, moments);
      }
    }
    if (PgObjects.includes(value.getClass())) {
      return PgObjects.textOf(value);
    }
    throw DriverSqlState.INVALID_CAST.exception(
        "a parameter cannot be of class " + value.getClass().getName());
  }

  /**
   * Like {@link #of(Object, MomentFormat)}, but converts the value to the requested JDBC type.
   *
   * @param jdbcType a constant of {@link Types}
   * @param scale digits after the point for a decimal, or negative
   */
  public static Object of(Object value, int jdbcType, int scale, MomentFormat moments)
      throws SQLException {
    if (value == null) {
      return null;
    }
    return switch (jdbcType) {
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT ->
          ofWhole(value, jdbcType, moments);
      case Types.REAL, Types.FLOAT, Types.DOUBLE ->
          value instanceof String text
              ? (Object) real(decimal(text, jdbcType), jdbcType)
              : value instanceof Number number
                  ? (Object) real(number, jdbcType)
                  : of(value, moments);
      case Types.DECIMAL, Types.NUMERIC -> of(toDecimal(value, jdbcType, scale), moments);
      case Types.BIT, Types.BOOLEAN ->
          value instanceof String text
              ? (Object) (isTrue(text, jdbcType) ? 1L : 0L)
              : value instanceof Number number
                  ? (Object) (isTrue(number, jdbcType) ? 1L : 0L)
                  : of(value, moments);
      case Types.DATE -> {
        LocalDateTime local = shown(value, jdbcType, moments);
        yield local == null
            ? of(value, moments)
            : ReadMoment.of(value, moments.stored(local.toLocalDate()));
      }
      case Types.TIME -> {
        LocalDateTime local = shown(value, jdbcType, moments);
        yield local == null
            ? of(value, moments)
            : ReadMoment.of(value, moments.stored(local.toLocalTime()));
      }
      case Types.TIMESTAMP -> {
        boolean instant =
            value instanceof java.util.Date && !(value instanceof Date) && !(value instanceof Time);
        Moment moment = instant ? null : moment(value, jdbcType, moments);
        yield moment == null
            ? of(value, moments)
            : ReadMoment.of(
                value,
                moment.offset() == null
                    ? moments.stored(moment.local())
                    : moments.stored(moment.instant(moments.zone())));
      }
      case Types.CHAR,
          Types.VARCHAR,
          Types.LONGVARCHAR,
          Types.NCHAR,
          Types.NVARCHAR,
          Types.LONGNVARCHAR,
          Types.CLOB,
          Types.NCLOB ->
          ofText(value, moments);
      default -> of(value, moments);
    };
  }

  private static Object ofWhole(Object value, int jdbcType, MomentFormat moments)
      throws SQLException {
    if (value instanceof BigInteger integer) {
      return ofInteger(integer);
    }
    BigDecimal decimal =
        value instanceof BigDecimal given
            ? given
            : value instanceof String || value instanceof Double || value instanceof Float
                ? decimal(value.toString(), jdbcType)
                : null;
    if (decimal == null) {
      return of(value, moments);
    }
    boolean whole = decimal.signum() == 0 || LargeDecimals.withoutZeros(decimal).scale() <= 0;
    if (!whole) {
      throw notOfType(value, jdbcType, null);
    }
    return ofInteger(checkedDigits(decimal, jdbcType).toBigInteger());
  }

  /** Converts to the nearest double, rejecting overflow to infinity and underflow to zero. */
  private static double real(Number value, int jdbcType) throws SQLException {
    double real = value.doubleValue();
    boolean lost =
        value instanceof BigDecimal decimal
            ? Double.isInfinite(real) || real == 0 && decimal.signum() != 0
            : value instanceof BigInteger && Double.isInfinite(real);
    if (lost) {
      throw DriverSqlState.NUMBER_OUT_OF_RANGE.exception(
          "the parameter '"
              + shortened(value.toString())
              + "' is beyond the numbers of type "
              + JDBCType.valueOf(jdbcType));
    }
    return real;
  }

  private static BigDecimal decimal(String text, int jdbcType) throws SQLException {
    String stripped = text.strip();
    if (stripped.length() > DIGITS_MAX) {
      // Reject very long input, because parsing takes time quadratic in the number of digits.
      throw DriverSqlState.NUMBER_OUT_OF_RANGE.exception(
          "the parameter has more than "
              + DIGITS_MAX
              + " characters, as a "
              + JDBCType.valueOf(jdbcType));
    }
    try {
      return new BigDecimal(stripped);
    } catch (NumberFormatException e) {
      throw notOfType(text, jdbcType, e);
    }
  }

  /** Rejects a number like {@code 1e999999}, which would expand to a huge number of digits. */
  private static BigDecimal checkedDigits(BigDecimal value, int jdbcType) throws SQLException {
    if (value.signum() != 0 && (long) value.precision() - value.scale() > DIGITS_MAX) {
      throw DriverSqlState.NUMBER_OUT_OF_RANGE.exception(
          "the parameter has more than "
              + DIGITS_MAX
              + " digits before the point, as a "
              + JDBCType.valueOf(jdbcType));
    }
    return value;
  }

  /**
   * Converts a parameter that the application binds as a character type such as VARCHAR. Numbers
   * become strings, and decimals are written without an exponent. Other values get their default
   * conversion.
   */
  private static Object ofText(Object value, MomentFormat moments) throws SQLException {
    if (value instanceof BigDecimal decimal) {
      if ((long) decimal.scale() - decimal.precision() > DIGITS_MAX) {
        throw DriverSqlState.NUMBER_OUT_OF_RANGE.exception(
            "the parameter has more than " + DIGITS_MAX + " zeros after the point, as a VARCHAR");
      }
      return checkedDigits(decimal, Types.VARCHAR).toPlainString();
    }
    if (value instanceof Double real && !real.isNaN()) {
      return RealText.of(real);
    }
    Object converted = of(value, moments);
    boolean number = value instanceof Number || value instanceof Boolean;
    return number && !(converted instanceof String) ? value.toString() : converted;
  }

  private static boolean isTrue(Number number, int jdbcType) throws SQLException {
    if (Double.isNaN(number.doubleValue())) {
      throw notOfType(number, jdbcType, null);
    }
    return number.doubleValue() != 0;
  }

  private static boolean isTrue(String text, int jdbcType) throws SQLException {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "t", "yes", "y", "on" -> true;
      case "false", "f", "no", "n", "off" -> false;
      default -> decimal(text, jdbcType).signum() != 0;
    };
  }

  /**
   * Returns the local date and time of a parameter that is bound as DATE or TIME. Uses the value's
   * own time zone if it has one. Returns null if the value is neither a date or time object nor a
   * string. The caller then ignores the requested JDBC type.
   */
  private static LocalDateTime shown(Object value, int jdbcType, MomentFormat moments)
      throws SQLException {
    LocalDateTime own = Moment.shownBy(value);
    Moment moment = own == null ? moment(value, jdbcType, moments) : null;
    return moment == null ? own : moment.localIn(moments.zone());
  }

  /**
   * Converts a parameter value to a {@code Moment}, the driver's representation of a date and time.
   * Strings are parsed, and date and time objects are converted. Returns null for a value of any
   * other class.
   */
  private static Moment moment(Object value, int jdbcType, MomentFormat moments)
      throws SQLException {
    if (value instanceof String text) {
      Moment moment = moments.read(text);
      if (moment == null) {
        throw DriverSqlState.INVALID_DATE.exception(
            "the parameter '" + shortened(text) + "' is not a valid " + JDBCType.valueOf(jdbcType));
      }
      return moment;
    }
    return value instanceof Date date
        ? new Moment(Moment.dateOf(date).atStartOfDay(), null)
        : Moment.ofTemporal(value);
  }

  /**
   * Converts a number or string to a decimal of at most the given scale. Returns other values
   * unchanged.
   */
  static Object toDecimal(Object value, int jdbcType, int scale) throws SQLException {
    BigDecimal decimal =
        value instanceof BigDecimal given
            ? given
            : value instanceof BigInteger integer
                ? new BigDecimal(integer)
                : value instanceof Number || value instanceof String
                    ? decimal(value.toString(), jdbcType)
                    : null;
    if (decimal == null) {
      return value;
    }
    return scale < 0 || decimal.scale() <= scale
        ? decimal
        : LargeDecimals.round(checkedDigits(decimal, jdbcType), scale, RoundingMode.HALF_UP);
  }

  private static SQLException notOfType(Object value, int jdbcType, Exception cause) {
    return DriverSqlState.INVALID_CAST.exception(
        "the parameter '"
            + shortened(value.toString())
            + "' is not of the type "
            + JDBCType.valueOf(jdbcType),
        cause);
  }

  private static String shortened(String text) {
    return text.length() <= 40 ? text : text.substring(0, 40) + "…";
  }

  /**
   * Converts a decimal parameter to a Long or Double, so that SQLite treats it as a number. If that
   * could lose digits, returns a {@link LongDecimal}, which defers the conversion until the target
   * column is known.
   */
  static Object ofDecimal(BigDecimal value) {
    if (value == null) {
      return null;
    }
    BigDecimal stripped = LargeDecimals.withoutZeros(value);
    if (stripped.scale() <= 0 && (long) value.precision() - value.scale() <= 19) {
      return ofInteger(stripped.toBigInteger());
    }
    return LongDecimal.isRealAnywhere(value)
        ? (Object) value.doubleValue()
        : new LongDecimal(value);
  }

  private static Object ofInteger(BigInteger value) {
    return value.compareTo(LONG_MIN) >= 0 && value.compareTo(LONG_MAX) <= 0
        ? (Object) value.longValue()
        : new LongDecimal(value);
  }

  /** Rejects a negative stream length from the application. */
  public static long checkedLength(long length) throws SQLException {
    if (length < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("negative length " + length);
    }
    return length;
  }

  private static SQLException tooShort(long length, long count) {
    return DriverSqlState.LENGTH_MISMATCH.exception(
        "the stream ends after " + count + " of " + length + " bytes or characters");
  }

  /** Reads {@code length} bytes, or the whole stream for {@link #TO_THE_END}. */
  public static Object ofStream(InputStream stream, long length) throws SQLException {
    if (stream == null) {
      return null;
    }
    try {
      if (length == TO_THE_END) {
        return stream.readAllBytes();
      }
      byte[] bytes = stream.readNBytes((int) Math.min(length, Integer.MAX_VALUE));
      if (bytes.length < length) {
        throw tooShort(length, bytes.length);
      }
      return bytes;
    } catch (IOException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the stream cannot be read", e);
    }
  }

  /** Reads ASCII or UTF-8 text, rejecting malformed bytes. */
  public static Object ofAscii(InputStream stream, long length) throws SQLException {
    byte[] bytes = (byte[]) ofStream(stream, length);
    if (bytes == null) {
      return null;
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "the stream is not text in ASCII or UTF-8; use a Reader for other encodings", e);
    }
  }

  /** Reads {@code length} characters, or all of them for {@link #TO_THE_END}. */
  public static Object ofReader(Reader reader, long length) throws SQLException {
    if (reader == null) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    char[] chunk = new char[CHUNK];
    long left = length == TO_THE_END ? Long.MAX_VALUE : length;
    try {
      while (left > 0) {
        int count = reader.read(chunk, 0, (int) Math.min(left, chunk.length));
        if (count < 0) {
          break;
        }
        text.append(chunk, 0, count);
        left -= count;
      }
    } catch (IOException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the reader cannot be read", e);
    }
    if (length != TO_THE_END && left > 0) {
      throw tooShort(length, length - left);
    }
    return text.toString();
  }
}
