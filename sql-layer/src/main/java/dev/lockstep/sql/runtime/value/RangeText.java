package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * The parts of a range's text, such as {@code [1,5)}, {@code ("2026-01-31 10:00:00",)} or {@code
 * empty}. A missing bound is null.
 */
public record RangeText(
    boolean isEmpty, String lower, boolean includesLower, String upper, boolean includesUpper) {
  static final RangeText EMPTY = new RangeText(true, null, false, null, false);

  /** Changes the text of a bound. */
  public interface Respelling {
    String of(String bound) throws InvalidValueException;
  }

  public static RangeText parse(Object value) throws InvalidValueException {
    String text = value instanceof String given ? given.trim() : "";
    if (text.length() == "empty".length() && SqlNames.same(text, "empty")) {
      return EMPTY;
    } else if (!text.startsWith("[") && !text.startsWith("(")) {
      throw malformed();
    }
    StringBuilder lower = new StringBuilder();
    StringBuilder upper = new StringBuilder();
    int comma = readBound(text, 1, lower);
    int end = readBound(text, comma + 1, upper);
    if (text.charAt(comma) != ',' || text.charAt(end) == ',' || end != text.length() - 1) {
      throw malformed();
    }
    return new RangeText(
        false,
        comma == 1 ? null : lower.toString(),
        text.charAt(0) == '[',
        end == comma + 1 ? null : upper.toString(),
        text.charAt(end) == ']');
  }

  /** Appends a bound without its quotes and escapes, and returns the position of its delimiter. */
  private static int readBound(String text, int start, StringBuilder bound)
      throws InvalidValueException {
    boolean isQuoted = false;
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!isQuoted && (c == ',' || c == ')' || c == ']')) {
        return i;
      } else if ((c == '\\' && i + 1 < text.length()) || (isQuoted && text.startsWith("\"\"", i))) {
        bound.append(text.charAt(++i));
      } else if (c == '"') {
        isQuoted = !isQuoted;
      } else {
        bound.append(c);
      }
    }
    throw malformed();
  }

  private static InvalidValueException malformed() {
    return new InvalidValueException(
        InvalidValueException.INVALID_TEXT, "expected a range such as [1,5), (,5] or empty");
  }

  /** Returns this text with other bounds. Missing ones, and infinities, stay. */
  public RangeText respelled(Respelling respelling) throws InvalidValueException {
    return new RangeText(
        isEmpty,
        isValue(lower) ? respelling.of(lower) : lower,
        includesLower,
        isValue(upper) ? respelling.of(upper) : upper,
        includesUpper);
  }

  private static boolean isValue(String bound) {
    return bound != null && !isInfinity(bound);
  }

  /** Whether a bound is {@code infinity} or {@code -infinity}, in any spelling. */
  public static boolean isInfinity(String bound) {
    String word = SqlNames.lower(bound.trim());
    return word.equals(Range.INFINITY) || word.equals(Range.MINUS_INFINITY);
  }

  @Override
  public String toString() {
    return isEmpty
        ? "empty"
        : (includesLower ? "[" : "(")
            + quoted(lower)
            + ","
            + quoted(upper)
            + (includesUpper ? "]" : ")");
  }

  private static String quoted(String bound) {
    if (bound == null) {
      return "";
    }
    boolean isPlain = !bound.isEmpty() && bound.chars().allMatch(c -> " \"\\,()[]".indexOf(c) < 0);
    return isPlain ? bound : '"' + bound.replace("\\", "\\\\").replace("\"", "\"\"") + '"';
  }
}
