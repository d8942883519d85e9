package dev.lockstep.sql.runtime.inverted;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** The terms of parsed JSONB documents. */
final class DocumentTerms {
  /** Sets the terms of keys apart from those of values. */
  private static final int KEY = -1;

  private DocumentTerms() {}

  /**
   * Adds a term for each scalar, with the keys on the way to it. A document has all these terms of
   * a part that it contains. Arrays are left out of the way, because {@code [1]} contains {@code
   * 1}.
   */
  static void ofValues(Object document, Terms terms) {
    ofValues(document, terms.seed(), terms);
  }

  private static void ofValues(Object value, int path, Terms terms) {
    if (value instanceof Map<?, ?> object) {
      object.forEach((key, member) -> ofValues(member, Terms.hash(path, (String) key), terms));
    } else if (value instanceof List<?> array) {
      array.forEach(element -> ofValues(element, path, terms));
    } else {
      terms.add(Terms.hash(path, textOf(value)));
    }
  }

  private static String textOf(Object scalar) {
    if (scalar instanceof BigDecimal number) {
      return number.stripTrailingZeros().toString();
    }
    return scalar instanceof String || scalar instanceof Boolean ? scalar.toString() : "null";
  }

  /** Adds a term for each string that {@code ?} finds. */
  static void ofKeys(Object document, Terms terms) {
    Iterable<?> keys =
        document instanceof Map<?, ?> object
            ? object.keySet()
            : document instanceof List<?> array ? array : List.of(document);
    for (Object key : keys) {
      if (key instanceof String text) {
        ofKey(text, terms);
      }
    }
  }

  static void ofKey(String key, Terms terms) {
    terms.add(Terms.hash(Terms.hash(terms.seed(), KEY), key));
  }
}
