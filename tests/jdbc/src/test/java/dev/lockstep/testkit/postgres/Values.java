package dev.lockstep.testkit.postgres;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Writes the values and types of both drivers alike. */
final class Values {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(E[-+]\\d+)?");
  private static final Pattern FRACTION_OF_SECOND = Pattern.compile(".*:\\d\\d\\.\\d+");
  private static final Pattern NEEDS_QUOTES = Pattern.compile("|NULL|[ '].*|.* ");
  private static final int PLAIN_DIGITS_MAX = 20;

  /** Stands between a value's string and its object, if that is not the usual one. */
  static final String OBJECT = " => ";

  private static final Pattern UNUSUAL_OBJECT = Pattern.compile(OBJECT + "\\w* .*");

  private Values() {}

  /** Returns the {@link #text} of the object that pgjdbc makes of a value with this string. */
  static String asObject(String type, String recorded) {
    if (recorded.equals("NULL") || type.equals("text") || type.equals("varchar")) {
      return recorded;
    }
    String text = UNUSUAL_OBJECT.matcher(recorded).replaceFirst("");
    return switch (type) {
      case "bool" -> String.valueOf(text.equals("t"));
      case "float4", "float8" -> text(Double.valueOf(text));
      case "bytea" -> "bytes " + text.replace("\\\\x", "");
      case "time" -> text.replaceFirst("\\..*", "");
      case "timestamptz" -> text.replaceFirst("[+-][\\d:]+$", "");
      default -> text;
    };
  }

  /** Writes a value on one line, and a decimal with its scale. */
  static String text(Object value) {
    if (value == null) {
      return "NULL";
    } else if (value instanceof BigDecimal decimal) {
      return decimal.toPlainString();
    } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      return shortest(number.toString());
    } else if (value instanceof OffsetDateTime time) {
      return text(time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime());
    } else if (value instanceof LocalDateTime time) {
      return text(Timestamp.valueOf(time));
    } else if (value instanceof Timestamp time) {
      return canonical(time.toString());
    } else if (value instanceof byte[] bytes) {
      return "bytes " + HexFormat.of().formatHex(bytes);
    }
    String escaped =
        value
            .toString()
            .replace("\\", "\\\\")
            .replace("|", "\\|")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
            .replace("\t", "\\t");
    return NEEDS_QUOTES.matcher(escaped).matches() ? "'" + escaped + "'" : escaped;
  }

  private static String shortest(String number) {
    BigDecimal stripped = new BigDecimal(number).stripTrailingZeros();
    return Math.abs(stripped.scale()) > PLAIN_DIGITS_MAX
        ? stripped.toString()
        : stripped.toPlainString();
  }

  /** Removes trailing zeros from a number or a time, and turns a boolean into a number. */
  static String canonical(String text) {
    if (NUMBER.matcher(text).matches()) {
      return shortest(text);
    } else if (FRACTION_OF_SECOND.matcher(text).matches()) {
      return text.replaceFirst("\\.?0+$", "");
    }
    return switch (text) {
      case "true" -> "1";
      case "false" -> "0";
      default -> text;
    };
  }

  /** Whether two lists of values are equal but for their form, and for digits after the 15th. */
  static boolean differOnlyInForm(String expected, String actual) {
    String[] one = expected.split(" \\| ", -1);
    String[] other = actual.split(" \\| ", -1);
    return one.length == other.length
        && IntStream.range(0, one.length)
            .allMatch(i -> DifferentialRun.isEqual(comparable(one[i]), comparable(other[i])));
  }

  private static Object comparable(String text) {
    String canonical = canonical(UNUSUAL_OBJECT.matcher(text).replaceFirst(""));
    return NUMBER.matcher(canonical).matches() ? new BigDecimal(canonical) : canonical;
  }

  /** Returns PostgreSQL's short name of a type. {@code text} stands for VARCHAR too. */
  static String typeName(String described) {
    String name = described.toLowerCase(Locale.ROOT).replace("\"", "");
    if (name.startsWith("_")) {
      return typeName(name.substring(1)) + "[]";
    } else if (name.endsWith("[]")) {
      return typeName(name.substring(0, name.length() - 2)) + "[]";
    }
    return switch (name) {
      case "smallint", "smallserial" -> "int2";
      case "int", "integer", "serial" -> "int4";
      case "bigint", "bigserial" -> "int8";
      case "decimal" -> "numeric";
      case "real" -> "float4";
      case "double", "double precision", "float" -> "float8";
      case "boolean" -> "bool";
      case "varchar", "character varying", "name" -> "text";
      case "char", "character" -> "bpchar";
      case "timestamp with time zone" -> "timestamptz";
      case "" -> "none";
      default -> name.replace(' ', '_');
    };
  }

  /** Returns the class by which an application knows a value. */
  static String className(Object value) {
    return value instanceof Array ? "Array" : value.getClass().getSimpleName();
  }
}
