package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.standard.TranslatedStatement;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.StatementShape;
import java.sql.SQLException;

/** The last stages of the standard mode: binds and lowers a statement, and compiles the result. */
record Lowering(StatementCompiler compiler) {

  /** Lowers a query, a change of rows, EXPLAIN, or CREATE VIEW, INDEX or TRIGGER. */
  AnalyzedStatement ofStatement(ParsedStatement statement) throws StatementException, SQLException {
    TranslatedStatement lowered;
    try {
      lowered = compiler.mode().translate(statement);
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
    try {
      AnalyzedStatement compiled = compiler.compileOrRefuse(StatementShape.of(lowered.sql()));
      return new ModeFacts(statement.sql(), lowered).appliedTo(compiled);
    } catch (StatementException e) {
      throw e.tracedBack(lowered.sql(), statement.sql());
    }
  }
}
