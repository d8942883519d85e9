package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Respells tokens that PostgreSQL accepts where SQLite's grammar cannot: names such as {@code
 * transaction}, an empty select list after EXISTS, and strings that continue on the next line. A
 * name is quoted only if it causes a syntax error.
 */
public final class Respelling {
  /** Limits the work, as the text is parsed again after each change. */
  private static final int PARSED_CHARS_MAX = 8 << 20;

  /** The words that SQLite reserves, and that are common names in PostgreSQL. */
  private static final Set<String> NAMES =
      Keywords.setOf("TRANSACTION INDEX VALUES COMMIT UPDATE DELETE");

  /** The words after which a name is due. After others, it could pass for an alias or a type. */
  private static final Set<String> BEFORE_NAMES =
      Keywords.setOf(
          "ADD ALTER AND AS BETWEEN BY CASE COLUMN DISTINCT DROP ELSE EXISTS FROM HAVING ILIKE INTO"
              + " JOIN LIKE NOT ON ONLY OR REFERENCES RENAME RETURNING SELECT SET TABLE THEN TO"
              + " TRUNCATE UPDATE USING VIEW WHEN WHERE");

  private static final Pattern STRING_ON_NEW_LINE = Pattern.compile("\\n[ \\t]*+'");

  private Respelling() {}

  /** Whether a word needs quotes to be a name. */
  public static boolean isReserved(String word) {
    return Keywords.RESERVED.contains(SqlNames.upper(word));
  }

  /** Joins the strings that continue on the next line. SQLite would take the rest for an alias. */
  public static String withJoinedStrings(String sql) {
    if (!STRING_ON_NEW_LINE.matcher(sql).find()) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    StringBuilder joined = new StringBuilder();
    int copied = 0;
    for (int i = 1; i < words.size(); i++) {
      if (isContinuation(words, i)) {
        joined.append(sql, copied, words.tokens().get(i - 1).end() - 1);
        copied = words.tokens().get(i).start() + 1;
      }
    }
    return joined.append(sql, copied, sql.length()).toString();
  }

  /** Quotes the names in a definition that the parser would accept, but SQLite would not. */
  public static String ofDefinition(String sql) {
    Words words = new Words(sql, ClientTokens.of(sql));
    return words.replaceEach(i ->
        isName(words, i)
                && (words.isOneOf(0, "DROP", "TRUNCATE")
                    || words.isOneOf(i - 1, "TABLE", "VIEW", "EXISTS", "COLUMN", "ALTER", "ONLY"))
            ? Words.name(words.unquoted(i))
            : null);
  }

  /** Returns a statement that the parser accepts, or else the text unchanged. */
  public static String of(String sql) {
    String text = sql;
    for (int parsed = 0; text != null && parsed < PARSED_CHARS_MAX; parsed += sql.length()) {
      try {
        new SqlParser(text, Dialect.EXTENDED).readingHints().parseStatement();
        return text;
      } catch (StatementException e) {
        text = respelledAt(e.place().start(), new Words(text, ClientTokens.of(text)));
      }
    }
    return sql;
  }

  /** Returns null if the error has another cause. */
  private static String respelledAt(int offset, Words words) {
    int at = new Span(offset, offset).firstToken(words.tokens());
    if (at >= 3 && words.are(at - 3, "EXISTS") && words.are(at - 1, "SELECT", "FROM")) {
      return words.replace(new Words.Range(at, at + 1), "1 FROM");
    }
    // The parser may take the word for a keyword, and fail at the next token or the one before.
    for (int index : new int[] {at, at - 1, at + 1}) {
      if (isName(words, index)) {
        return words.replace(new Words.Range(index, index + 1), Words.name(words.unquoted(index)));
      }
    }
    return null;
  }

  private static boolean isName(Words words, int index) {
    if (index < 2 && !words.isOneOf(0, "SELECT", "UPDATE", "TRUNCATE", "CALL")) {
      return false;
    } else if (index > 0 && words.are(index, "ADD") && words.isSymbol(index + 1, '(')) {
      // Outside ALTER TABLE, this calls a routine.
      return !words.are(0, "ALTER");
    } else if (index < 1 || index >= words.size() || !NAMES.contains(word(words, index))) {
      return false;
    }
    if (words.are(index, "VALUES") && words.isSymbol(index + 1, '(')) {
      return false;
    }
    return words.is(index - 1, SqlToken.Type.SYMBOL)
        ? !words.isSymbol(index - 1, ')')
        : BEFORE_NAMES.contains(word(words, index - 1));
  }

  private static boolean isContinuation(Words words, int index) {
    return index >= 1
        && isString(words, index)
        && isString(words, index - 1)
        && words
            .sql()
            .substring(words.tokens().get(index - 1).end(), words.tokens().get(index).start())
            .contains("\n");
  }

  private static boolean isString(Words words, int index) {
    return index < words.size()
        && words.is(index, SqlToken.Type.STRING)
        && words.text(index, index + 1).matches("(?s)'.*'");
  }

  private static String word(Words words, int index) {
    return SqlNames.upper(words.text(index, index + 1));
  }
}
