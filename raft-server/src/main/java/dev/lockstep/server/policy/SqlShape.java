package dev.lockstep.server.policy;

/** Recognises SQL texts that differ only in their literals. */
public final class SqlShape {
  private SqlShape() {}

  /** Returns a hash of the SQL that ignores numbers, strings and the length of a list of values. */
  public static int of(String sql) {
    int hash = 0;
    char last = 0;
    boolean inString = false;
    boolean inName = false;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      boolean digit = c >= '0' && c <= '9';
      inString ^= c == '\'';
      inName = !inString && (isLetter(c) || c == '_' || (inName && digit));
      boolean extendsList = c == ',' || c <= ' ' || (c == '?' && last == '?');
      if (inName || !(inString || digit || c == '\'' || extendsList)) {
        hash = 31 * hash + c;
        last = c;
      }
    }
    return hash;
  }

  /** Whether the character is a letter for SQLite's tokenizer, as every non-ASCII character is. */
  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c >= 0x80;
  }
}
