package dev.lockstep.cli.importer.script;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.List;

/** The words of a statement, or of a part of one, read one after another. */
final class DumpWords {
  private final String sql;
  private final List<SqlToken> tokens;
  private int next;

  DumpWords(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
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
}
