package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine;
import java.sql.SQLException;
import java.util.List;

/** The statements that a block is unrolled into, and the schema that they leave so far. */
public interface Script {

  /** A constant, as SQL that needs no parentheses, and as SQLite's value. */
  record Value(String sql, Object stored) {}

  /** The result of a query. */
  record Rows(List<String> labels, List<List<Value>> values) {}

  /** A state of the script, to which it can return. */
  interface Savepoint {
    void rollBack() throws StatementException, SQLException;
  }

  Catalog catalog() throws StatementException, SQLException;

  /**
   * Answers a statement whose result follows from the schema alone.
   *
   * @return null if it writes, or depends on rows, time or chance
   * @throws StatementException if the statement is invalid, whatever it depends on
   */
  Rows evaluate(String sql) throws StatementException, SQLException;

  /** Appends a statement that is not for a program, such as ALTER TABLE. */
  void define(String sql) throws StatementException, SQLException;

  /** Appends a block without definitions, as a program. */
  void run(Routine block) throws StatementException, SQLException;

  Savepoint savepoint();
}
