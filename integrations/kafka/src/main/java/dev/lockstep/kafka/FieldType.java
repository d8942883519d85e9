package dev.lockstep.kafka;

import dev.lockstep.jdbc.metadata.DeclaredType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/**
 * The Kafka Connect schema for a column's declared SQL type, and the function that converts the
 * column's JDBC values to that schema.
 */
record FieldType<T>(Schema schema, Class<T> jdbcClass, Function<T, ?> conversion) {
  /**
   * The number of extra decimal places that are checked before a value is rounded to its column's
   * scale. These digits must round to zero; any smaller difference counts as floating-point error.
   */
  private static final int GUARD_DIGITS = 4;

  /** The leading digits of a double that remain exact after hundreds of additions. */
  private static final int EXACT_DIGITS = 13;

  /** Types that SQLite takes for integers only because their names contain "INT". */
  private static final Pattern NO_INTEGERS = Pattern.compile("(?i)INTERVAL|POINT");

  /**
   * Reads a row's values by column name. The row may come from a change feed or from a result set;
   * both convert values in the same way.
   */
  interface Values {
    <V> V get(String column, Class<V> type) throws SQLException;
  }

  /** Returns the field of {@link RecordFormat#V1}. */
  static FieldType<?> of(DeclaredType type) {
    if (NO_INTEGERS.matcher(type.name()).find()) {
      return byName(type.name());
    }
    return switch (type.jdbcType()) {
      case Types.BOOLEAN -> optional(SchemaBuilder.bool(), Boolean.class, value -> value);
      // Use int64 for all integer types, because in SQLite mode even a TINYINT column may hold a
      // 64-bit value.
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT ->
          optional(SchemaBuilder.int64(), BigDecimal.class, BigDecimal::longValueExact);
      case Types.DOUBLE -> optional(SchemaBuilder.float64(), Double.class, value -> value);
      case Types.DECIMAL, Types.NUMERIC -> decimal(type);
      case Types.DATE ->
          optional(
              SchemaBuilder.int32().name("io.debezium.time.Date"),
              LocalDate.class,
              date -> Math.toIntExact(date.toEpochDay()));
      case Types.TIME ->
          optional(
              SchemaBuilder.int64().name("io.debezium.time.NanoTime"),
              LocalTime.class,
              LocalTime::toNanoOfDay);
      // Send timestamps as strings, because none of Debezium's numeric types has both nanosecond
      // precision and a range up to the year 9999.
      case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
          optional(
              SchemaBuilder.string().name("io.debezium.time.ZonedTimestamp"),
              // An Instant would depend on the worker's time zone.
              OffsetDateTime.class,
              time -> time.toInstant().toString());
      case Types.BLOB, Types.BINARY, Types.VARBINARY -> bytes();
      case Types.ARRAY -> optional(SchemaBuilder.string(), String.class, text -> text);
      default -> byName(type.name());
    };
  }

  /** Maps the types that the driver reports as text, some of which may hold bytes. */
  private static FieldType<?> byName(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "BYTEA", "LONGVARBINARY" -> bytes();
      case "UUID" -> optional(SchemaBuilder.string(), Object.class, FieldType::uuid);
      default -> optional(SchemaBuilder.string(), Object.class, FieldType::text);
    };
  }

  private static FieldType<byte[]> bytes() {
    return optional(SchemaBuilder.bytes(), byte[].class, value -> value);
  }

  /**
   * Returns a UUID value as a string. Also accepts a 16-byte blob, which is how Hibernate stores a
   * UUID outside the standard SQL mode.
   */
  private static String uuid(Object value) {
    if (value instanceof byte[] bytes && bytes.length == 2 * Long.BYTES) {
      ByteBuffer halves = ByteBuffer.wrap(bytes);
      return new UUID(halves.getLong(), halves.getLong()).toString();
    }
    return text(value);
  }

  /**
   * Returns the field type for a DECIMAL or NUMERIC column. A column declared without precision and
   * scale is sent as a string, because Kafka Connect's decimals need a fixed scale.
   */
  private static FieldType<BigDecimal> decimal(DeclaredType type) {
    return type.precision() == 0
        ? optional(
            SchemaBuilder.string(),
            BigDecimal.class,
            value -> value.stripTrailingZeros().toPlainString())
        : optional(
            Decimal.builder(type.scale()),
            BigDecimal.class,
            value -> withScale(value, type.scale()));
  }

  /**
   * Rounds away the floating-point error that decimals can have in SQLite mode. For example, 0.30 -
   * 0.10 yields 0.19999999999999998, which becomes 0.20 at scale 2. A value whose scale reaches
   * beyond {@link #EXACT_DIGITS} is always rounded.
   *
   * @throws ArithmeticException if significant digits would be lost, as for 0.205
   */
  static BigDecimal withScale(BigDecimal value, int scale) {
    int exactScale = EXACT_DIGITS - (value.precision() - value.scale());
    return value
        .setScale(Math.max(scale, Math.min(scale + GUARD_DIGITS, exactScale)), RoundingMode.HALF_UP)
        .setScale(scale, RoundingMode.UNNECESSARY);
  }

  private static String text(Object value) {
    if (value instanceof byte[]) {
      throw new DataException("a BLOB is not a text");
    }
    return value.toString();
  }

  static <T> FieldType<T> optional(
      SchemaBuilder schema, Class<T> jdbcClass, Function<T, ?> conversion) {
    return new FieldType<>(schema.optional().build(), jdbcClass, conversion);
  }

  FieldType<T> named(String name) {
    return optional(builder().name(name), jdbcClass, conversion);
  }

  FieldType<T> withDefault(Object value) {
    // Sinks cannot write an array or bytes as the default of a column.
    return value == null || value instanceof List || value instanceof byte[]
        ? this
        : optional(builder().defaultValue(value), jdbcClass, conversion);
  }

  private SchemaBuilder builder() {
    SchemaBuilder builder =
        SchemaBuilder.type(schema.type()).name(schema.name()).version(schema.version());
    return schema.parameters() == null ? builder : builder.parameters(schema.parameters());
  }

  Object read(Values row, String column) throws SQLException {
    T value = row.get(column, jdbcClass);
    return value == null ? null : conversion.apply(value);
  }
}
