package dev.lockstep.sql.inlining;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.inlining.SourceSize.Column;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqliteParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.AggregateNames;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates the size of one statement's queries after SQLite's subquery flattening and predicate
 * push-down (sqlite.org/optoverview.html). Each view and common table is visited once. Where
 * flattening depends on the outer query, the estimate assumes that it happens.
 */
final class QueryEstimator {
  private final StoredSources stored;

  // In both maps, UNKNOWN marks a definition that is being visited, and so ends a recursion.
  private final Map<String, SourceSize> views = new HashMap<>();
  private final Map<CommonTable, SourceSize> commonTables = new IdentityHashMap<>();

  /** Bounds this class's own memory: {@code *} can double the number of columns at each level. */
  private int columnsOfStars;

  QueryEstimator(StoredSources stored) {
    this.stored = stored;
  }

  SourceSize query(QueryTree query, Scope outer) throws StatementException, SQLException {
    Scope common = outer.with(query.with());
    Scope first = new Scope(common);
    SourceSize result = select(query.selects().get(0), first, common);
    for (Select term : query.selects().subList(1, query.selects().size())) {
      result = result.union(select(term, new Scope(common), common));
    }
    result =
        result.plus(expressions(query.orderBy(), first).plus(expressions(query.limits(), common)));
    if (!query.limits().isEmpty() || query.selects().stream().anyMatch(Select::isValues)) {
      return result.materialized();
    }
    return isFlattened(query) ? result : result.withoutFlattening();
  }

  private static boolean isFlattened(QueryTree query) {
    return !query.hasSetOperator()
        && query.selects().stream().allMatch(QueryEstimator::isFlattened);
  }

  private static boolean isFlattened(Select select) {
    return !select.mergesRows()
        && !select.from().isEmpty()
        && select.outputs().stream()
            .noneMatch(output -> output.expression().contains(QueryEstimator::isAggregateOrWindow));
  }

  private static boolean isAggregateOrWindow(Expression call) {
    boolean isScalar = (call.isCallOf("min") || call.isCallOf("max")) && call.operands().size() > 1;
    return call.form() == Form.CALL
        && !isScalar
        && (!call.clauses().isEmpty() || AggregateNames.ALL.contains(call.name()));
  }

  private SourceSize select(Select select, Scope scope, Scope outer)
      throws StatementException, SQLException {
    Size fixed = from(select.from(), scope, outer);
    SourceSize outputs = outputs(select.outputs(), scope);
    scope.add(null, outputs);
    for (Expression clause : select.clauses()) {
      Size size = expression(clause, scope);
      fixed = fixed.plus(clause.equals(select.where()) ? size.asCondition() : size);
    }
    return outputs.plus(fixed);
  }

  SourceSize outputs(List<Output> outputs, Scope scope) throws StatementException, SQLException {
    List<Column> columns = new ArrayList<>();
    for (Output output : outputs) {
      Expression value = output.expression();
      if (value.form() == Form.STAR) {
        List<Column> star = scope.star(value.qualifier());
        columnsOfStars += star.size();
        Size.of(columnsOfStars).checkLimits();
        columns.addAll(star);
      } else {
        String label = value.bare().form() == Form.COLUMN ? value.bare().name() : "";
        columns.add(
            new Column(output.alias() == null ? label : output.alias(), expression(value, scope)));
      }
    }
    return new SourceSize(columns, Size.of(columns.size()));
  }

  /** Adds the sources of a FROM clause to {@code scope}, and returns the size of the clause. */
  Size from(List<Join> joins, Scope scope, Scope outer) throws StatementException, SQLException {
    Size size = Size.NONE;
    for (Join join : joins) {
      size = size.plus(addSource(join, scope, outer));
      if (join.on() != null) {
        size = size.plus(expression(join.on(), scope).asCondition());
      }
    }
    return size;
  }

  private Size addSource(Join join, Scope scope, Scope outer)
      throws StatementException, SQLException {
    if (join.source() instanceof QueryTree.Nested nested) {
      return from(nested.joins(), scope, outer);
    }
    if (join.source() instanceof QueryTree.Named named) {
      SourceSize source = named(named, outer);
      scope.add(join.alias() == null ? named.name() : join.alias(), source);
      return source.fixed.plus(expressions(named.arguments(), scope));
    }
    SourceSize source = query(((QueryTree.Derived) join.source()).query(), outer);
    scope.add(join.alias(), source);
    return source.fixed;
  }

  private SourceSize named(QueryTree.Named named, Scope scope)
      throws StatementException, SQLException {
    if (named.schema() != null) {
      return SqlNames.same(named.schema(), "main") ? tableOrView(named.name()) : SourceSize.UNKNOWN;
    }
    Scope.Definition common = scope.commonTable(named.name());
    return common == null ? tableOrView(named.name()) : commonTable(common.table(), common.scope());
  }

  private SourceSize commonTable(CommonTable table, Scope scope)
      throws StatementException, SQLException {
    if (commonTables.putIfAbsent(table, SourceSize.UNKNOWN) == null) {
      SourceSize size = query(table.query(), scope).renamed(table.columns());
      commonTables.put(
          table, table.materialized() || isRecursive(table) ? size.materialized() : size);
    }
    return commonTables.get(table);
  }

  private static boolean isRecursive(CommonTable table) {
    return table.query().selects().stream()
        .flatMap(select -> select.from().stream())
        .anyMatch(
            join ->
                join.source() instanceof QueryTree.Named named
                    && named.schema() == null
                    && SqlNames.same(named.name(), table.name()));
  }

  SourceSize tableOrView(String name) throws StatementException, SQLException {
    String definition = stored.viewDefinition(name);
    if (definition == null) {
      return stored.table(name);
    }
    String key = SqlNames.lower(name);
    if (views.putIfAbsent(key, SourceSize.UNKNOWN) == null
        && SqliteParser.tryParse(definition) instanceof StatementTree.CreateView view) {
      views.put(key, query(view.query(), new Scope()).renamed(view.columns()));
    }
    return views.get(key);
  }

  Size expressions(List<Expression> expressions, Scope scope)
      throws StatementException, SQLException {
    Size size = Size.NONE;
    for (Expression expression : expressions) {
      size = size.plus(expression(expression, scope));
    }
    return size;
  }

  Size expression(Expression grouped, Scope scope) throws StatementException, SQLException {
    Expression expression = grouped.ungrouped();
    if (expression.form() == Form.COLUMN) {
      return scope.column(expression.qualifier(), expression.name());
    }
    if (expression.query() != null) {
      return query(expression.query(), scope).total().withoutPushDown().withOperator();
    }
    Size operands =
        expressions(expression.operands(), scope).plus(expressions(expression.clauses(), scope));
    return (isAggregateOrWindow(expression) ? operands.withoutPushDown() : operands).withOperator();
  }
}
