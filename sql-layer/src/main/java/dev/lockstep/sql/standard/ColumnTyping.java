package dev.lockstep.sql.standard;

import java.sql.SQLException;

/** What the SQL mode adds when a translation writes the definition of a table by itself. */
public interface ColumnTyping {
  /** SQLite's mode adds nothing. */
  ColumnTyping NONE = new ColumnTyping() {};

  /** A definition that SQLite accepts, with the checks and conversions of its types. */
  default String typed(String createTable) throws InvalidStatementException, SQLException {
    return createTable;
  }

  /** An expression over the present columns of a table, as the mode computes it. */
  default String expression(String table, String expression)
      throws InvalidStatementException, SQLException {
    return expression;
  }

  /** Refuses to change the type of a column on which something else relies. */
  default void checkTypeChange(TableElements table, String column)
      throws InvalidStatementException, SQLException {}
}
