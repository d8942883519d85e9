package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the parameters of SQL, and folds and quotes names. */
public final class SqlText {
  /** The largest parameter number that SQLite accepts in {@code ?NNN}. */
  private static final int PARAMETER_NUMBER_MAX = 32_766;

  private SqlText() {}

  /**
   * Counts the parameters as SQLite does. A {@code ?} gets the next free number, and {@code ?NNN}
   * the number NNN. A named parameter ({@code :name}, {@code @name} or {@code $name}) gets the next
   * free number at its first occurrence.
   */
  public static int countParameters(String sql) {
    return parameterNames(sql).size();
  }

  /**
   * Returns the parameter names, ordered by parameter number. The element is null for a plain
   * {@code ?} and for an unused number.
   */
  public static List<String> parameterNames(String sql) {
    List<String> names = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    DriverSqlToken token = DriverSqlToken.next(sql, 0);
    if (createsRoutine(sql, token)) {
      return names;
    }
    int openBrackets = 0;
    boolean afterValue = false;
    while (token != null) {
      int start = token.start();
      int end = token.end();
      openBrackets += token.is("[") ? 1 : token.is("]") ? -1 : 0;
      boolean dividesSlice =
          openBrackets > 0 && token.is(":") && (afterValue || endOfDigits(sql, end) > end);
      if (sql.startsWith("::", start) || sql.startsWith("??", start)) {
        // Neither the type in x::type nor the operator ?? is a parameter.
        end++;
      } else if (token.is("?")) {
        end = endOfDigits(sql, end);
        if (end == start + 1) {
          names.add(null);
        } else {
          addNumbered(names, sql.substring(start, end));
        }
      } else if (":@$".indexOf(sql.charAt(start)) >= 0
          && token.kind() != DriverSqlToken.Kind.LITERAL
          && !dividesSlice) {
        end = DriverSqlToken.endOfName(sql, start + 1);
        String name = sql.substring(start, end);
        if (name.length() > 1 && seen.add(name)) {
          names.add(name);
        }
      }
      afterValue =
          token.kind() != DriverSqlToken.Kind.SYMBOL
              || end > token.end()
              || ")]?".contains(token.text());
      token = DriverSqlToken.next(sql, end);
    }
    return names;
  }

  /** In such a statement, {@code RETURN $1} means a parameter of the routine. */
  private static boolean createsRoutine(String sql, DriverSqlToken first) {
    DriverSqlToken token = first;
    while (token != null && (token.is("CREATE") || token.is("OR") || token.is("REPLACE"))) {
      token = DriverSqlToken.next(sql, token.end());
    }
    return token != null && (token.is("FUNCTION") || token.is("PROCEDURE"));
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

  private static int endOfDigits(String sql, int start) {
    int end = start;
    while (end < sql.length() && sql.charAt(end) >= '0' && sql.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  /** Lowercases ASCII letters only, as SQLite does when it compares names. */
  public static String folded(String name) {
    StringBuilder folded = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      folded.append(c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c);
    }
    return folded.toString();
  }

  /** Quotes an identifier for use in SQL. */
  public static String quotedName(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
