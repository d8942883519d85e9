package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.lang.reflect.Array;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and reads PostgreSQL's text of an array, which is how arrays travel to and from nodes. */
public final class ArrayLiteral {
  /** A quoted or a bare element, and the comma after it unless it is the last. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?s)\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|((?:\\s*+(?:[^\\s{},\"\\\\]++|\\\\.))++))"
              + "\\s*+(?:,(?!\\z)|\\z)");

  private static final Pattern BARE = Pattern.compile("(?i)(?!NULL\\z)[^\\s{},\"\\\\]++");
  private static final Pattern BRACES = Pattern.compile("(?s)\\s*+\\{\\s*+(.*)}\\s*+");
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

  /** An array that has its text already. */
  public interface Source {
    String literal() throws SQLException;
  }

  private ArrayLiteral() {}

  /** Whether the value is an SQL array or a Java array. A {@code byte[]} is a single value. */
  public static boolean isArray(Object value) {
    return value != null
        && (value.getClass().isArray()
            ? !(value instanceof byte[])
            : value instanceof java.sql.Array);
  }

  /** Returns the text for a value that {@linkplain #isArray is an array}. */
  public static String format(Object value, MomentFormat moments) throws SQLException {
    if (value instanceof Source own) {
      return own.literal();
    }
    Object elements = value instanceof java.sql.Array foreign ? foreign.getArray() : value;
    StringJoiner literal = new StringJoiner(",", "{", "}");
    for (int i = 0; i < Array.getLength(elements); i++) {
      Object element = Array.get(elements, i);
      literal.add(element == null ? "NULL" : quoted(text(element, moments)));
    }
    return literal.toString();
  }

  private static String quoted(String text) {
    return BARE.matcher(text).matches()
        ? text
        : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String text(Object element, MomentFormat moments) throws SQLException {
    if (isArray(element)) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "arrays of several dimensions are not supported; use JSONB");
    } else if (element instanceof Number || element instanceof Boolean) {
      return element.toString();
    }
    String instant =
        moments.hasSessionZone() ? PostgresMoments.element(element, moments.localZone()) : null;
    Object value = instant == null ? Parameters.of(element, moments) : instant;
    return value instanceof byte[] bytes
        ? "\\x" + HexFormat.of().formatHex(bytes)
        : String.valueOf(value instanceof ReadMoment moment ? moment.written() : value);
  }

  /** Returns the texts of the elements, with null for NULL. */
  public static List<String> parse(String literal) throws SQLException {
    Matcher braces = BRACES.matcher(literal);
    if (!braces.matches()) {
      throw malformed();
    }
    List<String> elements = new ArrayList<>();
    Matcher element = ELEMENT.matcher(literal);
    for (int start = braces.start(1); start < braces.end(1); start = element.end()) {
      if (!element.region(start, braces.end(1)).lookingAt()) {
        throw malformed();
      }
      String bare = element.group(2);
      String text = bare == null ? element.group(1) : bare;
      elements.add("NULL".equalsIgnoreCase(bare) ? null : ESCAPE.matcher(text).replaceAll("$1"));
    }
    return elements;
  }

  private static SQLException malformed() {
    return DriverSqlState.INVALID_CAST.exception("the value is not an array of one dimension");
  }
}
