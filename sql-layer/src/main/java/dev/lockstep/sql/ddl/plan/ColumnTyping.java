package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.InvalidStatementException;
import java.sql.SQLException;

/**
 * Adds column type checks to the DDL that this package generates when it translates a statement.
 * The implementation depends on the database's SQL mode; the default methods add nothing.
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
  default String condition(String createTable, String condition)
      throws InvalidStatementException, SQLException {
    return condition;
  }

  /** Refuses to change a column's type if other parts of the schema depend on that type. */
  default void checkTypeChange(TableModel table, String column)
      throws InvalidStatementException, SQLException {}
}
