package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewrittenStatement;
import dev.lockstep.sql.lower.StatementRewriter;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.TwoPhaseUpdate;
import java.sql.SQLException;

/**
 * The last stages of the standard mode: binds and lowers a statement in SQLite's dialect, and has
 * SQLite compile the result.
 */
record Lowering(StatementCompiler compiler) {

  /** Lowers a query, a change of rows, or EXPLAIN. */
  AnalyzedStatement ofStatement(ParsedStatement statement) throws StatementException, SQLException {
    try {
      return compiler.hasSystem() ? withSystem(statement) : bound(statement);
    } catch (StatementException | SQLException | RuntimeException failure) {
      // The binder presumes a valid statement. If this one is not, SQLite knows the cause and its
      // place.
      compiler.compileOrRefuse(StatementShape.of(statement.sql()));
      if (failure instanceof SQLException e) {
        throw new StatementException(SqliteCompiler.statementError(e));
      }
      throw failure;
    }
  }

  private AnalyzedStatement withSystem(ParsedStatement query)
      throws StatementException, SQLException {
    AnalyzedStatement compiled = compiler.compile(StatementShape.of(query.sql()));
    return SystemStatements.readsNothingElse(compiled) && !StatementRewriter.needsLowering(query)
        ? compiled
        : bound(query).withSystemRead(compiled.systemRead());
  }

  /** Lowers a statement that SQLite has compiled before, such as CREATE VIEW. */
  AnalyzedStatement bound(ParsedStatement statement) throws StatementException, SQLException {
    StatementRewriter rewriter = compiler.mode().rewriter();
    SqliteCompiler sqlite = compiler.sqlite();
    RewrittenStatement lowered = rewriter.rewrite(statement);
    String plain =
        statement.tree() instanceof StatementTree.Update
            ? TwoPhaseUpdate.without(statement.sql())
            : statement.sql();
    if (!lowered.sql().equals(plain)) {
      // Lowering can hide an error, such as an aggregate in SET.
      sqlite.validate(StatementShape.of(plain));
    }
    AnalyzedStatement compiled =
        lowered.sql().equals(statement.sql())
            ? sqlite.compile(statement)
            : sqlite.compile(StatementShape.of(lowered.sql()));
    return new BoundStatement(statement.sql(), lowered).appliedTo(compiled);
  }
}
