package dev.lockstep.cli.importer.script;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;

/** The words of a statement, or of a part of one, read one after another. */
final class DumpWords {
  private final String sql;
  private final List<SqlToken> tokens;
  private int next;

  DumpWords(String sql) {
    this(sql, SqlTokens.of(sql));
  }

  private DumpWords(String sql, List<SqlToken> tokens) {
    this.sql = sql;
    this.tokens = tokens;
  }

  boolean isEnd() {
    return next >= tokens.size();
  }

  /** The next word without quotes; empty if there is none. */
  String take() {
    return isEnd() ? "" : tokens.get(next++).unquoted(sql);
  }

  /** The next word in upper case. */
  String keyword() {
    return SqlNames.upper(take());
  }

  /** Passes over words, if all of them come next. */
  boolean skip(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (next + i >= tokens.size() || !tokens.get(next + i).isWord(sql, words[i])) {
        return false;
      }
    }
    next += words.length;
    return true;
  }

  /** Passes over everything up to one of these words, and over it; false if none comes. */
  boolean skipTo(String... words) {
    while (!isEnd()) {
      for (String word : words) {
        if (skip(word)) {
          return true;
        }
      }
      next++;
    }
    return false;
  }

  /** The name that comes next, without that of its schema. */
  String name() {
    while (next + 2 < tokens.size() && tokens.get(next + 1).isSymbol(sql, '.')) {
      next += 2;
    }
    return take();
  }

  boolean isNext(char symbol) {
    return !isEnd() && tokens.get(next).isSymbol(sql, symbol);
  }

  /** Whether a text comes next, and no name. */
  boolean isLiteralNext() {
    return !isEnd() && tokens.get(next).type() == SqlToken.Type.STRING;
  }

  /** The next word as it stands there, or everything up to the parenthesis that closes it. */
  String part() {
    if (isEnd()) {
      return "";
    }
    int begin = next;
    int depth = 0;
    do {
      depth += isNext('(') ? 1 : isNext(')') ? -1 : 0;
      next++;
    } while (depth > 0 && !isEnd());
    return sql.substring(tokens.get(begin).start(), tokens.get(next - 1).end());
  }

  /** All that comes, as it stands there. */
  String rest() {
    return isEnd()
        ? ""
        : sql.substring(tokens.get(next).start(), tokens.get(tokens.size() - 1).end());
  }

  /** What stands between the commas of the parentheses that come next. */
  List<DumpWords> items() {
    List<DumpWords> items = new ArrayList<>();
    if (!isNext('(')) {
      return items;
    }
    int begin = next + 1;
    int depth = 0;
    do {
      depth += isNext('(') ? 1 : isNext(')') ? -1 : 0;
      if (depth == 0 || depth == 1 && isNext(',')) {
        items.add(new DumpWords(sql, tokens.subList(begin, next)));
        begin = next + 1;
      }
      next++;
    } while (depth > 0 && !isEnd());
    return items;
  }
}
