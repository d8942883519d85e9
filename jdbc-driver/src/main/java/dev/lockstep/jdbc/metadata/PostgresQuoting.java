package dev.lockstep.jdbc.metadata;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises PostgreSQL's strings and brackets, by the rules of the server's {@code ClientTokens}.
 */
final class PostgresQuoting {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?!\\d)[\\w\\P{ASCII}]*+\\$");

  /** A bracket that touches one of these words quotes a name, as in {@code FROM[order]}. */
  private static final Set<String> BEFORE_NAMES =
      Set.of(
          ("ADD ALL ALTER AND AS BETWEEN BY CASE COLLATE COLUMN CONSTRAINT DISTINCT DROP ELSE END"
                  + " EXISTS FROM GLOB HAVING IN INDEX INTO IS JOIN LIKE NOT NULL OF ON OR OVER"
                  + " RECURSIVE REFERENCES RENAME RETURNING SELECT SET TABLE THEN TO TRIGGER UPDATE"
                  + " USING VIEW WHEN WHERE WINDOW WITH")
              .split(" "));

  private PostgresQuoting() {}

  /** Returns the string in dollar quotes that begins at an index, or null if there is none. */
  static DriverSqlToken dollarQuoted(String sql, int start) {
    Matcher quote = DOLLAR_QUOTE.matcher(sql).region(start, sql.length());
    int close =
        quote.lookingAt() && wordBefore(sql, start).isEmpty()
            ? sql.indexOf(quote.group(), quote.end())
            : -1;
    return close < 0
        ? null
        : new DriverSqlToken(
            sql.substring(quote.end(), close),
            DriverSqlToken.Kind.LITERAL,
            start,
            close + quote.group().length());
  }

  /** Whether the quote at an index begins a string such as {@code E'it\'s'}. */
  static boolean hasEscapes(String sql, int quote) {
    return sql.charAt(quote) == '\'' && wordBefore(sql, quote).equals("E");
  }

  /** Whether a bracket follows ARRAY, or touches a value or type. Any other quotes a name. */
  static boolean opensArray(String sql, int bracket) {
    int end = bracket;
    while (end > 0 && Character.isWhitespace(sql.charAt(end - 1))) {
      end--;
    }
    String word = wordBefore(sql, end);
    if (end == 0 || end < bracket) {
      return word.equals("ARRAY");
    }
    return word.isEmpty()
        ? ")]\"`".indexOf(sql.charAt(end - 1)) >= 0
        : !BEFORE_NAMES.contains(word) && !Character.isDigit(word.charAt(0));
  }

  private static String wordBefore(String sql, int end) {
    int start = end;
    while (start > 0 && DriverSqlToken.isNameCharacter(sql.charAt(start - 1))) {
      start--;
    }
    return sql.substring(start, end).toUpperCase(Locale.ROOT);
  }
}
