package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import java.util.List;

/**
 * Visits every part of a tree that can hold an expression or name a source of rows. A subclass
 * overrides the methods for the parts that concern it, and calls {@code super} to visit what lies
 * below them. No method is called with null.
 *
 * @param <X> the exception with which a visit can fail
 */
public abstract class TreeWalker<X extends Exception> {

  /** Visits a statement, which may be a step of a trigger. */
  public void statement(StatementTree tree) throws X {
    if (tree instanceof StatementTree.Explain explain) {
      statement(explain.explained());
    } else if (tree instanceof StatementTree.Read read) {
      query(read.query());
    } else if (tree instanceof StatementTree.Insert insert) {
      insert(insert);
    } else if (tree instanceof StatementTree.SearchedChange change) {
      target(change.target());
      assignments(change.assignments());
      joins(change.from());
      expressions(change.clauses());
      outputs(change.returning());
    } else if (tree instanceof StatementTree.Merge merge) {
      target(merge.target());
      join(merge.source());
      assignments(merge.assignments());
      optional(merge.deletion() == null ? null : merge.deletion().condition());
      optional(merge.values());
      outputs(merge.returning());
    } else if (tree instanceof Definition definition) {
      definition(definition);
    }
  }

  public void query(QueryTree query) throws X {
    commonTables(query.with());
    for (Select select : query.selects()) {
      select(select);
    }
    expressions(query.orderBy());
    expressions(query.limits());
  }

  public void expression(Expression node) throws X {
    expressions(node.operands());
    expressions(node.clauses());
    optional(node.query());
  }

  protected void target(StatementTree.Target target) throws X {
    commonTables(target.with());
  }

  protected void commonTable(CommonTable table) throws X {
    query(table.query());
  }

  protected void assignment(Assignment assignment) throws X {
    expression(assignment.value());
  }

  protected void select(Select select) throws X {
    outputs(select.outputs());
    joins(select.from());
    expressions(select.clauses());
  }

  protected void output(Output output) throws X {
    expression(output.expression());
  }

  protected void join(Join join) throws X {
    if (join.source() instanceof QueryTree.Named named) {
      expressions(named.arguments());
    } else if (join.source() instanceof QueryTree.Derived derived) {
      query(derived.query());
    } else if (join.source() instanceof QueryTree.Nested nested) {
      joins(nested.joins());
    } else if (join.source() instanceof QueryTree.Pivot pivot) {
      join(pivot.input());
      outputs(pivot.aggregates());
      outputs(pivot.values());
    } else if (join.source() instanceof QueryTree.Unpivot unpivot) {
      join(unpivot.input());
      for (QueryTree.UnpivotGroup group : unpivot.groups()) {
        optional(group.key());
      }
    }
    optional(join.on());
  }

  protected void column(Definition.Column column) throws X {
    constraints(column.constraints());
  }

  protected void constraint(Constraint constraint) throws X {
    if (constraint.rule() instanceof Constraint.Check check) {
      expression(check.condition());
    } else if (constraint.rule() instanceof Constraint.Default given) {
      expression(given.value());
    } else if (constraint.rule() instanceof Constraint.Generated generated) {
      expression(generated.value());
    } else if (constraint.rule() instanceof Constraint.PrimaryKey key) {
      expressions(key.sortKeys());
    } else if (constraint.rule() instanceof Constraint.Unique key) {
      expressions(key.sortKeys());
    } else if (constraint.rule() instanceof Constraint.Exclusion exclusion) {
      expressions(exclusion.values());
      optional(exclusion.where());
    }
  }

  protected void alteration(Alteration action) throws X {
    if (action instanceof Alteration.AddColumn add) {
      column(add.column());
    } else if (action instanceof Alteration.Redefine redefine) {
      column(redefine.definition());
    } else if (action instanceof Alteration.AddConstraint add) {
      constraint(add.constraint());
    } else if (action instanceof Alteration.SetType set) {
      constraints(set.constraints());
      optional(set.using());
    } else if (action instanceof Alteration.SetDefault set) {
      optional(set.value());
    }
  }

  private void definition(Definition definition) throws X {
    if (definition instanceof Definition.CreateTable table) {
      for (Definition.Column column : table.columns()) {
        column(column);
      }
      constraints(table.constraints());
    } else if (definition instanceof Definition.CreateDomain domain) {
      constraints(domain.constraints());
    } else if (definition instanceof Definition.CreateTableAs table) {
      query(table.query());
    } else if (definition instanceof Definition.CreateView view) {
      query(view.query());
    } else if (definition instanceof Definition.CreateMaterializedView view) {
      query(view.query());
    } else if (definition instanceof Definition.CreateIndex index) {
      expressions(index.key().expressions());
    } else if (definition instanceof Definition.CreateTrigger trigger) {
      optional(trigger.when());
      for (StatementTree step : trigger.body()) {
        statement(step);
      }
    } else if (definition instanceof Definition.AlterTable alter) {
      for (Alteration action : alter.actions()) {
        alteration(action);
      }
    }
  }

  private void insert(StatementTree.Insert insert) throws X {
    target(insert.target());
    optional(insert.rows());
    for (StatementTree.Upsert upsert : insert.upserts()) {
      expressions(upsert.index());
      assignments(upsert.assignments());
      optional(upsert.where());
    }
    outputs(insert.returning());
  }

  private void constraints(List<Constraint> constraints) throws X {
    for (Constraint constraint : constraints) {
      constraint(constraint);
    }
  }

  private void commonTables(List<CommonTable> tables) throws X {
    for (CommonTable table : tables) {
      commonTable(table);
    }
  }

  private void assignments(List<Assignment> assignments) throws X {
    for (Assignment assignment : assignments) {
      assignment(assignment);
    }
  }

  private void outputs(List<Output> outputs) throws X {
    for (Output output : outputs) {
      output(output);
    }
  }

  private void joins(List<Join> joins) throws X {
    for (Join join : joins) {
      join(join);
    }
  }

  private void expressions(List<Expression> nodes) throws X {
    for (Expression node : nodes) {
      expression(node);
    }
  }

  private void optional(Expression node) throws X {
    if (node != null) {
      expression(node);
    }
  }

  private void optional(QueryTree query) throws X {
    if (query != null) {
      query(query);
    }
  }
}
