package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.metadata.PostgresType;
import dev.lockstep.jdbc.metadata.PostgresType.Kind;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.protocol.Values;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Writes values as PostgreSQL does. */
public final class PostgresText {
  /** The decimal exponents from which floating-point numbers are in scientific notation. */
  private static final int EXPONENT_MIN = -5;

  private static final int REAL_EXPONENT_MAX = 6;
  private static final int DOUBLE_EXPONENT_MAX = 15;

  /** An instant in a stored range. */
  private static final Pattern BOUND = Pattern.compile("\"([-:. 0-9]++)\\+00\"");

  private PostgresText() {}

  /**
   * Returns the text of a value, or null for NULL. A value that lacks its column's type, as one
   * from SQLite's mode may, is written as it is stored.
   *
   * @param zone the session's time zone
   */
  public static String of(Cell cell, Kind kind, ZoneId zone) throws SQLException {
    return switch (cell.storageClass()) {
      case Values.NULL -> null;
      case Values.INTEGER, Values.REAL -> ofNumber(cell, kind);
      case Values.TEXT ->
          Conversions.isLongDecimal(cell)
              ? decimal(cell).toPlainString()
              : ofText(cell.text(), kind, zone);
      default -> "\\x" + HexFormat.of().formatHex(cell.blob());
    };
  }

  /** Like {@link #of(Cell, Kind, ZoneId)}, and shows the bounds of a TSTZRANGE in the zone too. */
  public static String of(Cell cell, PostgresType type, ZoneId zone) throws SQLException {
    String text = of(cell, type.kind(), zone);
    return text != null && isRangeOfInstants(type) ? ofRange(text, zone) : text;
  }

  private static boolean isRangeOfInstants(PostgresType type) {
    return type.kind() == Kind.OTHER && type.name().equals("tstzrange");
  }

  private static String ofRange(String stored, ZoneId zone) {
    return BOUND
        .matcher(stored)
        .replaceAll(bound -> '"' + ofText(bound.group(1), Kind.TIMESTAMPTZ, zone) + '"');
  }

  /** Returns the literal of an array, with instants in the session's zone, or null for NULL. */
  public static String ofArray(Cell cell, ZoneId zone, MomentFormat moments) throws SQLException {
    String stored = Conversions.toText(cell);
    String element = cell.type().elementName();
    boolean hasRanges = cell.type().isObject() && element.equalsIgnoreCase("tstzrange");
    if (stored == null
        || (!hasRanges && PostgresType.of(StandardTypes.of(element)).kind() != Kind.TIMESTAMPTZ)) {
      return stored;
    }
    Object[] instants =
        ArrayLiteral.parse(stored).stream()
            .map(each ->
                each == null
                    ? null
                    : hasRanges ? ofRange(each, zone) : ofText(each, Kind.TIMESTAMPTZ, zone))
            .toArray();
    return ArrayLiteral.format(instants, moments);
  }

  private static String ofNumber(Cell cell, Kind kind) throws SQLException {
    double value = Conversions.toDouble(cell);
    if (Double.isInfinite(value)) {
      return Double.toString(value);
    } else if (kind == Kind.BOOLEAN) {
      return value == 0 ? "f" : "t";
    } else if (kind == Kind.NUMERIC) {
      return decimal(cell).toPlainString();
    } else if (kind == Kind.REAL && Float.isFinite((float) value)) {
      return floating(shortest((float) value), REAL_EXPONENT_MAX);
    }
    return kind == Kind.DOUBLE || cell.storageClass() == Values.REAL
        ? floating(ShortestDecimal.of(value), DOUBLE_EXPONENT_MAX)
        : Long.toString(cell.integer());
  }

  /** Returns a number with its column's scale, or else without zeros after the point. */
  public static BigDecimal decimal(Cell cell) throws SQLException {
    BigDecimal value = Conversions.toBigDecimal(cell);
    if (cell.storageClass() != Values.REAL || (cell.type().precision() > 0 && value.scale() >= 0)) {
      return value;
    }
    BigDecimal stripped = value.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }

  private static BigDecimal shortest(float value) {
    for (int digits = 1; ; digits++) {
      BigDecimal decimal = new BigDecimal(value, new MathContext(digits));
      if (decimal.floatValue() == value) {
        return decimal;
      }
    }
  }

  private static String floating(BigDecimal value, int exponentMax) {
    BigDecimal decimal = value.stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent > EXPONENT_MIN && exponent < exponentMax) {
      return decimal.toPlainString();
    }
    return decimal.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  static String ofText(String stored, Kind kind, ZoneId zone) {
    boolean hasTime = kind == Kind.TIME || kind == Kind.TIMESTAMP || kind == Kind.TIMESTAMPTZ;
    Moment moment = hasTime ? Moment.of(stored) : null;
    if (moment == null) {
      return stored;
    } else if (kind != Kind.TIMESTAMPTZ) {
      return kind == Kind.TIME ? time(moment.local()) : timestamp(moment.local());
    }
    OffsetDateTime there = moment.instant(ZoneOffset.UTC).atZone(zone).toOffsetDateTime();
    String offset = there.getOffset().getId();
    return timestamp(there.toLocalDateTime())
        + (offset.equals("Z") ? "+00" : offset.endsWith(":00") ? offset.substring(0, 3) : offset);
  }

  private static String timestamp(LocalDateTime moment) {
    return moment.toLocalDate().toString().replace("+", "") + " " + time(moment);
  }

  private static String time(LocalDateTime moment) {
    String text = Moment.text(moment.toLocalTime());
    int end = text.length();
    while (moment.getNano() != 0 && text.charAt(end - 1) == '0') {
      end--;
    }
    return text.substring(0, end);
  }
}
