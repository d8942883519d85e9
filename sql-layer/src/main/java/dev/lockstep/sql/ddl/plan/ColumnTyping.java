package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.Span;
import java.sql.SQLException;

/**
 * Lowers what the planner puts into a table's definition, so that SQLite never sees a user's
 * expression of the standard mode. The default methods serve SQLite's mode, and lower nothing. Each
 * {@code createTable} is in SQLite's dialect.
 */
public interface ColumnTyping {
  /** The hooks for SQLite's mode, which add no type checks. */
  ColumnTyping NONE = new ColumnTyping() {};

  /** Returns the CREATE TABLE statement with checks and conversions added for its column types. */
  default String typed(String createTable) throws InvalidStatementException, SQLException {
    return createTable;
  }

  /** Rewrites an expression over a table's current columns according to the SQL mode. */
  default String expression(String table, String expression)
      throws InvalidStatementException, SQLException {
    return expression;
  }

  /** Rewrites the condition of a new CHECK constraint of the table with this definition. */
  default String condition(String createTable, String sql, Span condition)
      throws StatementException, SQLException {
    return condition.in(sql);
  }

  /** Returns the stored form of a user's column, whose {@link Skeleton} is a part of the table. */
  default String column(String createTable, String sql, Span column)
      throws StatementException, SQLException {
    return column.in(sql);
  }

  /** Returns what stands after DEFAULT for a value of the statement {@code sql}. */
  default String columnDefault(String createTable, String column, String sql, Expression value)
      throws StatementException, SQLException {
    String written = value.span().in(sql);
    return ColumnDefaults.needsParentheses(value) ? "(" + written + ")" : written;
  }

  /** Refuses to change a column's type if other parts of the schema depend on that type. */
  default void checkTypeChange(TableModel table, String column)
      throws InvalidStatementException, SQLException {}
}
