package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;

/**
 * Folds the names without quotes to lower case, as PostgreSQL does. SQLite finds a name in any
 * case, but keeps the spelling of its definition, which shows in labels, metadata and JSON.
 */
public final class UnquotedNames {
  private UnquotedNames() {}

  /** Returns a query, change or definition with folded names, and any other text unchanged. */
  public static String folded(String sql) {
    try {
      return fold(sql);
    } catch (StatementException invalid) {
      try {
        return invalid.error().sqlState().equals(Refusal.SYNTAX) ? fold(Respelling.of(sql)) : sql;
      } catch (StatementException reportedLater) {
        return sql;
      }
    }
  }

  private static String fold(String sql) throws StatementException {
    SqlParser parser = new SqlParser(sql, Dialect.EXTENDED).readingHints();
    StatementTree tree = parser.parseStatement();
    if (tree instanceof Command || tree instanceof AccessCommand) {
      return sql;
    }
    StringBuilder text = new StringBuilder(sql);
    for (SqlToken name : parser.unquotedNames()) {
      text.replace(
          name.start(), name.end(), SqlNames.lower(sql.substring(name.start(), name.end())));
    }
    return text.toString();
  }
}
