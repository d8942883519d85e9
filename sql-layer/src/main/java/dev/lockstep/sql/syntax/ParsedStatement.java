package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import java.util.List;
import java.util.Map;

/**
 * A statement's text with its tree, whose spans refer to that text. Each stage of a translation
 * takes one and returns one.
 *
 * @param synonyms the spellings that leave no trace in the tree and that SQLite lacks, each with
 *     its replacement, such as EXCEPT for MINUS
 */
public record ParsedStatement(String sql, StatementTree tree, Map<Span, String> synonyms) {

  /** Pairs a text with a tree that is only looked at, and not translated. */
  public ParsedStatement(String sql, StatementTree tree) {
    this(sql, tree, Map.of());
  }

  public static ParsedStatement of(String sql, Dialect dialect) throws StatementException {
    SqlParser parser = new SqlParser(sql, dialect);
    return new ParsedStatement(sql, parser.parseStatement(), parser.synonyms());
  }

  /** Returns the statement with another text, which is parsed only if it differs. */
  public ParsedStatement withText(String newSql, Dialect dialect) throws StatementException {
    return newSql.equals(sql) ? this : of(newSql, dialect);
  }

  /** Returns the statements in the body of a trigger, or else the statement without EXPLAIN. */
  public List<StatementTree> steps() {
    StatementTree explained = tree.explained().explained();
    return explained instanceof Definition.CreateTrigger trigger
        ? trigger.body()
        : List.of(explained);
  }
}
