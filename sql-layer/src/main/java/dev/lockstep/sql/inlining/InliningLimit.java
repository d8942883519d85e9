package dev.lockstep.sql.inlining;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.text.StatementShape;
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
 * <p>An instance is valid until the schema changes, apart from added objects. Not thread-safe.
 */
public final class InliningLimit {
  private final StoredSources stored;

  public InliningLimit(Connection connection) throws SQLException {
    this.stored = new StoredSources(connection);
  }

  /** Registers a view that was created after this instance. */
  public void addView(String name, String definition) {
    stored.addView(name, definition);
  }

  /** Checks a statement before SQLite compiles it. Leaves syntax errors to SQLite. */
  public void check(StatementShape shape) throws StatementException, SQLException {
    try {
      if (mayGenerateColumn(shape)) {
        GeneratedColumns.sizeAfter(shape, stored).checkLimits();
      }
      if (mayHaveChain(shape)) {
        new StatementEstimator(stored).estimate(SqlParser.tryParse(shape.sql())).checkLimits();
      }
    } catch (StackOverflowError e) {
      throw Size.tooDeep();
    }
  }

  private static boolean mayGenerateColumn(StatementShape shape) {
    return shape.word(1).equals("TABLE")
        && IntStream.range(0, shape.tokens().size())
            .anyMatch(i -> shape.word(i).equals("AS") && shape.isSymbol(i + 1, '('));
  }

  /** Whether the statement has a view or several subqueries. Others are not worth parsing. */
  private boolean mayHaveChain(StatementShape shape) {
    int subqueries = 0;
    for (int i = 1; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i - 1, '(')
          && (shape.word(i).equals("SELECT") || shape.word(i).equals("WITH"))) {
        subqueries++;
      }
      if (subqueries > 1 || stored.viewDefinition(shape.text(i)) != null) {
        return true;
      }
    }
    return false;
  }
}
