package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.IntStream;

/**
 * Refuses statements that would exhaust the memory or the stack of SQLite's compiler.
 *
 * <p>SQLite replaces each reference to a column of a subquery or view with that column's
 * expression. If each level uses the previous column three times, 14 levels take over 2 GB. SQLite
 * neither limits that work nor lets it be interrupted, so its size is estimated beforehand.
 *
 * <p>The compiler also recurses over the terms of queries; see {@link CompoundDepth}, {@link
 * ValuesDepth} and {@link WindowDepth}. A look at the tokens spares most statements all estimates.
 *
 * <p>An instance is valid until the schema changes, apart from added objects. Not thread-safe.
 */
public final class InliningLimit {
  /** So few tokens stay within the limit if a subquery and an alias each multiply them. */
  private static final int HARMLESS_TOKENS = 256;

  private final Connection connection;
  private final StoredSources stored;

  public InliningLimit(Connection connection) throws SQLException {
    this.connection = connection;
    this.stored = new StoredSources(connection);
  }

  /** Registers a view that was created after this instance. */
  public void addView(String name, String definition) {
    stored.addView(name, definition);
  }

  /** Checks a statement before SQLite compiles it. Leaves syntax errors to SQLite. */
  public void check(SqliteText text) throws StatementException, SQLException {
    StatementShape shape = text.shape();
    try {
      if (mayRecurseDeeply(shape)) {
        checkDepth(text.tree());
      }
      ValuesDepth.check(text, connection);
      if (mayGenerateColumn(shape)) {
        GeneratedColumns.sizeAfter(shape, stored).checkLimits();
      }
      if (mayHaveChain(shape)) {
        new StatementEstimator(stored).estimate(text.tree()).checkLimits();
      }
    } catch (StackOverflowError e) {
      throw Size.tooDeep();
    }
  }

  /** Checks a statement before its translation, during which SQLite compiles parts of it. */
  public void checkUntranslated(StatementShape shape) throws StatementException, SQLException {
    try {
      if (mayRecurseDeeply(shape)) {
        checkDepth(parseInAnyDialect(shape.sql()));
      }
    } catch (StackOverflowError e) {
      throw Size.tooDeep();
    }
  }

  private static StatementTree parseInAnyDialect(String sql) {
    try {
      return new SqlParser(sql, Dialect.EXTENDED).parseStatement();
    } catch (StatementException notExtended) {
      return SqlParser.tryParse(sql);
    }
  }

  private void checkDepth(StatementTree tree) throws StatementException, SQLException {
    WindowDepth.check(tree, stored);
    CompoundDepth.check(tree, stored);
  }

  private boolean mayRecurseDeeply(StatementShape shape) {
    int count = shape.tokens().size();
    return (shape.word(1).equals("VIEW")
            || IntStream.range(0, count).anyMatch(i -> causesRecursion(shape, i)))
        && (count > CompoundDepth.HARMLESS_TOKENS || namesView(shape));
  }

  private static boolean causesRecursion(StatementShape shape, int index) {
    SqlToken token = shape.tokens().get(index);
    String sql = shape.sql();
    return token.isWord(sql, "OVER")
        || token.isWord(sql, "INTERSECT")
        || token.isWord(sql, "EXCEPT")
        || (token.isWord(sql, "UNION") && shape.word(index + 1).equals("ALL"));
  }

  private boolean namesView(StatementShape shape) {
    return stored.hasViews()
        && IntStream.range(1, shape.tokens().size())
            .anyMatch(i -> stored.viewDefinition(shape.text(i)) != null);
  }

  private static boolean mayGenerateColumn(StatementShape shape) {
    return shape.word(1).equals("TABLE")
        && IntStream.range(0, shape.tokens().size())
            .anyMatch(i -> shape.word(i).equals("AS") && shape.isSymbol(i + 1, '('));
  }

  /**
   * Whether the statement has a view, several subqueries, or a long query. Others are not worth
   * parsing.
   */
  private boolean mayHaveChain(StatementShape shape) {
    int subqueries = 0;
    boolean hasQuery = false;
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (shape.word(i).equals("SELECT") || shape.word(i).equals("WITH")) {
        hasQuery = true;
        subqueries += i > 0 && shape.isSymbol(i - 1, '(') ? 1 : 0;
      }
    }
    return subqueries > 1
        || (hasQuery && shape.tokens().size() > HARMLESS_TOKENS)
        || namesView(shape);
  }
}
