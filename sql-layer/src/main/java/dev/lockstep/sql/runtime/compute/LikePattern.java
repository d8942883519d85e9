package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;

/** Converts LIKE patterns to patterns for SQLite's GLOB operator, which is case-sensitive. */
public final class LikePattern {
  /** The escape character of a LIKE without an ESCAPE clause, as in PostgreSQL. */
  public static final String DEFAULT_ESCAPE = "\\";

  private LikePattern() {}

  /**
   * Converts a LIKE pattern to the equivalent GLOB pattern.
   *
   * @param escape the escape character, or an empty string for none
   */
  public static String toGlob(String pattern, String escape) throws InvalidValueException {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw new InvalidValueException(
          SqlState.INVALID_ESCAPE_SEQUENCE.code(), "ESCAPE takes one character at most");
    }
    StringBuilder glob = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      boolean escaped = !escape.isEmpty() && pattern.startsWith(escape, i);
      i += escaped ? escape.length() : 0;
      if (i == pattern.length()) {
        throw new InvalidValueException(
            SqlState.INVALID_ESCAPE_SEQUENCE.code(),
            "a LIKE pattern must not end with its escape character");
      }
      char c = pattern.charAt(i);
      switch (c) {
        case '%' -> glob.append(escaped ? c : '*');
        case '_' -> glob.append(escaped ? c : '?');
        case '*', '?', '[' -> glob.append('[').append(c).append(']');
        default -> glob.append(c);
      }
    }
    return glob.toString();
  }
}
