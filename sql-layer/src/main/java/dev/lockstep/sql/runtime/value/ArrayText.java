package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Parses and formats PostgreSQL's text for an array of one dimension, such as <code>
 * {a,"b c",NULL}</code>. An element is a string or null.
 */
public final class ArrayText {
  private static final int ELEMENTS_MAX = 1_000_000;
  private static final int CHARACTERS_MAX = 64 << 20;
  private static final String BLANKS = " \t\n\r\f\013";
  private static final String PUNCTUATION = "{},\"";
  private static final String QUOTED = BLANKS + PUNCTUATION + "\\";

  private final String text;
  private int position;

  private ArrayText(String text) {
    this.text = text;
  }

  public static List<String> parse(Object value) throws InvalidValueException {
    if (value instanceof String text) {
      return new ArrayText(text).array();
    }
    throw malformed();
  }

  public static String format(List<String> elements) throws InvalidValueException {
    StringJoiner array = new StringJoiner(",", "{", "}");
    for (String element : elements) {
      checkSize(elements.size(), array.add(quote(element)).length());
    }
    return array.toString();
  }

  /** Refuses an oversized array while it is built, because a full heap stops a replica. */
  public static void checkSize(int elements, long characters) throws InvalidValueException {
    if (elements > ELEMENTS_MAX || characters > CHARACTERS_MAX) {
      throw new InvalidValueException(
          "54000", "an array can have at most " + ELEMENTS_MAX + " elements and 64 MiB");
    }
  }

  /** Returns an element as it stands between the commas, with quotes only if it needs them. */
  public static String quote(String element) {
    if (element == null) {
      return "NULL";
    }
    boolean isBare =
        !element.isEmpty()
            && !SqlNames.same("NULL", element)
            && element.chars().allMatch(c -> QUOTED.indexOf(c) < 0);
    return isBare ? element : '"' + element.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  public static InvalidValueException severalDimensions() {
    return new InvalidValueException(
        SqlState.NOT_SUPPORTED.code(), "arrays of several dimensions are not supported; use JSONB");
  }

  public static InvalidValueException otherLowerBound() {
    return new InvalidValueException(
        SqlState.NOT_SUPPORTED.code(),
        "arrays with bounds of their own are not supported; the first element has the index 1");
  }

  private List<String> array() throws InvalidValueException {
    if (!accept('{')) {
      throw accept('[') && text.contains("]=") ? otherLowerBound() : malformed();
    } else if (accept('{')) {
      throw severalDimensions();
    }
    List<String> elements = new ArrayList<>();
    while (!accept('}')) {
      if (!elements.isEmpty() && !accept(',')) {
        throw malformed();
      }
      elements.add(accept('"') ? quotedElement() : bareElement());
      checkSize(elements.size(), 0);
    }
    skipBlanks();
    if (position < text.length()) {
      throw malformed();
    }
    return elements;
  }

  private String quotedElement() throws InvalidValueException {
    StringBuilder element = new StringBuilder();
    for (char c = next(); c != '"'; c = next()) {
      element.append(c == '\\' ? next() : c);
    }
    return element.toString();
  }

  private String bareElement() throws InvalidValueException {
    StringBuilder element = new StringBuilder();
    int trimmedLength = 0;
    boolean hasEscape = false;
    for (char c = next(); PUNCTUATION.indexOf(c) < 0; c = next()) {
      hasEscape |= c == '\\';
      element.append(c == '\\' ? next() : c);
      if (BLANKS.indexOf(c) < 0) {
        trimmedLength = element.length();
      }
    }
    position--;
    if (trimmedLength == 0) {
      throw malformed();
    }
    String trimmed = element.substring(0, trimmedLength);
    return !hasEscape && SqlNames.same("NULL", trimmed) ? null : trimmed;
  }

  private char next() throws InvalidValueException {
    if (position == text.length()) {
      throw malformed();
    }
    return text.charAt(position++);
  }

  private boolean accept(char expected) {
    skipBlanks();
    boolean found = position < text.length() && text.charAt(position) == expected;
    if (found) {
      position++;
    }
    return found;
  }

  private void skipBlanks() {
    while (position < text.length() && BLANKS.indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }

  private static InvalidValueException malformed() {
    return new InvalidValueException(
        InvalidValueException.INVALID_TEXT, "expected an array such as {a,\"b c\"}");
  }
}
