package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Converts and orders values as SQLite does (sqlite.org/datatype3.html). Where Java's result might
 * differ from SQLite's, the methods return {@link #UNKNOWN}, which stands for any value.
 */
final class SqliteValues {
  /** A value that cannot be determined. As an upper bound, it is greater than all values. */
  static final Object UNKNOWN = new Object();

  // SQLite's code letters for type affinities. In this class, a lower-case letter means a CAST to
  // that type.
  static final char BLOB = 'A';
  static final char TEXT = 'B';
  static final char NUMERIC = 'C';
  static final char REAL = 'E';

  /**
   * The maximum length of a string or blob in a key range. Longer values are treated as unknown.
   */
  private static final int LENGTH_MAX = 2_048;

  private static final long EXACT_REAL_MAX = 1L << 53;
  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d{1,18}");
  private static final Pattern NUMBER = Pattern.compile("\\s*+[+-]?[\\d.]++([eE][+-]?\\d*+)?\\s*+");

  private SqliteValues() {}

  /**
   * Applies a type affinity or a CAST to the value. Returns {@link #UNKNOWN} if SQLite's result
   * cannot be predicted.
   */
  static Object convert(Object value, char affinity) {
    if (value == null || value == UNKNOWN) {
      return value;
    }
    return switch (affinity) {
      case TEXT ->
          value instanceof Long ? value.toString() : value instanceof Double ? UNKNOWN : value;
      case NUMERIC -> value instanceof String text ? toNumber(text) : value;
      case REAL -> toReal(convert(value, NUMERIC));
      case 'b' -> value instanceof String ? value : UNKNOWN;
      case 'c', 'd' -> value instanceof Long ? value : UNKNOWN;
      default -> UNKNOWN;
    };
  }

  private static Object toNumber(String text) {
    if (INTEGER.matcher(text).matches()) {
      return Long.valueOf(text);
    }
    return NUMBER.matcher(text).matches() ? UNKNOWN : text;
  }

  private static Object toReal(Object value) {
    if (value instanceof Long integer) {
      return integer > -EXACT_REAL_MAX && integer < EXACT_REAL_MAX ? (double) integer : UNKNOWN;
    }
    return value;
  }

  /**
   * Normalizes a value for {@link #compare}, so that values equal under the collation become
   * identical.
   */
  static Object canonical(Object value, String collation) {
    if (value == null || value instanceof Long) {
      return value;
    } else if (value instanceof Double real) {
      boolean integral = real == Math.rint(real) && real >= -0x1p63 && real < 0x1p63;
      return real.isNaN() ? UNKNOWN : integral ? (Object) real.longValue() : real;
    } else if (value instanceof byte[] blob) {
      return blob.length > LENGTH_MAX ? UNKNOWN : ByteBuffer.wrap(blob);
    } else if (value instanceof String text && isComparable(text)) {
      return switch (collation) {
        case "binary" -> text;
        case "nocase" -> SqlNames.lower(text);
        case "rtrim" -> withoutTrailingSpaces(text);
        default -> UNKNOWN;
      };
    }
    return UNKNOWN;
  }

  /**
   * Whether the string can be used in a key range. It must not be too long, and Java must compare
   * it as SQLite does. That rules out a string with a NUL character, where SQLite's collations stop
   * comparing, and invalid Unicode, for which SQLite may store different bytes.
   */
  private static boolean isComparable(String text) {
    for (int i = 0; i < text.length() && i < LENGTH_MAX; ) {
      int c = text.codePointAt(i);
      if (c == 0 || c == 0xFFFD || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
        return false;
      }
      i += Character.charCount(c);
    }
    return text.length() <= LENGTH_MAX;
  }

  static String withoutTrailingSpaces(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end);
  }

  /** Orders canonical values: NULL, numbers, texts, blobs, {@link #UNKNOWN}. */
  static int compare(Object a, Object b) {
    if (a instanceof Long x && b instanceof Long y) {
      return Long.compare(x, y);
    } else if (a instanceof Number x && b instanceof Number y) {
      int roughly = Double.compare(x.doubleValue(), y.doubleValue());
      return roughly != 0 || x.equals(y) ? roughly : exactly(x).compareTo(exactly(y));
    } else if (a instanceof String x && b instanceof String y) {
      return compareCodePoints(x, y);
    } else if (a instanceof ByteBuffer x && b instanceof ByteBuffer y) {
      return Arrays.compareUnsigned(x.array(), y.array());
    }
    return Integer.compare(rank(a), rank(b));
  }

  private static BigDecimal exactly(Number number) {
    return number instanceof Long integer
        ? BigDecimal.valueOf(integer)
        : new BigDecimal(number.doubleValue());
  }

  private static int compareCodePoints(String a, String b) {
    for (int i = 0; i < a.length() && i < b.length(); i++) {
      if (a.charAt(i) != b.charAt(i)) {
        return Integer.compare(a.codePointAt(i), b.codePointAt(i));
      }
    }
    return Integer.compare(a.length(), b.length());
  }

  private static int rank(Object value) {
    if (value == null || value == UNKNOWN) {
      return value == null ? 0 : 4;
    }
    return value instanceof Number ? 1 : value instanceof String ? 2 : 3;
  }
}
