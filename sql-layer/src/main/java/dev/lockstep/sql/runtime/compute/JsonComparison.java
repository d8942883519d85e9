package dev.lockstep.sql.runtime.compute;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** PostgreSQL's order, containment and existence for {@code Json} values. */
final class JsonComparison {
  /** The kinds of value in ascending order. PostgreSQL sorts the document {@code []} first. */
  private enum Rank {
    EMPTY_DOCUMENT,
    NULL,
    STRING,
    NEGATIVE,
    ZERO,
    POSITIVE,
    FALSE,
    TRUE,
    ARRAY,
    OBJECT
  }

  private JsonComparison() {}

  /** Returns bytes that compare as the documents do. The numbers 1 and 1.0 have the same key. */
  static byte[] sortKey(Object document) {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    if (document.equals(List.of())) {
      writeHead(Rank.EMPTY_DOCUMENT, 0, key);
    } else {
      write(document, key);
    }
    return key.toByteArray();
  }

  private static void write(Object value, ByteArrayOutputStream key) {
    if (value instanceof Map<?, ?> object) {
      writeHead(Rank.OBJECT, object.size(), key);
      for (Map.Entry<?, ?> member : object.entrySet()) {
        write(member.getKey(), key);
        write(member.getValue(), key);
      }
    } else if (value instanceof List<?> array) {
      writeHead(Rank.ARRAY, array.size(), key);
      array.forEach(element -> write(element, key));
    } else if (value instanceof String string) {
      writeHead(Rank.STRING, 0, key);
      key.writeBytes((string + '\0').getBytes(StandardCharsets.UTF_8));
    } else if (value instanceof BigDecimal number) {
      writeNumber(number.stripTrailingZeros(), key);
    } else {
      writeHead(
          value instanceof Boolean truth ? (truth ? Rank.TRUE : Rank.FALSE) : Rank.NULL, 0, key);
    }
  }

  /** Writes the exponent and then the digits, both inverted for a negative number. */
  private static void writeNumber(BigDecimal number, ByteArrayOutputStream key) {
    int sign = number.signum();
    writeHead(
        sign < 0 ? Rank.NEGATIVE : sign == 0 ? Rank.ZERO : Rank.POSITIVE,
        sign * (number.precision() - number.scale()),
        key);
    (number.unscaledValue().abs() + "\0")
        .chars()
        .forEach(digit -> key.write(sign < 0 ? ~digit : digit));
  }

  private static void writeHead(Rank rank, int size, ByteArrayOutputStream key) {
    key.write(rank.ordinal());
    key.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(size ^ Integer.MIN_VALUE).array());
  }

  /** Implements {@code @>}. Only the outermost array contains a bare scalar. */
  static boolean contains(Object document, Object part) {
    return covers(document, document instanceof List && isScalar(part) ? List.of(part) : part);
  }

  private static boolean covers(Object whole, Object part) {
    if (whole instanceof Map<?, ?> object && part instanceof Map<?, ?> members) {
      for (Map.Entry<?, ?> member : members.entrySet()) {
        if (!covers(object.get(member.getKey()), member.getValue())) {
          return false;
        }
      }
      return true;
    } else if (whole instanceof List<?> array && part instanceof List<?> elements) {
      for (Object element : elements) {
        if (!anyCovers(array, element)) {
          return false;
        }
      }
      return true;
    }
    return whole instanceof BigDecimal one && part instanceof BigDecimal other
        ? one.compareTo(other) == 0
        : part.equals(whole);
  }

  private static boolean anyCovers(List<?> candidates, Object part) {
    for (Object candidate : candidates) {
      if (covers(candidate, part)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the values among which {@code ?} looks for a string. */
  static Set<Object> keys(Object document) {
    return new HashSet<>(document instanceof Map<?, ?> object ? object.keySet() : asList(document));
  }

  static List<?> asList(Object value) {
    return value instanceof List<?> array ? array : List.of(value);
  }

  static boolean isScalar(Object value) {
    return !(value instanceof Map || value instanceof List);
  }
}
