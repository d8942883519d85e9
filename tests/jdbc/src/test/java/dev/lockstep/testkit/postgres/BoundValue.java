package dev.lockstep.testkit.postgres;

import java.math.BigDecimal;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Calendar;
import java.util.HexFormat;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import org.postgresql.util.PGobject;

/**
 * The value of a parameter in a script, such as {@code decimal 1.50}. The type picks the setter.
 */
record BoundValue(String type, String text) {
  static BoundValue parse(String line) {
    String[] parts = line.split(" ", 2);
    return new BoundValue(parts[0], parts.length == 1 ? "" : parts[1]);
  }

  void bind(PreparedStatement statement, int number) throws SQLException {
    switch (type) {
      case "null" -> statement.setNull(number, Types.NULL);
      case "integer" -> statement.setInt(number, Integer.parseInt(text));
      case "bigint" -> statement.setLong(number, Long.parseLong(text));
      case "decimal" -> statement.setBigDecimal(number, new BigDecimal(text));
      case "scaled" -> statement.setObject(number, new BigDecimal(text), Types.DECIMAL, 3);
      case "double" -> statement.setDouble(number, Double.parseDouble(text));
      case "float" -> statement.setFloat(number, Float.parseFloat(text));
      case "boolean" -> statement.setBoolean(number, Boolean.parseBoolean(text));
      case "bit" -> statement.setObject(number, text, Types.BIT);
      case "text" -> statement.setString(number, text);
      case "other" -> statement.setObject(number, text, Types.OTHER);
      case "bytes" -> statement.setBytes(number, HexFormat.of().parseHex(text));
      case "uuid" -> statement.setObject(number, UUID.fromString(text));
      case "date" -> statement.setObject(number, LocalDate.parse(text));
      case "time" -> statement.setObject(number, LocalTime.parse(text));
      case "timestamp" -> statement.setObject(number, LocalDateTime.parse(text));
      case "timestamptz" -> statement.setObject(number, OffsetDateTime.parse(text));
      case "Timestamp" -> statement.setTimestamp(number, Timestamp.from(instant()), calendar());
      case "Date" -> statement.setDate(number, new Date(instant().toEpochMilli()), calendar());
      case "Time" -> statement.setTime(number, new Time(instant().toEpochMilli()), calendar());
      case "java.util.Date" ->
          statement.setObject(number, java.util.Date.from(instant()), Types.TIMESTAMP);
      case "timestamp-text" -> statement.setObject(number, text, Types.TIMESTAMP);
      case "timestamps", "timestamptzs" ->
          bindArray(
              statement,
              number,
              type.replaceFirst("s$", ""),
              new Timestamp[] {Timestamp.from(instant())});
      case "texts" -> bindArray(statement, number, "text", text.split(",", -1));
      case "array" -> bindArray(statement, number, typeInText(), valueInText().split(";", -1));
      case "object" -> {
        PGobject object = new PGobject();
        object.setType(typeInText());
        object.setValue(valueInText());
        statement.setObject(number, object);
      }
      case "decimals" ->
          bindArray(
              statement,
              number,
              "numeric",
              Stream.of(text.split(",", -1)).map(BigDecimal::new).toArray(BigDecimal[]::new));
      case "integers" ->
          bindArray(
              statement,
              number,
              "integer",
              Stream.of(text.split(",", -1)).map(Integer::valueOf).toArray(Integer[]::new));
      default -> throw new IllegalArgumentException("no such type of parameter: " + type);
    }
  }

  /** Reads the first word of a text such as {@code mood sad;ok}. */
  private String typeInText() {
    return text.split(" ", 2)[0];
  }

  private String valueInText() {
    return text.split(" ", 2)[1];
  }

  /** Reads a text such as {@code 2026-01-31T10:00:00Z}, which may be followed by a zone. */
  private Instant instant() {
    return Instant.parse(text.split(" ", 2)[0]);
  }

  /** Returns a calendar in the zone that follows the instant, or null. */
  private Calendar calendar() {
    String[] parts = text.split(" ", 2);
    return parts.length == 1 ? null : Calendar.getInstance(TimeZone.getTimeZone(parts[1]));
  }

  private static void bindArray(
      PreparedStatement statement, int number, String elementType, Object[] elements)
      throws SQLException {
    statement.setArray(number, statement.getConnection().createArrayOf(elementType, elements));
  }
}
