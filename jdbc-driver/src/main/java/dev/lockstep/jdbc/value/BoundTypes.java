package dev.lockstep.jdbc.value;

import static java.util.Map.entry;

import dev.lockstep.protocol.BoundInstant;
import dev.lockstep.protocol.BoundType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Array;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * Finds the type that PostgreSQL's driver would send with a bound value. Like that driver, it gives
 * the classes of {@code java.sql} for dates and times no type. A string has none either, so that it
 * can stand for any type. Nor has a {@code Float}, because nodes know no type of 32 bits.
 */
public final class BoundTypes {
  private static final Map<Class<?>, BoundType> BY_CLASS =
      Map.ofEntries(
          entry(Boolean.class, BoundType.BOOLEAN),
          entry(Byte.class, BoundType.SMALLINT),
          entry(Short.class, BoundType.SMALLINT),
          entry(Integer.class, BoundType.INTEGER),
          entry(Long.class, BoundType.BIGINT),
          entry(BigInteger.class, BoundType.NUMERIC),
          entry(BigDecimal.class, BoundType.NUMERIC),
          entry(Double.class, BoundType.DOUBLE),
          entry(byte[].class, BoundType.BYTEA),
          entry(UUID.class, BoundType.UUID),
          entry(LocalDate.class, BoundType.DATE),
          entry(LocalTime.class, BoundType.TIME),
          entry(LocalDateTime.class, BoundType.TIMESTAMP),
          entry(Duration.class, BoundType.INTERVAL),
          entry(Period.class, BoundType.INTERVAL),
          entry(boolean[].class, BoundType.BOOLEAN_ARRAY),
          entry(Boolean[].class, BoundType.BOOLEAN_ARRAY),
          entry(short[].class, BoundType.SMALLINT_ARRAY),
          entry(Short[].class, BoundType.SMALLINT_ARRAY),
          entry(int[].class, BoundType.INTEGER_ARRAY),
          entry(Integer[].class, BoundType.INTEGER_ARRAY),
          entry(long[].class, BoundType.BIGINT_ARRAY),
          entry(Long[].class, BoundType.BIGINT_ARRAY),
          entry(BigDecimal[].class, BoundType.NUMERIC_ARRAY),
          entry(float[].class, BoundType.DOUBLE_ARRAY),
          entry(Float[].class, BoundType.DOUBLE_ARRAY),
          entry(double[].class, BoundType.DOUBLE_ARRAY),
          entry(Double[].class, BoundType.DOUBLE_ARRAY),
          entry(String[].class, BoundType.TEXT_ARRAY),
          entry(byte[][].class, BoundType.BYTEA_ARRAY),
          entry(UUID[].class, BoundType.UUID_ARRAY),
          entry(LocalDate[].class, BoundType.DATE_ARRAY),
          entry(LocalTime[].class, BoundType.TIME_ARRAY),
          entry(LocalDateTime[].class, BoundType.TIMESTAMP_ARRAY));

  private static final Map<String, BoundType> ARRAYS_BY_ELEMENT =
      Map.ofEntries(
          entry("bool", BoundType.BOOLEAN_ARRAY),
          entry("int2", BoundType.SMALLINT_ARRAY),
          entry("int4", BoundType.INTEGER_ARRAY),
          entry("int8", BoundType.BIGINT_ARRAY),
          entry("numeric", BoundType.NUMERIC_ARRAY),
          entry("float4", BoundType.DOUBLE_ARRAY),
          entry("float8", BoundType.DOUBLE_ARRAY),
          entry("text", BoundType.TEXT_ARRAY),
          entry("varchar", BoundType.TEXT_ARRAY),
          entry("bytea", BoundType.BYTEA_ARRAY),
          entry("json", BoundType.JSON_ARRAY),
          entry("jsonb", BoundType.JSONB_ARRAY),
          entry("uuid", BoundType.UUID_ARRAY),
          entry("date", BoundType.DATE_ARRAY),
          entry("time", BoundType.TIME_ARRAY),
          entry("timestamp", BoundType.TIMESTAMP_ARRAY),
          entry("timestamptz", BoundType.TIMESTAMPTZ_ARRAY));

  private BoundTypes() {}

  /**
   * Returns the type of a parameter.
   *
   * @param type the class of the application's value, or the one that stands for the JDBC type that
   *     the application has named; may be null
   * @param sent the value as it is sent
   */
  public static BoundType of(Class<?> type, Object sent) {
    if (sent instanceof BoundInstant instant) {
      return instant.losesTime() ? BoundType.NONE : BoundType.TIMESTAMPTZ;
    } else if (type == String.class && sent instanceof String text && beginsLikeTimestamp(text)) {
      return BoundType.UNKNOWN;
    }
    boolean isUnknownMoment =
        sent == null && (type == LocalTime.class || type == LocalDateTime.class);
    return type == null || isUnknownMoment || sent instanceof Float
        ? BoundType.NONE
        : BY_CLASS.getOrDefault(type, BoundType.NONE);
  }

  /** Returns the type that an SQL array or a {@code PGobject} names, and null for other values. */
  public static BoundType namedBy(Object value) throws SQLException {
    if (value instanceof Array array) {
      String element = String.valueOf(array.getBaseTypeName()).toLowerCase(Locale.ROOT);
      return ARRAYS_BY_ELEMENT.getOrDefault(element, BoundType.OTHER_ARRAY);
    } else if (value == null || !PgObjects.includes(value.getClass())) {
      return null;
    }
    return switch (String.valueOf(PgObjects.typeOf(value)).toLowerCase(Locale.ROOT)) {
      case "json" -> BoundType.JSON;
      case "jsonb" -> BoundType.JSONB;
      default -> BoundType.NONE;
    };
  }

  /** Other strings get no type, because a call without any type costs a node less. */
  private static boolean beginsLikeTimestamp(String text) {
    return text.length() > "2026-01-31".length() && text.charAt(4) == '-' && text.charAt(7) == '-';
  }
}
