package dev.lockstep.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A token of SQL text: a word, number, quoted name, string literal or symbol. White space and
 * comments produce no tokens.
 *
 * @param text the token's text, without quotes
 * @param start the index of the token's first character
 * @param end the index after the token's last character
 */
public record DriverSqlToken(String text, Kind kind, int start, int end) {
  public enum Kind {
    WORD,
    QUOTED_NAME,
    LITERAL,
    SYMBOL
  }

  /** Tokenizes SQL. An unterminated quote or comment extends to the end of the text. */
  public static List<DriverSqlToken> of(String sql) {
    List<DriverSqlToken> tokens = new ArrayList<>();
    for (DriverSqlToken token = next(sql, 0); token != null; token = next(sql, token.end)) {
      tokens.add(token);
    }
    return tokens;
  }

  /** Returns the first token at or after an index, or null if there is none. */
  public static DriverSqlToken next(String sql, int from) {
    int start = from;
    while (start < sql.length()) {
      int next = afterBlank(sql, start);
      if (next == start) {
        return at(sql, start);
      }
      start = next;
    }
    return null;
  }

  /**
   * Returns the index after the string literal, quoted name or comment that begins at {@code
   * start}. Returns {@code start} if none begins there.
   */
  public static int endOfOpaque(String sql, int start) {
    return switch (sql.charAt(start)) {
      case '\'', '"', '`', '[', '$' -> at(sql, start).end;
      case '-', '/' -> afterBlank(sql, start);
      default -> start;
    };
  }

  /** Returns the index after the characters of a name, or {@code start} if none stands there. */
  public static int endOfName(String sql, int start) {
    int end = start;
    while (end < sql.length() && isNameCharacter(sql.charAt(end))) {
      end++;
    }
    return end;
  }

  /** Skips one white space character or comment. Returns {@code start} if there is none. */
  public static int afterBlank(String sql, int start) {
    // SQLite treats a byte order mark as white space.
    if (Character.isWhitespace(sql.charAt(start)) || sql.charAt(start) == '\ufeff') {
      return start + 1;
    }
    // Two slashes before a star are a division and the beginning of a block comment.
    if (sql.startsWith("--", start)
        || (sql.startsWith("//", start) && !sql.startsWith("//*", start))) {
      int end = sql.indexOf('\n', start);
      return end < 0 ? sql.length() : end + 1;
    }
    if (sql.startsWith("/*", start)) {
      int end = sql.indexOf("*/", start + 2);
      return end < 0 ? sql.length() : end + 2;
    }
    return start;
  }

  private static DriverSqlToken at(String sql, int start) {
    char c = sql.charAt(start);
    if (c == '"' || c == '`' || c == '\'') {
      return quoted(sql, start, c);
    }
    DriverSqlToken string = c == '$' ? PostgresQuoting.dollarQuoted(sql, start) : null;
    if (string != null) {
      return string;
    }
    if (c == '[' && !PostgresQuoting.opensArray(sql, start)) {
      int close = sql.indexOf(']', start);
      int inside = close < 0 ? sql.length() : close;
      int end = close < 0 ? sql.length() : close + 1;
      return new DriverSqlToken(sql.substring(start + 1, inside), Kind.QUOTED_NAME, start, end);
    }
    int end = endOfName(sql, start);
    if (end == start) {
      return new DriverSqlToken(String.valueOf(c), Kind.SYMBOL, start, start + 1);
    }
    Kind kind = c >= '0' && c <= '9' ? Kind.LITERAL : Kind.WORD;
    return new DriverSqlToken(sql.substring(start, end), kind, start, end);
  }

  private static DriverSqlToken quoted(String sql, int start, char quote) {
    StringBuilder text = new StringBuilder();
    boolean hasEscapes = PostgresQuoting.hasEscapes(sql, start);
    int i = start + 1;
    while (i < sql.length()) {
      char c = sql.charAt(i++);
      if (c == '\\' && hasEscapes && i < sql.length()) {
        text.append(c).append(sql.charAt(i++));
      } else if (c != quote) {
        text.append(c);
      } else if (i < sql.length() && sql.charAt(i) == quote) {
        text.append(c);
        i++;
      } else {
        break;
      }
    }
    Kind kind = quote == '\'' ? Kind.LITERAL : Kind.QUOTED_NAME;
    return new DriverSqlToken(text.toString(), kind, start, i);
  }

  /** Returns whether an identifier may contain the character. SQLite allows all non-ASCII ones. */
  public static boolean isNameCharacter(char c) {
    return c >= 0x80
        || c == '_'
        || c == '$'
        || c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9';
  }

  /** Returns whether this token is the given unquoted word or symbol, ignoring case. */
  public boolean is(String wordOrSymbol) {
    return (kind == Kind.WORD || kind == Kind.SYMBOL) && text.equalsIgnoreCase(wordOrSymbol);
  }

  /** Returns a word or symbol in upper case, or an empty string for literals and quoted names. */
  public String keyword() {
    return kind == Kind.WORD || kind == Kind.SYMBOL ? text.toUpperCase(Locale.ROOT) : "";
  }

  public boolean isName() {
    return kind == Kind.WORD || kind == Kind.QUOTED_NAME;
  }
}
