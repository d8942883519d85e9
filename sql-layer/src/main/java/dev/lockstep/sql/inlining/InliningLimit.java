package dev.lockstep.sql.inlining;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.SqliteParser;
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
      if (shape.word(1).equals("TABLE")) {
        GeneratedColumns.sizeAfter(shape, stored).checkLimits();
      }
      if (IntStream.range(1, shape.tokens().size()).anyMatch(i -> isSubqueryOrView(shape, i))) {
        new StatementEstimator(stored).statement(SqliteParser.tryParse(shape.sql())).checkLimits();
      }
    } catch (StackOverflowError e) {
      throw Size.tooDeep();
    }
  }

  private boolean isSubqueryOrView(StatementShape shape, int index) {
    return (shape.isSymbol(index - 1, '(') && shape.word(index).equals("SELECT"))
        || shape.word(index - 1).equals("WITH")
        || stored.viewDefinition(shape.text(index)) != null;
  }
}
