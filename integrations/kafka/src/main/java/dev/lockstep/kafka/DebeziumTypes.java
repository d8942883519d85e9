package dev.lockstep.kafka;

import dev.lockstep.jdbc.metadata.DeclaredType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fields of {@link RecordFormat#V2}, where they differ from those of the first format. */
final class DebeziumTypes {
  private static final Logger LOG = LoggerFactory.getLogger(DebeziumTypes.class);
  private static final Pattern ZONED = Pattern.compile("(?i)TZ|\\bWITH\\s");
  private static final int MICROSECOND_DIGITS = 6;

  private DebeziumTypes() {}

  static FieldType<?> of(SourceConfig config, String table, SourceColumn column) {
    DeclaredType type = DeclaredType.of(column.type());
    FieldType<?> plain = FieldType.of(type);
    return switch (type.name().toUpperCase(Locale.ROOT)) {
      // A key stays int64, so that widening it moves no row to another partition.
      case "INT", "INTEGER", "INT4", "SMALLINT", "INT2" ->
          config.sendsInt32() && column.narrow() && column.keyIndex() == 0 ? int32() : plain;
      case "TIMESTAMP", "DATETIME", "TIMESTAMP WITHOUT TIME ZONE" ->
          ZONED.matcher(column.type()).find() || type.precision() > MICROSECOND_DIGITS
              ? plain
              : microseconds();
      case "DECIMAL", "NUMERIC" ->
          type.precision() == 0 ? plain : rounded(table + "." + column.name(), type.scale());
      case "UUID" -> plain.named("io.debezium.data.Uuid");
      case "JSON", "JSONB" -> plain.named("io.debezium.data.Json");
      default -> type.jdbcType() == Types.ARRAY ? arrayOf(element(type)) : plain;
    };
  }

  private static FieldType<?> int32() {
    return FieldType.optional(SchemaBuilder.int32(), BigDecimal.class, BigDecimal::intValueExact);
  }

  private static FieldType<?> microseconds() {
    return FieldType.optional(
        SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp"),
        LocalDateTime.class,
        time -> time.toEpochSecond(ZoneOffset.UTC) * 1_000_000 + time.getNano() / 1_000);
  }

  /** Rounds as a column of this scale would. Only SQLite's mode stores further digits. */
  private static FieldType<?> rounded(String column, int scale) {
    AtomicBoolean warned = new AtomicBoolean();
    return FieldType.optional(
        Decimal.builder(scale),
        BigDecimal.class,
        value -> {
          try {
            return FieldType.withScale(value, scale);
          } catch (ArithmeticException moreDigits) {
            if (!warned.getAndSet(true)) {
              LOG.warn(
                  "values of {} have more than {} decimal places, and are sent rounded",
                  column,
                  scale);
            }
            return value.setScale(scale, RoundingMode.HALF_UP);
          }
        });
  }

  /** Elements are integers, floats, booleans or texts; sinks ignore logical types within arrays. */
  private static FieldType<?> element(DeclaredType array) {
    FieldType<?> field = FieldType.of(DeclaredType.of(array.elementName()));
    return field.schema().name() == null
            && !Set.of(Schema.Type.BYTES, Schema.Type.STRING).contains(field.schema().type())
        ? field
        : FieldType.optional(SchemaBuilder.string(), String.class, text -> text);
  }

  private static <T> FieldType<?> arrayOf(FieldType<T> element) {
    return FieldType.optional(
        SchemaBuilder.array(element.schema()),
        element.jdbcClass().arrayType(),
        array ->
            Arrays.stream((Object[]) array)
                .map(element.jdbcClass()::cast)
                .map(value -> value == null ? null : element.conversion().apply(value))
                .toList());
  }
}
