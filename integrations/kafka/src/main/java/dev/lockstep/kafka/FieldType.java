package dev.lockstep.kafka;

import dev.lockstep.jdbc.metadata.DeclaredType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.function.Function;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/** The Kafka Connect type for a declared type, with the conversion of its values. */
record FieldType<T>(Schema schema, Class<T> jdbcClass, Function<T, ?> conversion) {
  /** How many digits beyond a decimal's scale must round to zero. */
  private static final int GUARD_DIGITS = 4;

  /** A row of a feed or of a result set, which convert their values alike. */
  interface Values {
    <V> V get(String column, Class<V> type) throws SQLException;
  }

  static FieldType<?> of(String declaration) {
    DeclaredType type = DeclaredType.of(declaration);
    return switch (type.jdbcType()) {
      case Types.BOOLEAN -> optional(SchemaBuilder.bool(), Boolean.class, value -> value);
      // In SQLite's mode, a column of any integer type may hold 64 bits.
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
      // No numeric type of Debezium holds both nanoseconds and the year 9999.
      case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
          optional(
              SchemaBuilder.string().name("io.debezium.time.ZonedTimestamp"),
              Instant.class,
              Instant::toString);
      case Types.BLOB, Types.BINARY, Types.VARBINARY ->
          optional(SchemaBuilder.bytes(), byte[].class, value -> value);
      default -> optional(SchemaBuilder.string(), Object.class, FieldType::text);
    };
  }

  /** Kafka Connect's decimals have a fixed scale, so a column without one becomes a string. */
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

  /** Removes the floating-point error of SQLite's mode, as in 0.30 - 0.10, but no real digits. */
  private static BigDecimal withScale(BigDecimal value, int scale) {
    return value
        .setScale(scale + GUARD_DIGITS, RoundingMode.HALF_UP)
        .setScale(scale, RoundingMode.UNNECESSARY);
  }

  private static String text(Object value) {
    if (value instanceof byte[]) {
      throw new DataException("a BLOB is not a text");
    }
    return value.toString();
  }

  private static <T> FieldType<T> optional(
      SchemaBuilder schema, Class<T> jdbcClass, Function<T, ?> conversion) {
    return new FieldType<>(schema.optional().build(), jdbcClass, conversion);
  }

  Object read(Values row, String column) throws SQLException {
    T value = row.get(column, jdbcClass);
    return value == null ? null : conversion.apply(value);
  }
}
