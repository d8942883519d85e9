package dev.lockstep.sql.types;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.List;

/**
 * A statement with explicitly numbered parameters such as {@code ?1}, so that its parts can be
 * moved.
 *
 * @param text the statement, without a trailing semicolon
 * @param tokens the tokens of {@code text}
 */
public record NumberedText(String text, List<SqlToken> tokens) {

  public static NumberedText of(String sql) {
    return of(sql, SqlTokens.of(sql));
  }

  /** Numbers the parameters among the given tokens of a text. */
  public static NumberedText of(String sql, List<SqlToken> tokens) {
    StringBuilder out = new StringBuilder(sql.length() + 16);
    int[] numbers = SqlTokens.parameterNumbers(sql, tokens);
    int written = 0;
    for (int i = 0; i < numbers.length; i++) {
      SqlToken token = tokens.get(i);
      if (token.type() == SqlToken.Type.VARIABLE) {
        out.append(sql, written, token.start()).append('?').append(numbers[i]).append(' ');
        written = token.end();
      }
    }
    String text = out.append(sql, written, sql.length()).toString().strip();
    return new NumberedText(text, SqlTokens.of(text));
  }

  public int size() {
    return tokens.size();
  }

  public SqlToken.Type type(int index) {
    return index >= 0 && index < tokens.size() ? tokens.get(index).type() : null;
  }

  /**
   * Returns the token at the index in upper case if it is an unquoted word, or else an empty
   * string.
   */
  public String word(int index) {
    return type(index) == SqlToken.Type.WORD ? SqlNames.upper(source(index)) : "";
  }

  public boolean isWord(int index, String word) {
    return index >= 0 && index < tokens.size() && tokens.get(index).isWord(text, word);
  }

  public boolean is(int index, char symbol) {
    return index >= 0 && index < tokens.size() && tokens.get(index).isSymbol(text, symbol);
  }

  /**
   * Returns whether the token at {@code index} is {@code symbol} with no white space before it.
   * Used to recognize operators of several characters, such as {@code ||}, which are one token per
   * character.
   */
  public boolean follows(int index, char symbol) {
    return is(index, symbol) && tokens.get(index).start() == tokens.get(index - 1).end();
  }

  public boolean isName(int index) {
    return index >= 0 && index < tokens.size() && tokens.get(index).isName();
  }

  /** Returns the token's source text. */
  public String source(int index) {
    SqlToken token = tokens.get(index);
    return text.substring(token.start(), token.end());
  }

  /** Returns the source text of the tokens from {@code from} inclusive to {@code to} exclusive. */
  public String source(int from, int to) {
    return from >= to ? "" : text.substring(tokens.get(from).start(), tokens.get(to - 1).end());
  }

  /** Returns the token's text without quotes. */
  public String name(int index) {
    return tokens.get(index).unquoted(text);
  }

  /** Returns the number of the parameter token at the index, such as 3 for {@code ?3}. */
  public int parameter(int index) {
    return Integer.parseInt(source(index).substring(1));
  }

  /** Returns the token index after the closing parenthesis that matches {@code open}. */
  public int behind(int open) {
    int depth = 0;
    for (int i = open; i < tokens.size(); i++) {
      if (is(i, '(')) {
        depth++;
      } else if (is(i, ')') && --depth == 0) {
        return i + 1;
      }
    }
    return tokens.size();
  }

  /**
   * Searches the tokens from {@code from} to {@code to} for one of the words, skipping anything in
   * parentheses. Also stops at an unmatched closing parenthesis. Returns the index at which the
   * search stopped, or {@code to} if nothing was found.
   */
  public int find(int from, int to, String... words) {
    for (int i = from; i < to; i++) {
      if (is(i, '(')) {
        i = behind(i) - 1;
      } else if (is(i, ')')) {
        return i;
      } else if (type(i) == SqlToken.Type.WORD && !is(i - 1, '.')) {
        for (String word : words) {
          if (isWord(i, word)) {
            return i;
          }
        }
      }
    }
    return to;
  }
}
