package dev.lockstep.sql.standard;

import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A statement as its tokens, for translations that go by words and leave the rest as it is written.
 * An index beyond the end is none of the words, symbols and names that are asked for.
 */
public record Words(String sql, List<SqlToken> tokens) {
  public static Words of(String sql) {
    return new Words(sql, SqlTokens.withCasts(sql));
  }

  public int size() {
    return tokens.size();
  }

  /** Whether these words stand one after the other from an index on. */
  public boolean are(int index, String... words) {
    for (int i = 0; i < words.length; i++) {
      if (index + i >= tokens.size() || !tokens.get(index + i).isWord(sql, words[i])) {
        return false;
      }
    }
    return true;
  }

  /** Whether one of these words stands at an index. */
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

  boolean is(int index, SqlToken.Type type) {
    return index < tokens.size() && tokens.get(index).type() == type;
  }

  /** The name or string at an index, without its quotes. */
  public String unquoted(int index) {
    return tokens.get(index).unquoted(sql);
  }

  /** The index behind a name, with its schema if there is one; the same if there is no name. */
  public int afterName(int index) {
    if (index >= tokens.size() || !tokens.get(index).isName()) {
      return index;
    }
    boolean qualified =
        isSymbol(index + 1, '.') && index + 2 < tokens.size() && tokens.get(index + 2).isName();
    return qualified ? index + 3 : index + 1;
  }

  /** The index of the parenthesis that closes the one at an index; the size if none does. */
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

  /** What stands between the commas from one index up to another. */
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
   * Some of the tokens.
   *
   * @param begin index of the first
   * @param end index behind the last
   */
  public record Range(int begin, int end) {
    public int size() {
      return end - begin;
    }

    boolean contains(int index) {
      return begin <= index && index < end;
    }
  }

  public String text(Range range) {
    return text(range.begin(), range.end());
  }

  /** The text as it is written from one token up to another. */
  public String text(int begin, int end) {
    return begin >= end ? "" : sql.substring(tokens.get(begin).start(), tokens.get(end - 1).end());
  }

  /** Whether these words follow each other somewhere in a range. */
  boolean contains(Range range, String... words) {
    return IntStream.range(range.begin(), range.end()).anyMatch(index -> are(index, words));
  }

  /** The whole text with a range replaced. An empty range lies directly behind the token before. */
  public String replace(Range range, String replacement) {
    int end = tokens.get(range.end() - 1).end();
    int begin = range.size() == 0 ? end : tokens.get(range.begin()).start();
    // A word may directly follow a parenthesis, as in "CHAR(3)NOT NULL".
    String gap = end < sql.length() && Character.isLetter(sql.charAt(end)) ? " " : "";
    return sql.substring(0, begin) + replacement + gap + sql.substring(end);
  }

  /**
   * The whole text with single tokens replaced.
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

  /** A name in the quotes that SQLite never takes for those of a string. */
  public static String name(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  public static String string(String value) {
    return "'" + value.replace("'", "''") + "'";
  }
}
