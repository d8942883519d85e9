package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;

/**
 * A statement's text with its tree, whose spans refer to that text. Each stage of a translation
 * takes one and returns one.
 */
public record ParsedStatement(String sql, StatementTree tree) {

  public static ParsedStatement of(String sql, Dialect dialect) throws StatementException {
    return new ParsedStatement(sql, new SqlParser(sql, dialect).parseStatement());
  }

  /** Returns the statement with another text, which is parsed only if it differs. */
  public ParsedStatement withText(String newSql, Dialect dialect) throws StatementException {
    return newSql.equals(sql) ? this : of(newSql, dialect);
  }
}
