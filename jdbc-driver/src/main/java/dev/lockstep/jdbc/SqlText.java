package dev.lockstep.jdbc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Helpers for scanning SQL, mainly to find its parameters. The SQL is not parsed: the scanner only
 * knows how to skip string literals, quoted names and comments. {@link Escapes} handles JDBC
 * escapes.
 */
final class SqlText {
  /** The largest parameter number that SQLite accepts in {@code ?NNN}. */
  private static final int PARAMETER_NUMBER_MAX = 32_766;

  private SqlText() {}

  /**
   * Counts the parameters as SQLite does. A {@code ?} gets the next free number, and {@code ?NNN}
   * the number NNN. A named parameter ({@code :name}, {@code @name} or {@code $name}) gets the next
   * free number at its first occurrence.
   */
  static int countParameters(String sql) {
    return parameterNames(sql).size();
  }

  /**
   * Returns the parameter names, ordered by parameter number. The element is null for a plain
   * {@code ?} and for an unused number.
   */
  static List<String> parameterNames(String sql) {
    List<String> names = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < sql.length(); ) {
      int end = endOfOpaque(sql, i);
      if (end > i) {
        i = end;
        continue;
      }
      char c = sql.charAt(i);
      if (isNameCharacter(c) && c != '$') {
        // Skip the whole identifier: a dollar sign inside it does not start a parameter.
        i = endOfName(sql, i);
      } else if (c == '?') {
        end = endOfDigits(sql, i + 1);
        if (end == i + 1) {
          names.add(null);
        } else {
          addNumbered(names, sql.substring(i, end));
        }
        i = end;
      } else if (c == ':' && sql.startsWith("::", i)) {
        // Skip the cast operator, so that the type in x::type is not mistaken for a parameter
        // :type.
        i += 2;
      } else if ((c == ':' || c == '@' || c == '$') && endOfName(sql, i + 1) > i + 1) {
        end = endOfName(sql, i + 1);
        String name = sql.substring(i, end);
        if (seen.add(name)) {
          names.add(name);
        }
        i = end;
      } else {
        i++;
      }
    }
    return names;
  }

  private static void addNumbered(List<String> names, String name) {
    int number = parameterNumber(name.substring(1));
    names.addAll(Collections.nCopies(Math.max(0, number - names.size()), null));
    if (number > 0 && names.get(number - 1) == null) {
      names.set(number - 1, name);
    }
  }

  private static int parameterNumber(String digits) {
    return digits.length() > 5
        ? PARAMETER_NUMBER_MAX
        : Math.min(PARAMETER_NUMBER_MAX, Integer.parseInt(digits));
  }

  /**
   * Returns the index after the string literal, quoted name or comment that begins at {@code
   * start}. Returns {@code start} if none begins there.
   */
  static int endOfOpaque(String sql, int start) {
    char c = sql.charAt(start);
    if (c == '\'' || c == '"' || c == '`') {
      // An escaped quote needs no special handling: 'it''s' is skipped as the two literals 'it' and
      // 's'.
      return after(sql, String.valueOf(c), start + 1);
    }
    if (c == '[') {
      return after(sql, "]", start + 1);
    }
    if (c == '-' && sql.startsWith("--", start)) {
      return after(sql, "\n", start + 2);
    }
    if (c == '/' && sql.startsWith("/*", start)) {
      return after(sql, "*/", start + 2);
    }
    return start;
  }

  private static int after(String sql, String end, int from) {
    int index = sql.indexOf(end, from);
    return index < 0 ? sql.length() : index + end.length();
  }

  private static int endOfDigits(String sql, int start) {
    int end = start;
    while (end < sql.length() && sql.charAt(end) >= '0' && sql.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  static int endOfName(String sql, int start) {
    int end = start;
    while (end < sql.length() && isNameCharacter(sql.charAt(end))) {
      end++;
    }
    return end;
  }

  static boolean isNameCharacter(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '_'
        || c == '$'
        || c >= 0x80;
  }

  /** Lowercases ASCII letters only, as SQLite does when it compares names. */
  static String folded(String name) {
    StringBuilder folded = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      folded.append(c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c);
    }
    return folded.toString();
  }

  /** Quotes an identifier for use in SQL. */
  static String quotedName(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
