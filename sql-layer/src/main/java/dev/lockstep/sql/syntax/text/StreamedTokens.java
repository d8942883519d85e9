package dev.lockstep.sql.syntax.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Applies a lexer to a script that arrives in pieces, and reads each piece once. A string or quoted
 * name that spans several pieces yields a token in each. Not thread-safe.
 */
public final class StreamedTokens {
  /** The quote or the opening of a comment that the last piece has not closed; may be empty. */
  private String opening = "";

  private final boolean isClientText;

  private StreamedTokens(boolean isClientText) {
    this.isClientText = isClientText;
  }

  /** Reads by the rules of {@link ClientTokens}. */
  public static StreamedTokens ofClient() {
    return new StreamedTokens(true);
  }

  /** Reads by the rules of {@link SqlTokens}. */
  public static StreamedTokens ofSqlite() {
    return new StreamedTokens(false);
  }

  /** Whether a piece may end with this character, which is part of no word, number or quote. */
  public static boolean mayEndPiece(int character) {
    return character == ';' || character == '\n' || character == '\r';
  }

  /**
   * Returns the tokens of the next piece, with offsets into that piece.
   *
   * @param piece ends where {@link #mayEndPiece} allows it, or with the script
   */
  public List<SqlToken> read(String piece) {
    int shift = opening.length();
    String text = shift == 0 ? piece : opening + piece;
    ClientTokens lexer = new ClientTokens(text, true);
    Supplier<SqlToken> next = isClientText ? lexer::next : lexer::nextAsSqlite;
    List<SqlToken> tokens = new ArrayList<>();
    opening = "";
    for (SqlToken token = next.get(); token != null; token = next.get()) {
      if (token.end() < shift) {
        // The E of a continued string was a token of an earlier piece.
        continue;
      }
      tokens.add(
          shift == 0
              ? token
              : new SqlToken(
                  token.type(), Math.max(0, token.start() - shift), token.end() - shift));
      if (token.end() == text.length()) {
        opening =
            switch (token.type()) {
              case STRING -> lexer.openQuote().isEmpty() ? "'" : lexer.openQuote();
              case QUOTED -> text.substring(token.start(), token.start() + 1);
              case WORD, NUMBER, VARIABLE, SYMBOL -> "";
            };
      }
    }
    // The lines of a file may end with a carriage return alone.
    if (!(lexer.openComment().equals("--") && piece.endsWith("\r"))) {
      opening += lexer.openComment();
    }
    return tokens;
  }

  /** Whether the last piece has ended inside a string or quoted name. */
  public boolean isInQuotes() {
    return !opening.isEmpty() && !isInComment();
  }

  /** Whether the last piece has ended inside a comment. */
  public boolean isInComment() {
    return opening.equals("--") || opening.equals("/*");
  }
}
