package dev.lockstep.sql.runtime.compute;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.LetterCase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Compares the items of arrays by their keys. Equal elements have the same key, and the UTF-8 bytes
 * of keys sort as the elements do. The key of NULL is null.
 */
public record ArrayOrder(ArrayType type) {
  String key(String item) throws InvalidValueException {
    if (item == null) {
      return null;
    } else if (type.holdsJsonb()) {
      return HexFormat.of().formatHex(JsonComparison.sortKey(Json.parse(item)));
    } else if (!type.holdsNumbers()) {
      return type.ignoresCase() ? LetterCase.LOWER.apply(item) : item;
    }
    Number number = (Number) type.value(item);
    long bits = Double.doubleToLongBits(number.doubleValue());
    // The second half tells apart the integers that round to the same double.
    return HexFormat.of().toHexDigits(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE)
        + HexFormat.of().toHexDigits(number.longValue() ^ Long.MIN_VALUE);
  }

  public List<String> keys(Object array) throws InvalidValueException {
    List<String> keys = new ArrayList<>();
    for (String item : ArrayText.parse(array)) {
      keys.add(key(item));
    }
    return keys;
  }

  /** Returns bytes that sort as the array does: element by element, with NULL last. */
  byte[] sortKey(Object array) throws InvalidValueException {
    StringBuilder bytes = new StringBuilder("{");
    for (String key : keys(array)) {
      bytes.append(key == null ? "\2" : "\1" + key + "\0");
    }
    return bytes.toString().getBytes(UTF_8);
  }

  boolean contains(Object array, Object part) throws InvalidValueException {
    return keysWithoutNull(array).containsAll(keys(part));
  }

  boolean overlap(Object one, Object other) throws InvalidValueException {
    return keys(one).stream().anyMatch(keysWithoutNull(other)::contains);
  }

  private Set<String> keysWithoutNull(Object array) throws InvalidValueException {
    Set<String> keys = new HashSet<>(keys(array));
    keys.remove(null);
    return keys;
  }

  /** Computes {@code item operator ALL (array)}, or else ANY. Null stands for unknown. */
  Boolean quantified(String item, String operator, boolean all, Object array)
      throws InvalidValueException {
    if (array == null) {
      return null;
    }
    String left = key(item);
    boolean isUnknown = false;
    for (String right : keys(array)) {
      if (left == null || right == null) {
        isUnknown = true;
      } else if (operator.contains(relation(left, right)) != all) {
        return !all;
      }
    }
    return isUnknown ? null : all;
  }

  private static String relation(String left, String right) {
    int order = Arrays.compareUnsigned(left.getBytes(UTF_8), right.getBytes(UTF_8));
    return order == 0 ? "=" : order < 0 ? "<" : ">";
  }
}
