package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.variable.Constants;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.List;

/** The ordinary pipeline, which every statement and expression of a routine takes. */
public interface StatementTranslator extends Constants {

  /** Translates a query or a change of rows, and refuses what a program cannot run. */
  AnalyzedStatement translate(String sql) throws StatementException, SQLException;

  /** Returns the writes that replace the rows of a materialized view. */
  List<AnalyzedStatement> refresh(MaterializedView view) throws StatementException, SQLException;

  /** Returns the routine that a call of an overloaded name means. */
  StoredCall chooseOverload(String call) throws StatementException, SQLException;

  /**
   * Returns the queries that count the rows which a translated statement visits, or null if only a
   * dry run can tell. Each takes the statement's parameters, and then a limit.
   */
  List<String> probes(AnalyzedStatement statement) throws SQLException;

  /** Returns the user's tables that the bytecode of a translated statement opens. */
  TableAccess tables(AnalyzedStatement statement) throws SQLException;
}
