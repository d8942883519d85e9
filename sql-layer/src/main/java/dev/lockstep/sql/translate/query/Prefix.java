package dev.lockstep.sql.translate.query;

import dev.lockstep.sql.text.SqlToken;
import java.util.List;

/**
 * Finds where the query starts after EXPLAIN, CREATE VIEW … AS or CREATE TABLE … AS. Such a prefix
 * is kept as written when the query is translated.
 */
public final class Prefix {
  private Prefix() {}

  /**
   * Returns the character offset of the query that follows EXPLAIN or CREATE … AS, or 0 if the
   * statement has no such prefix.
   */
  public static int end(String sql, List<SqlToken> tokens) {
    if (isWord(sql, tokens, 0, "EXPLAIN")) {
      int query = isWord(sql, tokens, 1, "QUERY") && isWord(sql, tokens, 2, "PLAN") ? 3 : 1;
      return query < tokens.size() ? tokens.get(query).start() : 0;
    }
    if (!isWord(sql, tokens, 0, "CREATE")) {
      return 0;
    }
    int depth = 0;
    for (int i = 1; i + 1 < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.isSymbol(sql, '(')) {
        depth++;
      } else if (token.isSymbol(sql, ')')) {
        depth--;
      } else if (depth == 0 && token.isWord(sql, "AS")) {
        return tokens.get(i + 1).start();
      }
    }
    return 0;
  }

  private static boolean isWord(String sql, List<SqlToken> tokens, int index, String word) {
    return index < tokens.size() && tokens.get(index).isWord(sql, word);
  }
}
