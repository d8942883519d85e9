package dev.lockstep.sql.text;

import java.util.Comparator;

/**
 * Compares names and keywords as SQLite does: upper and lower case are alike for the letters A to Z
 * alone. {@code Ä} and {@code ä} are two columns, and no letter of another alphabet is part of a
 * keyword.
 */
public final class SqlNames {
  /** The order of the alphabet, in which names that mean the same are equal. */
  public static final Comparator<String> ORDER = Comparator.comparing(SqlNames::lower);

  private static final int DISTANCE = 'a' - 'A';

  private SqlNames() {}

  /** The name with a to z for A to Z; what SQLite's {@code lower()} makes of it. */
  public static String lower(String name) {
    return withoutCase(name, 'A', 'Z', DISTANCE);
  }

  /** The name with A to Z for a to z. */
  public static String upper(String name) {
    return withoutCase(name, 'a', 'z', -DISTANCE);
  }

  private static String withoutCase(String name, char first, char last, int distance) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) >= first && name.charAt(i) <= last) {
        char[] letters = name.toCharArray();
        for (int j = i; j < letters.length; j++) {
          if (letters[j] >= first && letters[j] <= last) {
            letters[j] += (char) distance;
          }
        }
        return new String(letters);
      }
    }
    return name;
  }

  /** The name in quotes, as a statement takes any name. */
  public static String quoted(String name) {
    return "\"" + name.replace("\"", "\"\"") + "\"";
  }

  /**
   * Whether two names mean the same.
   *
   * @param other may be null, which no name is
   */
  public static boolean same(String name, String other) {
    return other != null && name.length() == other.length() && lower(name).equals(lower(other));
  }
}
