package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.Map;
import java.util.Set;

/**
 * Parses one statement, or a part of one, by recursive descent. It backtracks only to skip a clause
 * of a dump or to try a hint, so its time is linear in the text. It looks up no names, and accepts
 * some texts that SQLite then refuses. An instance parses once.
 */
public final class SqlParser {
  private final TokenCursor tokens;
  private final QueryParser queries;

  /**
   * Cuts the text into tokens.
   *
   * @throws StatementException with 54000 if there are too many
   */
  public SqlParser(String sql, Dialect dialect) throws StatementException {
    tokens = new TokenCursor(sql, dialect);
    queries = new QueryParser(tokens);
  }

  /**
   * Parses a statement in SQLite's dialect, or returns null if it is invalid. Ignores what follows
   * a complete statement: SQLite compiles that statement before it reports the syntax error.
   */
  public static StatementTree tryParse(String sql) {
    try {
      return new SqlParser(sql, Dialect.SQLITE).statement();
    } catch (StatementException e) {
      return null;
    }
  }

  /**
   * Reads the text as one statement.
   *
   * @throws StatementException with 42601 for a syntax error, and 54001 for too deep nesting
   */
  public StatementTree parseStatement() throws StatementException {
    return whole(this::statement);
  }

  /** Reads the text as one statement that may have {@link Hint}s. */
  public HintedStatement parseWithHints() {
    StatementTree tree;
    try {
      tree = readingHints().parseStatement();
    } catch (StatementException e) {
      tree = null;
    }
    return new HintedStatement(tokens.sql(), tree, tokens.hints.all());
  }

  SqlParser readingHints() {
    tokens.hints.enable();
    return this;
  }

  /** Reads the text as a {@link Utility}. If it is none, returns null, and can still parse it. */
  public Utility parseUtility() throws StatementException {
    return new UtilityParser(tokens).utility();
  }

  /** Reads the text as one expression. */
  public Expression parseExpression() throws StatementException {
    return whole(queries.expressions::expression);
  }

  /** Reads the text as the name of a type. */
  public TypeName parseType() throws StatementException {
    return whole(new TypeParser(tokens)::standard);
  }

  /** Reads the WAIT clause at an offset. Of the query before it, only parameters are looked at. */
  public StatementTree.Wait parseWaitAt(int offset) throws StatementException {
    while (tokens.start() < offset) {
      if (tokens.type() == SqlToken.Type.VARIABLE) {
        queries.expressions.literal();
      } else {
        tokens.skip(1);
      }
    }
    return queries.endings.waiting();
  }

  /** Returns the greatest number of the parameters parsed so far. */
  public int parameterCount() {
    return queries.expressions.parameters.count();
  }

  /** Returns the lower-case table names in all FROM clauses parsed so far. */
  public Set<String> sources() {
    return queries.from.sources();
  }

  SqlParser foldingNames() {
    tokens.foldNames();
    return this;
  }

  String foldedText() {
    return tokens.sql();
  }

  boolean hasHints() {
    return !tokens.hints.all().isEmpty();
  }

  Map<Span, String> synonyms() {
    return tokens.synonyms;
  }

  private <T> T whole(TokenCursor.Rule<T> rule) throws StatementException {
    try {
      T tree = rule.parse();
      tokens.expectEnd();
      return tree;
    } catch (StackOverflowError e) {
      // An application's thread may have too little stack for the permitted depth.
      throw Refusal.tooDeep();
    }
  }

  private StatementTree statement() throws StatementException {
    if (!tokens.accept("EXPLAIN")) {
      return unexplained();
    }
    tokens.descend();
    StatementTree.Explain.Subject subject =
        tokens.acceptOneOf(StatementTree.Explain.Subject.values());
    return new StatementTree.Explain(
        subject, subject == StatementTree.Explain.Subject.LOCKSTEP ? statement() : unexplained());
  }

  private StatementTree unexplained() throws StatementException {
    AccessCommand access = tokens.isExtended() ? AccessParser.commandAt(tokens) : null;
    if (access != null) {
      return access;
    } else if (tokens.atAny("CREATE", "ALTER", "DROP", "COMMENT")
        || (tokens.isStandardMode() && tokens.at("REFRESH", "MATERIALIZED"))) {
      return new DefinitionParser(tokens, queries).definition();
    }
    Command command = new CommandParser(tokens, queries.expressions).command();
    return command != null ? command : new ChangeParser(tokens, queries).queryOrChange();
  }
}
