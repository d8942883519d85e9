package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.facts.inlining.Inlining.Use;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import java.sql.SQLException;
import java.util.List;

/** Adds up the queries and expressions of one statement. */
final class StatementEstimator {
  private final QueryEstimator queries;

  StatementEstimator(StoredSources stored) {
    this.queries = new QueryEstimator(stored);
  }

  /** Returns the size of the statement, or that of the view or trigger that it creates. */
  Size estimate(StatementTree tree) throws StatementException, SQLException {
    Size size = statement(tree);
    return queries.restartIfShared() ? statement(tree) : size;
  }

  private Size statement(StatementTree tree) throws StatementException, SQLException {
    if (tree instanceof StatementTree.Explain explain) {
      return statement(explain.explained());
    } else if (tree instanceof StatementTree.Read read) {
      return queries.query(read.query(), new Scope()).total();
    } else if (tree instanceof Definition.CreateView view) {
      return queries.query(view.query(), new Scope()).withLargestColumn();
    } else if (tree instanceof Definition.CreateTableAs table) {
      return queries.query(table.query(), new Scope()).total();
    } else if (tree instanceof StatementTree.Insert insert) {
      return insert(insert);
    } else if (tree instanceof StatementTree.SearchedChange update) {
      return update(update);
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      return trigger(trigger);
    }
    return Size.NONE;
  }

  private Size insert(StatementTree.Insert insert) throws StatementException, SQLException {
    Scope scope = new Scope().with(insert.target().with());
    Size size = insert.rows() == null ? Size.NONE : queries.query(insert.rows(), scope).total();
    for (StatementTree.Upsert upsert : insert.upserts()) {
      size = size.plus(assignments(upsert.assignments(), scope));
      size = size.plus(queries.expressions(upsert.clauses(), scope));
    }
    return size.plus(queries.outputs(insert.returning(), scope).total());
  }

  private Size update(StatementTree.SearchedChange update) throws StatementException, SQLException {
    Scope common = new Scope().with(update.target().with());
    Scope scope = new Scope(common);
    queries.assumeFilter();
    SourceSize target = queries.tableOrView(update.target().table(), Use.ANYWHERE);
    scope.add(update.target().alias(), target);
    Size size = target.total().plus(queries.from(update.from(), Use.ANYWHERE, scope, common));
    for (Expression clause : update.clauses()) {
      size = size.plus(queries.condition(clause, scope));
    }
    return size.plus(assignments(update.assignments(), scope))
        .plus(queries.outputs(update.returning(), common).total());
  }

  private Size assignments(List<Assignment> assignments, Scope scope)
      throws StatementException, SQLException {
    return queries.expressions(assignments.stream().map(Assignment::value).toList(), scope);
  }

  private Size trigger(Definition.CreateTrigger trigger) throws StatementException, SQLException {
    Size size =
        trigger.when() == null ? Size.NONE : queries.expression(trigger.when(), new Scope());
    for (StatementTree step : trigger.body()) {
      size = size.plus(statement(step));
    }
    return size;
  }
}
