package dev.lockstep.sql.syntax.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A tokenized statement, for translations that replace some tokens and keep the rest of the text.
 * Tests for a word, symbol or name return false for an index past the end.
 */
public record Words(String sql, List<SqlToken> tokens) {
  public static Words of(String sql) {
    return new Words(sql, SqlTokens.withCasts(sql));
  }

  public int size() {
    return tokens.size();
  }

  /** Whether the tokens starting at {@code index} are the given words, in order. */
  public boolean are(int index, String... words) {
    for (int i = 0; i < words.length; i++) {
      if (index + i >= tokens.size() || !tokens.get(index + i).isWord(sql, words[i])) {
        return false;
      }
    }
    return true;
  }

  /** Whether the token at {@code index} is one of the given words. */
  public boolean isOneOf(int index, String... words) {
    for (String word : words) {
      if (are(index, word)) {
        return true;
      }
    }
    return false;
  }

  public boolean isSymbol(int index, char symbol) {
    return index < tokens.size() && tokens.get(index).isSymbol(sql, symbol);
  }

  public boolean is(int index, SqlToken.Type type) {
    return index < tokens.size() && tokens.get(index).type() == type;
  }

  /** Returns the text of the token at the index, without the quotes of a quoted name or string. */
  public String unquoted(int index) {
    return tokens.get(index).unquoted(sql);
  }

  /**
   * Returns the index after an optionally qualified name, or {@code index} if no name starts there.
   */
  public int afterName(int index) {
    if (index >= tokens.size() || !tokens.get(index).isName()) {
      return index;
    }
    boolean qualified =
        isSymbol(index + 1, '.') && index + 2 < tokens.size() && tokens.get(index + 2).isName();
    return qualified ? index + 3 : index + 1;
  }

  /** Returns the index of the matching closing parenthesis, or the token count if there is none. */
  public int close(int open) {
    int depth = 0;
    for (int i = open; i < tokens.size(); i++) {
      if (isSymbol(i, '(')) {
        depth++;
      } else if (isSymbol(i, ')') && --depth == 0) {
        return i;
      }
    }
    return tokens.size();
  }

  /** Splits a range of tokens at its top-level commas. */
  public List<Range> items(int begin, int end) {
    List<Range> items = new ArrayList<>();
    int first = begin;
    for (int i = begin; i < end; i++) {
      if (isSymbol(i, '(')) {
        i = Math.min(close(i), end - 1);
      } else if (isSymbol(i, ',')) {
        items.add(new Range(first, i));
        first = i + 1;
      }
    }
    items.add(new Range(first, end));
    return items;
  }

  /**
   * A range of token indexes.
   *
   * @param begin inclusive
   * @param end exclusive
   */
  public record Range(int begin, int end) {
    public int size() {
      return end - begin;
    }

    public boolean contains(int index) {
      return begin <= index && index < end;
    }
  }

  /** Returns the tokens of a node of this statement's tree. */
  public Range range(Span span) {
    return new Range(span.firstToken(tokens), span.endToken(tokens));
  }

  public String text(Range range) {
    return text(range.begin(), range.end());
  }

  /** Returns the source text of the tokens from {@code begin} to {@code end}, exclusive. */
  public String text(int begin, int end) {
    return begin >= end ? "" : sql.substring(tokens.get(begin).start(), tokens.get(end - 1).end());
  }

  /** Whether the given words occur consecutively within the range of tokens. */
  public boolean contains(Range range, String... words) {
    return IntStream.range(range.begin(), range.end()).anyMatch(index -> are(index, words));
  }

  /**
   * Returns the statement with a range replaced. An empty range inserts right after the preceding
   * token.
   */
  public String replace(Range range, String replacement) {
    int end = tokens.get(range.end() - 1).end();
    int begin = range.size() == 0 ? end : tokens.get(range.begin()).start();
    // Add a space if a word follows directly, as when replacing the type in "CHAR(3)NOT NULL".
    String gap = end < sql.length() && Character.isLetter(sql.charAt(end)) ? " " : "";
    return sql.substring(0, begin) + replacement + gap + sql.substring(end);
  }

  /**
   * Returns the statement's SQL with individual tokens replaced.
   *
   * @param replacement gives the new text for a token's index, or null to keep the token
   */
  public String replaceEach(IntFunction<String> replacement) {
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 0; i < size(); i++) {
      String text = replacement.apply(i);
      if (text != null) {
        out.append(sql, written, tokens.get(i).start()).append(text);
        written = tokens.get(i).end();
      }
    }
    return out.append(sql, written, sql.length()).toString();
  }

  /** Quotes an identifier with backticks, which SQLite never mistakes for a string literal. */
  public static String name(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  public static String string(String value) {
    return "'" + value.replace("'", "''") + "'";
  }
}
