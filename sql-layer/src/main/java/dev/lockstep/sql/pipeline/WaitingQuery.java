package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;

/**
 * A query that ends with a {@link WaitClause}, such as {@code WAIT 5 SECONDS}. A column or table
 * may still be named WAIT. That is unambiguous, because SQLite never allows a number or a parameter
 * directly after a name.
 *
 * @param sql the statement without the clause
 */
record WaitingQuery(StatementKind kind, String sql, WaitClause clause) {
  private static final int PARAMETER_NUMBER_MAX = 32_766;

  /** Returns null if the statement has no WAIT clause. */
  static WaitingQuery of(StatementShape shape) throws StatementException {
    int start = WaitClause.indexIn(shape.sql(), shape.tokens());
    if (start < 0 || ExplainLockstep.isMeantBy(shape)) {
      return null;
    }
    SqlParser parser = new SqlParser(shape.sql(), Dialect.EXTENDED);
    StatementTree.Wait wait = parser.parseWaitAt(shape.tokens().get(start).start());
    return new WaitingQuery(
        shape.kind(),
        shape.sql().substring(0, shape.tokens().get(start - 1).end()),
        new WaitClause(
            argument(wait.amount()),
            WaitClause.unitOf(wait.unit()),
            wait.forChange(),
            wait.fingerprint() == null ? null : argument(wait.fingerprint()),
            parser.parameterCount()));
  }

  /** Analyses the query without its WAIT clause, then attaches the clause to the result. */
  AnalyzedStatement analyze(StatementCompiler compiler) throws StatementException, SQLException {
    AnalyzedStatement query =
        kind == StatementKind.QUERY ? compiler.analyzeSql(StatementShape.of(sql)).get(0) : null;
    if (query == null || query.writes()) {
      throw Refusal.unsupported("WAIT is only for queries that change nothing");
    }
    if (query.lock() != null) {
      throw Refusal.unsupported(
          "WAIT cannot be combined with FOR UPDATE: wait first, then lock in a transaction");
    }
    return query.withWaitClause(clause);
  }

  private static WaitClause.Argument argument(Expression value) throws StatementException {
    if (value.form() != Form.PARAMETER) {
      return new WaitClause.Argument(0, value.form() == Form.NULL ? null : value.name());
    }
    int number = Integer.parseInt(value.name());
    if (number < 1 || number > PARAMETER_NUMBER_MAX) {
      throw Refusal.of(
          Refusal.SYNTAX, "variable number must be between ?1 and ?" + PARAMETER_NUMBER_MAX);
    }
    return new WaitClause.Argument(number, null);
  }
}
