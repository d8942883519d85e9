package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The tokens of a statement, and the position up to which the parsers have read them. */
final class TokenCursor {
  private final String sql;
  private final List<SqlToken> tokens;
  private final String[] keywords;
  private int position;

  TokenCursor(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
    this.keywords = tokens.stream().map(token -> keyword(sql, token)).toArray(String[]::new);
  }

  /** Returns a word or symbol token in upper case, or an empty string for any other token. */
  static String keyword(String sql, SqlToken token) {
    return token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.SYMBOL
        ? SqlNames.upper(sql.substring(token.start(), token.end()))
        : "";
  }

  /** Returns the {@link #keyword} of the next token. */
  String peek() {
    return peek(0);
  }

  String peek(int ahead) {
    return position + ahead < keywords.length ? keywords[position + ahead] : "";
  }

  /** Returns the next token's type; null at the end. */
  SqlToken.Type type() {
    return atEnd() ? null : tokens.get(position).type();
  }

  boolean atEnd() {
    return position >= tokens.size();
  }

  boolean at(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!peek(i).equals(words[i])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the remaining SQL starts with these characters, which may span several tokens.
   */
  boolean atCharacters(String characters) {
    return sql.startsWith(characters, start());
  }

  /**
   * Consumes the given words if they are the next tokens, in order, and returns whether they were.
   */
  boolean accept(String... words) {
    boolean found = at(words);
    skip(found ? words.length : 0);
    return found;
  }

  /** Consumes the next token if it is one of the given words, and returns whether it was. */
  boolean acceptAny(String... words) {
    return Arrays.stream(words).anyMatch(this::accept);
  }

  void expect(String... words) throws StatementException {
    if (!accept(words)) {
      throw unexpected();
    }
  }

  void skip(int count) {
    position = Math.min(position + count, tokens.size());
  }

  /** Reads a token, and returns it without quotes. */
  String next() throws StatementException {
    if (atEnd()) {
      throw unexpected();
    }
    return tokens.get(position++).unquoted(sql);
  }

  /** Reads {@code [schema.]name}, and returns the name. */
  String objectName() throws StatementException {
    String first = next();
    return accept(".") ? next() : first;
  }

  /**
   * Consumes a list of names such as {@code (a, b)} and returns the names. Returns an empty list if
   * the next token is not an opening parenthesis.
   */
  List<String> names() throws StatementException {
    List<String> names = new ArrayList<>();
    if (accept("(")) {
      do {
        names.add(next());
      } while (accept(","));
      expect(")");
    }
    return names;
  }

  /** Returns the character offset of the next token, or the SQL's length if no token is left. */
  int start() {
    return atEnd() ? sql.length() : tokens.get(position).start();
  }

  /** Returns the span from offset {@code start} to the end of the last consumed token. */
  Span since(int start) {
    return new Span(start, Math.max(start, tokens.get(position - 1).end()));
  }

  String textSince(int start) {
    return sql.substring(start, since(start).end());
  }

  StatementException unexpected() {
    String rest = sql.substring(start(), Math.min(sql.length(), start() + 30));
    return Refusal.unsupported(
        "the standard mode cannot read the statement "
            + (atEnd() ? "at its end" : "near \"" + rest + "\""));
  }
}
