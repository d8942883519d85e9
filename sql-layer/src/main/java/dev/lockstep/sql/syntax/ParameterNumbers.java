package dev.lockstep.sql.syntax;

import java.util.HashMap;
import java.util.Map;

/** Numbers a statement's parameters as SQLite does (sqlite.org/lang_expr.html, section 4). */
public final class ParameterNumbers {
  private final Map<String, Integer> named = new HashMap<>();
  private int count;

  /**
   * Returns the number of the next parameter, such as {@code ?}, {@code ?3} or {@code :name}.
   * Returns 0, which is never valid, for a number that does not fit an int.
   */
  public int next(String parameter) {
    if (parameter.equals("?")) {
      return ++count;
    } else if (!parameter.startsWith("?")) {
      return named.computeIfAbsent(parameter, name -> ++count);
    }
    try {
      int number = Integer.parseInt(parameter.substring(1));
      count = Math.max(count, number);
      return number;
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  public int count() {
    return count;
  }
}
