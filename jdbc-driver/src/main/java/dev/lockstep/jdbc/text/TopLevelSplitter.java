package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.ArrayList;
import java.util.List;

/** Splits SQL at separators outside parentheses, literals, quoted names and comments. */
final class TopLevelSplitter {
  private TopLevelSplitter() {}

  /** Splits function arguments at commas. Returns an empty list for blank text. */
  static List<String> arguments(String text) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < text.length(); ) {
      int end = DriverSqlToken.endOfOpaque(text, i);
      if (end > i) {
        i = end;
        continue;
      }
      char c = text.charAt(i);
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      if (depth < 0) {
        throw new IllegalArgumentException("has a parenthesis too many");
      }
      if (c == ',' && depth == 0) {
        parts.add(part(text, start, i));
        start = i + 1;
      }
      i++;
    }
    if (depth > 0) {
      throw new IllegalArgumentException("has a parenthesis that is not closed");
    }
    if (!parts.isEmpty() || !text.isBlank()) {
      parts.add(part(text, start, text.length()));
    }
    return parts;
  }

  /**
   * Splits function arguments that are separated by a keyword. For example, splitting {@code YEAR
   * FROM x} at FROM gives {@code YEAR} and {@code x}. The text after the keyword is also split at
   * commas.
   */
  static List<String> around(String text, String word) {
    int depth = 0;
    for (int i = 0; i < text.length(); ) {
      int end = DriverSqlToken.endOfOpaque(text, i);
      if (end > i) {
        i = end;
        continue;
      }
      char c = text.charAt(i);
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      if (!DriverSqlToken.isNameCharacter(c)) {
        i++;
        continue;
      }
      end = DriverSqlToken.endOfName(text, i);
      if (depth == 0 && text.substring(i, end).equalsIgnoreCase(word)) {
        List<String> parts = new ArrayList<>();
        parts.add(part(text, 0, i));
        parts.addAll(arguments(text.substring(end)));
        return parts;
      }
      i = end;
    }
    throw new IllegalArgumentException("needs the word " + word + " between its arguments");
  }

  private static String part(String text, int start, int end) {
    String part = text.substring(start, end).strip();
    if (part.isEmpty()) {
      throw new IllegalArgumentException("has an empty argument");
    }
    // The argument may end in a line comment. Add a newline, so that SQL appended later is not
    // commented out.
    return part.contains("--") || part.contains("//") ? part + "\n" : part;
  }
}
