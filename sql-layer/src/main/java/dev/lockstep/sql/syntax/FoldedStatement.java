package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;

/**
 * A statement whose names without quotes the parser has folded to lower case, as PostgreSQL does.
 * SQLite finds a name in any case, but keeps the spelling of its definition, which shows in labels,
 * metadata and JSON.
 *
 * @param sql a query, change or definition with folded names, or any other text unchanged
 * @param parsed the parse of that text; null if it has hints, or is no such statement
 */
public record FoldedStatement(String sql, ParsedStatement parsed) {

  public static FoldedStatement of(String sql) {
    try {
      return parse(sql);
    } catch (StatementException invalid) {
      try {
        String respelled =
            invalid.error().sqlState().equals(Refusal.SYNTAX) ? Respelling.of(sql) : sql;
        return respelled.equals(sql) ? new FoldedStatement(sql, null) : parse(respelled);
      } catch (StatementException reportedLater) {
        return new FoldedStatement(sql, null);
      }
    }
  }

  private static FoldedStatement parse(String sql) throws StatementException {
    SqlParser parser = new SqlParser(sql, Dialect.EXTENDED).readingHints().foldingNames();
    StatementTree tree = parser.parseStatement();
    if (tree instanceof Command || tree instanceof AccessCommand) {
      return new FoldedStatement(sql, null);
    }
    String folded = parser.foldedText();
    return new FoldedStatement(
        folded, parser.hasHints() ? null : new ParsedStatement(folded, tree, parser.synonyms()));
  }
}
