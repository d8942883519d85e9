package dev.lockstep.sql.syntax.text;

import java.util.Comparator;

/**
 * Compares names and keywords as SQLite does, ignoring case only for ASCII letters. For example,
 * {@code Ä} and {@code ä} are different columns.
 */
public final class SqlNames {
  /** Marks the names of the scratch tables of ALTER TABLE, which feeds leave out. */
  public static final String SCRATCH = "$scratch";

  /** Orders names alphabetically, ignoring ASCII case. */
  public static final Comparator<String> ORDER = Comparator.comparing(SqlNames::lower);

  private static final int DISTANCE = 'a' - 'A';

  private SqlNames() {}

  /** Converts ASCII letters to lower case, like SQLite's {@code lower()}. */
  public static String lower(String name) {
    return withoutCase(name, 'A', 'Z', DISTANCE);
  }

  /** Converts ASCII letters to upper case. */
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

  /** Returns the name as a double-quoted SQL identifier. */
  public static String quoted(String name) {
    return "\"" + name.replace("\"", "\"\"") + "\"";
  }

  /** Whether two names are equal, ignoring ASCII case. False if {@code other} is null. */
  public static boolean same(String name, String other) {
    return other != null && name.length() == other.length() && lower(name).equals(lower(other));
  }
}
