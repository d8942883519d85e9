package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.Expression;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the bound node for an expression of a statement's syntax tree. */
public final class BoundNodes {
  private final Map<Expression, Bound> byWritten = new IdentityHashMap<>();

  /** An argument of an inlined function can be a child of several nodes. */
  private final Set<Bound> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  public BoundNodes(BoundStatement statement) {
    statement(statement);
  }

  /** Returns null for an expression that the binder has replaced, or that stands in a PIVOT. */
  public @Nullable Bound of(Expression written) {
    return byWritten.get(written);
  }

  private void statement(BoundStatement statement) {
    if (statement instanceof BoundStatement.Read read) {
      query(read.query());
    } else if (statement instanceof BoundStatement.View view) {
      query(view.query());
    } else if (statement instanceof BoundStatement.Index index) {
      nodes(index.expressions());
    } else if (statement instanceof BoundStatement.Trigger trigger) {
      trigger.steps().forEach(this::statement);
    } else if (statement instanceof BoundChange change) {
      change(change);
    }
  }

  private void change(BoundChange change) {
    change.with().forEach(table -> query(table.query()));
    nodes(change.returning().values());
    if (change instanceof BoundChange.Insert insert) {
      query(insert.rows());
      for (BoundChange.Upsert upsert : insert.upserts()) {
        assignments(upsert.assignments());
        nodes(upsert.clauses());
      }
    } else if (change instanceof BoundChange.Searched searched) {
      from(searched.from());
      assignments(searched.assignments());
      nodes(searched.clauses());
    } else if (change instanceof BoundChange.Merge merge) {
      from(merge.from());
      assignments(merge.assignments());
      nodes(merge.deletion());
      query(merge.values());
    }
  }

  private void assignments(List<BoundChange.Assignment> assignments) {
    assignments.forEach(assignment -> node(assignment.value()));
  }

  private void query(@Nullable BoundQuery query) {
    if (query == null) {
      return;
    }
    query.with().forEach(table -> query(table.query()));
    for (BoundSelect select : query.selects()) {
      from(select.from());
      nodes(select.results().values());
      nodes(select.clauses());
    }
    query.orderBy().forEach(key -> node(key.node()));
  }

  private void from(BoundFrom from) {
    from.joins().forEach(this::join);
    nodes(from.expressions());
  }

  private void join(BoundJoin join) {
    if (join.origin() instanceof BoundJoin.Derived derived) {
      query(derived.query());
    } else if (join.origin() instanceof BoundJoin.Inlined function) {
      query(function.query());
    } else if (join.origin() instanceof BoundJoin.Nested nested) {
      nested.joins().forEach(this::join);
    }
  }

  private void nodes(List<Bound> nodes) {
    nodes.forEach(this::node);
  }

  private void node(Bound node) {
    if (visited.add(node)) {
      byWritten.putIfAbsent(node.written(), node);
      nodes(node.operands());
      nodes(node.clauses());
      if (node.meaning() instanceof Subquery subquery) {
        query(subquery.query());
      }
    }
  }
}
