package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the tables that a statement names, each with the conditions of its query. */
public final class TableReads {
  private final String sql;
  private final List<TableRead> found = new ArrayList<>();
  private final Set<BoundQuery> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  private TableReads(String sql) {
    this.sql = sql;
  }

  public static List<TableRead> of(BoundStatement statement) {
    TableReads reads = new TableReads(statement.source());
    if (statement instanceof BoundStatement.Read read) {
      reads.visit(read.query());
    } else if (statement instanceof BoundChange change) {
      reads.visit(change);
    }
    return List.copyOf(reads.found);
  }

  private void visit(BoundChange change) {
    change.with().forEach(common -> visit(common.query()));
    if (change instanceof BoundChange.Insert insert && insert.rows() != null) {
      visit(insert.rows());
    } else if (change instanceof BoundChange.Searched searched) {
      StatementTree.Target target = searched.tree().target();
      String alias = Objects.requireNonNullElse(target.alias(), target.table());
      List<Bound> where =
          searched.tree().where() == null ? List.of() : searched.clauses().subList(0, 1);
      List<Bound> conditions = concat(where, searched.from().expressions());
      found.add(
          new TableConditions(sql, source -> source.isNamed(alias), conditions, List.of())
              .of(change.table().name(), alias));
      visit(searched.from().joins(), conditions, List.of());
      visitSubqueries(conditions);
      visitSubqueries(searched.assignments().stream().map(BoundChange.Assignment::value).toList());
    } else if (change instanceof BoundChange.Merge merge) {
      visit(merge.from().joins(), merge.from().expressions(), List.of());
    }
  }

  private void visit(BoundQuery query) {
    // The query of an inlined function has another text.
    if (!query.source().equals(sql) || !visited.add(query)) {
      return;
    }
    query.with().forEach(common -> visit(common.query()));
    for (BoundSelect select : query.selects()) {
      List<Bound> conditions =
          concat(Stream.ofNullable(select.where()).toList(), select.from().expressions());
      visit(select.from().joins(), conditions, limitedOrder(query, select));
      visitSubqueries(concat(select.clauses(), select.from().expressions()));
      visitSubqueries(select.results().values());
    }
  }

  /** Returns the order of a query that could stop early if an index had that order. */
  private static List<TableConditions.Sorted> limitedOrder(BoundQuery query, BoundSelect select) {
    if (query.limits().isEmpty()
        || query.isCompound()
        || select.hasAggregate()
        || !select.groupBy().isEmpty()) {
      return List.of();
    }
    return query.orderBy().stream()
        .map(key -> new TableConditions.Sorted(select.valueOf(key), key.node().detail()))
        .toList();
  }

  private void visit(
      List<BoundJoin> joins, List<Bound> conditions, List<TableConditions.Sorted> order) {
    for (BoundJoin join : joins) {
      if (join.origin() instanceof BoundJoin.Table
          && join.tree().source() instanceof QueryTree.Named named) {
        found.add(
            new TableConditions(sql, join.source()::equals, conditions, order)
                .of(named.name(), join.tree().name()));
      } else if (join.origin() instanceof BoundJoin.Derived derived) {
        visit(derived.query());
      } else if (join.origin() instanceof BoundJoin.Nested nested) {
        visit(nested.joins(), conditions, order);
      }
    }
  }

  private void visitSubqueries(List<Bound> expressions) {
    for (Bound expression : expressions) {
      expression.forEach(node -> {
        if (node.meaning() instanceof Subquery subquery) {
          visit(subquery.query());
        }
      });
    }
  }

  private static List<Bound> concat(List<Bound> first, List<Bound> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
