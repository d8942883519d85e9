package dev.lockstep.sql.runtime.value;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and writes JSON as PostgreSQL's JSONB does. A value is {@link #NULL}, a Boolean, a
 * BigDecimal, a String, a List of values, or a Map from {@link #newObject}.
 */
public final class Json {
  private enum Null {
    NULL
  }

  /** JSON's null, as opposed to SQL's. */
  public static final Object NULL = Null.NULL;

  private Json() {}

  /** Returns the value of a text. The caller may change its lists and maps. */
  public static Object parse(String text) throws InvalidValueException {
    return new JsonParser(text, true).document();
  }

  /** Returns an empty object, whose keys are sorted by their length and then by their bytes. */
  public static Map<String, Object> newObject() {
    return new TreeMap<>(Json::compareKeys);
  }

  private static int compareKeys(String one, String other) {
    byte[] left = one.getBytes(StandardCharsets.UTF_8);
    byte[] right = other.getBytes(StandardCharsets.UTF_8);
    return left.length == right.length
        ? Arrays.compareUnsigned(left, right)
        : left.length - right.length;
  }

  /** Returns the normal form of a value. */
  public static String text(Object value) {
    StringBuilder out = new StringBuilder();
    write(value, out);
    return out.toString();
  }

  public static String quoted(String string) {
    return text(string);
  }

  private static void write(Object value, StringBuilder out) {
    String separator = "";
    if (value instanceof Map<?, ?> object) {
      out.append('{');
      for (Map.Entry<?, ?> member : object.entrySet()) {
        write(member.getKey(), out.append(separator));
        write(member.getValue(), out.append(": "));
        separator = ", ";
      }
      out.append('}');
    } else if (value instanceof List<?> array) {
      out.append('[');
      for (Object element : array) {
        write(element, out.append(separator));
        separator = ", ";
      }
      out.append(']');
    } else if (value instanceof String string) {
      writeString(string, out);
    } else if (value instanceof BigDecimal number) {
      out.append(number.toPlainString());
    } else {
      out.append(NULL.equals(value) ? "null" : value);
    }
  }

  private static void writeString(String string, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      if (c >= ' ' && c != '"' && c != '\\') {
        out.append(c);
      } else if (JsonParser.ESCAPED.indexOf(c) >= 0) {
        out.append('\\').append(JsonParser.ESCAPES.charAt(JsonParser.ESCAPED.indexOf(c)));
      } else {
        out.append("\\u").append(HexFormat.of().toHexDigits(c));
      }
    }
    out.append('"');
  }
}
