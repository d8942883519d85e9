package dev.lockstep.sql.syntax.text;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A part of a statement's text.
 *
 * @param start the index of the first character
 * @param end the index after the last character
 */
public record Span(int start, int end) {
  /** Returns this part of the text. */
  public String in(String text) {
    return text.substring(start, end);
  }

  /** Returns the first token in this part of a text that is a name, or null if there is none. */
  public Span find(String name, String text) {
    String part = in(text);
    for (SqlToken token : SqlTokens.withCasts(part)) {
      if (token.isName() && SqlNames.same(token.unquoted(part), name)) {
        return new Span(start + token.start(), start + token.end());
      }
    }
    return null;
  }

  /** Returns the span from the start of this one to the end of a later one. */
  public Span through(Span last) {
    return new Span(start, last.end);
  }

  /** Returns the index of this span's first token among all tokens of the text. */
  public int firstToken(List<SqlToken> tokens) {
    return tokensBefore(start, tokens);
  }

  /** Returns the index after this span's last token. */
  public int endToken(List<SqlToken> tokens) {
    return tokensBefore(end, tokens);
  }

  private static int tokensBefore(int offset, List<SqlToken> tokens) {
    SqlToken key = new SqlToken(SqlToken.Type.SYMBOL, offset, offset);
    int found = Collections.binarySearch(tokens, key, Comparator.comparingInt(SqlToken::start));
    return found < 0 ? -found - 1 : found;
  }
}
