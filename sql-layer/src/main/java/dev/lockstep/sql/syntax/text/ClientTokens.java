package dev.lockstep.sql.syntax.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts a client's text into tokens. To the rules of {@link SqlTokens}, it adds PostgreSQL's dollar
 * quotes, the escaped quote in {@code E'it\'s'}, the {@code ::} of casts, the brackets of arrays,
 * and comments that begin with {@code //}. Log entries are never read by these rules.
 */
public final class ClientTokens {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?!\\d)[\\w\\P{ASCII}]*+\\$");
  private static final Pattern COMMENT =
      Pattern.compile("(?s)(?:--|//)[^\\n]*+|/\\*.*?(?:\\*/|\\z)");

  /** A bracket that touches one of these words quotes a name, as in {@code FROM[order]}. */
  private static final Set<String> BEFORE_NAMES =
      Set.of(
          ("ADD ALL ALTER AND AS BETWEEN BY CASE COLLATE COLUMN CONSTRAINT DISTINCT DROP ELSE END"
                  + " EXISTS FROM GLOB HAVING IN INDEX INTO IS JOIN LIKE NOT NULL OF ON OR OVER"
                  + " RECURSIVE REFERENCES RENAME RETURNING SELECT SET TABLE THEN TO TRIGGER UPDATE"
                  + " USING VIEW WHEN WHERE WINDOW WITH")
              .split(" "));

  private final String text;
  private final SqlTokens lexer;
  private final boolean mayContinue;
  private SqlToken previous = new SqlToken(SqlToken.Type.NUMBER, 0, 0);
  private int openBrackets;
  private String openQuote = "";

  /**
   * Whether the text has a parameter such as {@code $a$}, and so is taken to have no dollar quotes.
   */
  private boolean hasDollarParameter;

  /** Reads a complete text. */
  public ClientTokens(String text) {
    this(text, false);
  }

  /**
   * Reads a text or its beginning.
   *
   * @param mayContinue whether a dollar quote may be closed after the end of the text
   */
  ClientTokens(String text, boolean mayContinue) {
    this(text, mayContinue, /* hasSlashComments= */ true);
  }

  private ClientTokens(String text, boolean mayContinue, boolean hasSlashComments) {
    this.text = text;
    this.lexer = new SqlTokens(text.replace("::", "~~"), hasSlashComments);
    this.mayContinue = mayContinue;
  }

  /** Reads a text in which {@code //} is no comment, as in the body of a routine. */
  public static ClientTokens withoutSlashComments(String text) {
    return new ClientTokens(text, false, /* hasSlashComments= */ false);
  }

  public static List<SqlToken> of(String text) {
    return new ClientTokens(text).rest();
  }

  /** Returns the tokens of a text that may have been cut off, even inside a dollar quote. */
  public static List<SqlToken> ofBeginning(String text) {
    return new ClientTokens(text, true).rest();
  }

  private List<SqlToken> rest() {
    List<SqlToken> tokens = new ArrayList<>();
    for (SqlToken token = next(); token != null; token = next()) {
      tokens.add(token);
    }
    return tokens;
  }

  /** Returns the text with strings that end where {@link SqlTokens} ends them. */
  public static String withStandardQuotes(String text) {
    if (text.indexOf('$') < 0 && !text.contains("\\'")) {
      return text;
    }
    Words words = new Words(text, of(text));
    return words.replaceEach(i -> words.is(i, SqlToken.Type.STRING) ? requoted(words, i) : null);
  }

  /** Returns a text of the same length in which each {@code //} comment begins with two dashes. */
  public static String withStandardComments(String text) {
    if (!text.contains("//")) {
      return text;
    }
    StringBuilder standard = new StringBuilder();
    for (SqlToken token : of(text)) {
      standard.append(withDashes(text.substring(standard.length(), token.start())));
      standard.append(text, token.start(), token.end());
    }
    return standard.append(withDashes(text.substring(standard.length()))).toString();
  }

  /** Respells the comments in what stands between two tokens. */
  private static String withDashes(String gap) {
    return COMMENT
        .matcher(gap)
        .replaceAll(comment ->
            Matcher.quoteReplacement(
                comment.group().startsWith("//")
                    ? "--" + comment.group().substring(2)
                    : comment.group()));
  }

  /** Puts a blank before each subscript that begins with a word, so that it reads as a name. */
  public static String withBracketsAsQuotes(String text) {
    Words words = new Words(text, of(text));
    return words.replaceEach(
        i -> words.isSymbol(i, '[') && words.is(i + 1, SqlToken.Type.WORD) ? " [" : null);
  }

  private static String requoted(Words words, int index) {
    String string = words.text(index, index + 1);
    if (string.startsWith("$")) {
      int quote = string.indexOf('$', 1) + 1;
      return Words.string(string.substring(quote, string.length() - quote));
    }
    // The octal escape keeps an escaped backslash from escaping the quote after it.
    return index > 0 && SqlNames.same(words.text(index - 1, index + 1), "E" + string)
        ? string.replace("\\\\", "\\134").replace("\\'", "''")
        : null;
  }

  /** Returns the next token, or null at the end of the text. */
  public SqlToken next() {
    int start = lexer.nextStart();
    if (start == text.length()) {
      return null;
    }
    SqlToken added =
        switch (text.charAt(start)) {
          case '$' -> dollarQuoted(start);
          case '\'' ->
              previous.end() == start && previous.isWord(text, "E") ? escaped(start) : null;
          case '[' -> opensArray(start) ? bracket(start, 1) : null;
          case ']' -> openBrackets > 0 ? bracket(start, -1) : null;
          case ':' -> dividesSlice(start) ? bracket(start, 0) : null;
          default -> null;
        };
    previous = added == null ? lexer.next() : added;
    lexer.moveTo(previous.end());
    return previous;
  }

  /** Returns the next token without applying the added rules. */
  SqlToken nextAsSqlite() {
    return lexer.next();
  }

  /** Returns the dollar quote or the {@code E'} in which the text has ended, or an empty string. */
  String openQuote() {
    return openQuote;
  }

  String openComment() {
    return lexer.openComment();
  }

  private SqlToken dollarQuoted(int start) {
    Matcher quote = DOLLAR_QUOTE.matcher(text).region(start, text.length());
    if (hasDollarParameter || !quote.lookingAt()) {
      return null;
    }
    int close = text.indexOf(quote.group(), quote.end());
    if (close >= 0) {
      return new SqlToken(SqlToken.Type.STRING, start, close + quote.group().length());
    }
    hasDollarParameter = !mayContinue;
    return mayContinue ? unclosed(start, quote.group()) : null;
  }

  private SqlToken escaped(int start) {
    int at = start + 1;
    while (at < text.length()) {
      if (text.charAt(at) == '\\' || text.startsWith("''", at)) {
        at += 2;
      } else if (text.charAt(at++) == '\'') {
        return new SqlToken(SqlToken.Type.STRING, start, at);
      }
    }
    return unclosed(start, "E'");
  }

  private SqlToken unclosed(int start, String quote) {
    openQuote = quote;
    return new SqlToken(SqlToken.Type.STRING, start, text.length());
  }

  /** Whether a bracket follows ARRAY, or touches a value or type. Any other quotes a name. */
  private boolean opensArray(int start) {
    if (previous.isWord(text, "ARRAY") || (openBrackets > 0 && previous.isSymbol(text, '['))) {
      return true;
    }
    return previous.end() == start
        && switch (previous.type()) {
          case WORD -> !BEFORE_NAMES.contains(SqlNames.upper(previous.unquoted(text)));
          case QUOTED -> text.charAt(previous.start()) != '[';
          case SYMBOL -> closesValue();
          case STRING, NUMBER, VARIABLE -> false;
        };
  }

  /** Whether a colon stands between the bounds of a slice, and so begins no parameter. */
  private boolean dividesSlice(int start) {
    boolean beforeDigit = start + 1 < text.length() && Character.isDigit(text.charAt(start + 1));
    return openBrackets > 0
        && (previous.type() != SqlToken.Type.SYMBOL || closesValue() || beforeDigit);
  }

  private boolean closesValue() {
    return previous.isSymbol(text, ')') || previous.isSymbol(text, ']');
  }

  private SqlToken bracket(int start, int opened) {
    openBrackets += opened;
    return new SqlToken(SqlToken.Type.SYMBOL, start, start + 1);
  }
}
