package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.explain.ExplainClause;
import dev.lockstep.sql.pipeline.explain.TableReads;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.PlanRequest;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.List;

/**
 * Analyses an EXPLAIN that asks for a readable plan. Its statement takes the pipeline as that of
 * EXPLAIN QUERY PLAN, and so needs the same rights and parameters. {@link PlanReport} runs it.
 */
record ExplainPlan(StatementCompiler compiler) {

  AnalyzedStatement analyze(StatementShape shape, ExplainClause clause)
      throws StatementException, SQLException {
    String sql = PlanRequest.PREFIX + clause.statement();
    try {
      AnalyzedStatement explaining = compiler.analyzeSql(StatementShape.of(sql)).get(0);
      if (!explaining.sql().startsWith(PlanRequest.PREFIX)) {
        throw Refusal.unsupported("this statement has no plan; try EXPLAIN LOCKSTEP");
      } else if (clause.analyze()) {
        checkMayRun(explaining);
      }
      PlanRequest request =
          new PlanRequest(clause.analyze(), clause.verbose(), clause.format(), tables(explaining));
      return explaining.map(each -> each.withPlanRequest(request));
    } catch (StatementException e) {
      throw e.tracedBack(sql, shape.sql());
    }
  }

  private void checkMayRun(AnalyzedStatement explaining) throws StatementException, SQLException {
    if (explaining.systemRead() != null) {
      throw Refusal.unsupported("EXPLAIN ANALYZE cannot run a query of system tables");
    }
    String statement = explaining.sql().substring(PlanRequest.PREFIX.length());
    if (compiler.compileOrRefuse(StatementShape.of(statement)).writes()) {
      throw Refusal.unsupported(
          "EXPLAIN ANALYZE runs only queries; EXPLAIN (ANALYZE OFF) shows the plan of a write");
    }
  }

  private List<TableRead> tables(AnalyzedStatement explaining)
      throws StatementException, SQLException {
    String bound = explaining.mode().originalSql();
    return bound == null || explaining.systemRead() != null
        ? List.of()
        : TableReads.of(compiler.mode().bind(Expansion.parse(bound)));
  }
}
