package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;

/** Recognizes the most common statement forms without compiling them. */
public final class SimpleStatements {
  private SimpleStatements() {}

  /**
   * Whether the statement is a single-row {@code INSERT … VALUES} without REPLACE, into a table
   * other than {@code sqlite_sequence}. False when in doubt.
   */
  public static boolean insertsOneRow(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    SqlToken token = tokens.next();
    if (token == null || !token.isWord(sql, "INSERT")) {
      return false;
    }
    int depth = 0;
    do {
      token = tokens.next();
      if (token == null
          || token.isWord(sql, "SELECT")
          || token.isWord(sql, "REPLACE")
          || SqlNames.same(token.unquoted(sql), RowidProgram.SEQUENCES)) {
        return false;
      }
      depth += depthChange(sql, token);
    } while (depth > 0 || !token.isWord(sql, "VALUES"));
    do {
      token = tokens.next();
      if (token == null) {
        return false;
      }
      depth += depthChange(sql, token);
    } while (depth > 0);
    token = tokens.next();
    return token == null || token.isSymbol(sql, ';') || token.isWord(sql, "RETURNING");
  }

  /**
   * Returns the name of the table that an UPDATE changes. Returns null for other statements and
   * when in doubt.
   */
  public static String updatedTable(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    SqlToken token = tokens.next();
    if (token == null || !token.isWord(sql, "UPDATE")) {
      return null;
    }
    token = tokens.next();
    if (token != null && token.isWord(sql, "OR")) {
      tokens.next();
      token = tokens.next();
    }
    SqlToken after = tokens.next();
    return token != null && token.isName() && after != null && after.isWord(sql, "SET")
        ? token.unquoted(sql)
        : null;
  }

  private static int depthChange(String sql, SqlToken token) {
    if (token.isSymbol(sql, '(')) {
      return 1;
    }
    return token.isSymbol(sql, ')') ? -1 : 0;
  }
}
