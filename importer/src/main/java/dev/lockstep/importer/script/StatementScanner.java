package dev.lockstep.importer.script;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.List;

/** Reads the tokens of one SQLite statement from left to right. */
final class StatementScanner {
  private final String sql;
  private final List<SqlToken> tokens;
  private int next;

  StatementScanner(String sql) {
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

  /** Skips a sequence of keywords, if the whole sequence comes next. */
  boolean skip(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (next + i >= tokens.size() || !tokens.get(next + i).isWord(sql, words[i])) {
        return false;
      }
    }
    next += words.length;
    return true;
  }

  /**
   * Skips tokens up to and including the first one that matches any of these keywords. Returns
   * false if none matches.
   */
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

  /** Consumes a name and returns it without its schema qualifier. */
  String name() {
    while (next + 2 < tokens.size() && tokens.get(next + 1).isSymbol(sql, '.')) {
      next += 2;
    }
    return take();
  }
}
