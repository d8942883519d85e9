package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses aggregates and window functions where they have no meaning. */
final class Placement {
  private final Aggregates aggregates;

  Placement(Scope scope) {
    this.aggregates = new Aggregates(scope);
  }

  /** Checks all clauses of a SELECT. */
  void check(BoundSelect select, List<BoundQuery.SortKey> orderBy) throws StatementException {
    Select tree = select.tree();
    boolean mergesRows =
        select.hasAggregate()
            || !tree.groupBy().isEmpty()
            || tree.having() != null
            || (!tree.windows().isEmpty() && firstAggregate(select.clauses()) != null);
    for (Bound value : select.results().values()) {
      checkNesting(value);
    }
    for (Bound clause : select.clauses()) {
      checkNesting(clause);
      if (tree.having() != null && clause.place().equals(tree.having().span())) {
        refuseWindows(clause);
      }
    }
    List<Bound> beforeGrouping = new ArrayList<>(select.from().expressions());
    Optional.ofNullable(select.where()).ifPresent(beforeGrouping::add);
    for (Bound condition : beforeGrouping) {
      refuseAggregates(
          condition, mergesRows ? "misuse of aggregate: " : "misuse of aggregate function ");
      refuseWindows(condition);
    }
    for (Bound key : select.groupBy()) {
      refuseWindows(key);
    }
    if (firstAggregate(select.groupBy()) != null) {
      throw Refusal.of(
          SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION,
          "aggregate functions are not allowed in the GROUP BY clause");
    }
    for (BoundQuery.SortKey key : orderBy) {
      checkNesting(key.node());
      if (!mergesRows) {
        refuseAggregates(key.node(), "misuse of aggregate: ");
      }
    }
  }

  /** Checks expressions that are computed from a single row, as in SET and RETURNING. */
  void checkSingleRow(List<Bound> values) throws StatementException {
    for (Bound value : values) {
      refuseAggregates(value, "misuse of aggregate function ");
      refuseWindows(value);
    }
  }

  private @Nullable Bound firstAggregate(List<Bound> nodes) {
    return nodes.stream()
        .map(aggregates::firstIn)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private void checkNesting(Bound node) throws StatementException {
    if (isWindowFunction(node) && !hasWindow(node)) {
      throw misusedWindow(node);
    }
    for (List<Bound> children : List.of(node.operands(), node.clauses())) {
      for (Bound child : children) {
        if (node.isAggregate()) {
          refuseAggregates(child, "misuse of aggregate function ");
        }
        if (node.isAggregate() || hasWindow(node)) {
          refuseWindows(child);
        }
        checkNesting(child);
      }
    }
  }

  private void refuseAggregates(Bound node, String wording) throws StatementException {
    Bound call = aggregates.firstIn(node);
    if (call != null) {
      throw Refusal.of(SqlState.GROUPING_ERROR, wording + nameOf(call));
    }
  }

  private static void refuseWindows(Bound node) throws StatementException {
    if (hasWindow(node) || isWindowFunction(node)) {
      throw misusedWindow(node);
    }
    for (List<Bound> children : List.of(node.operands(), node.clauses())) {
      for (Bound child : children) {
        refuseWindows(child);
      }
    }
  }

  private static boolean hasWindow(Bound node) {
    return !node.clauses().isEmpty()
        && node.clauses().stream().anyMatch(clause -> clause.form() == Form.WINDOW);
  }

  private static boolean isWindowFunction(Bound node) {
    return FunctionTable.isCallOf(
        node.syntax(), function -> function.kind() == SqlFunction.Kind.WINDOW);
  }

  private static StatementException misusedWindow(Bound call) {
    return Refusal.of(SqlState.WINDOWING_ERROR, "misuse of window function " + nameOf(call));
  }

  private static String nameOf(Bound call) {
    return (call.written().form() == Form.CALL ? call.written().name() : call.name()) + "()";
  }
}
