package dev.lockstep.sql.inlining;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.inlining.SourceSize.Column;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates the size of one statement's queries after {@link Inlining}. Each view and common table
 * is visited once in a pass. In doubt the estimate is low, so that a cheap statement is not
 * refused.
 */
final class QueryEstimator {
  private final StoredSources stored;

  // In both maps, UNKNOWN marks a definition that is being visited, and so ends a recursion.
  private final Map<String, SourceSize> views = new HashMap<>();
  private final Map<CommonTable, SourceSize> commonTables = new IdentityHashMap<>();

  /** The common tables seen to have several uses. SQLite pushes no conditions into them. */
  private final Set<CommonTable> shared = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Gives both passes the same trees, because {@link #shared} compares by identity. */
  private final Map<String, StatementTree> parsedViews = new HashMap<>();

  /** Bounds this class's own memory: {@code *} can double the number of columns at each level. */
  private int columnsOfStars;

  QueryEstimator(StoredSources stored) {
    this.stored = stored;
  }

  /**
   * Prepares a second pass if the first has found shared common tables, and returns whether it has.
   */
  boolean restartIfShared() {
    views.clear();
    commonTables.clear();
    columnsOfStars = 0;
    return !shared.isEmpty();
  }

  SourceSize query(QueryTree query, Scope outer) throws StatementException, SQLException {
    Scope common = outer.with(query.with());
    Scope first = new Scope(common);
    SourceSize result = select(query.selects().get(0), first, common);
    Size rest = expressions(query.orderBy(), first).plus(expressions(query.limits(), common));
    for (Select term : query.selects().subList(1, query.selects().size())) {
      if (term.isValues()) {
        for (Output value : term.outputs()) {
          rest = rest.plus(expression(value.expression(), common));
        }
      } else {
        result = result.union(select(term, new Scope(common), common));
      }
    }
    return result.plus(rest);
  }

  private SourceSize subquery(QueryTree query, Scope outer)
      throws StatementException, SQLException {
    return query(query, outer).inlined(Inlining.of(query));
  }

  private SourceSize select(Select select, Scope scope, Scope outer)
      throws StatementException, SQLException {
    Size fixed = from(select.from(), scope, outer);
    SourceSize outputs = outputs(select.outputs(), scope);
    scope.add(null, outputs);
    for (Expression clause : select.clauses()) {
      fixed =
          fixed.plus(
              clause.equals(select.where()) ? condition(clause, scope) : expression(clause, scope));
    }
    return outputs.plus(fixed);
  }

  /** Returns the size of a WHERE or ON clause, whose terms SQLite pushes down one by one. */
  Size condition(Expression grouped, Scope scope) throws StatementException, SQLException {
    Expression clause = grouped.ungrouped();
    if (clause.form() == Form.PREDICATE && clause.name().equals("AND")) {
      return condition(clause.operand(0), scope)
          .plus(condition(clause.operand(1), scope))
          .withOperator();
    }
    return term(clause, scope).asCondition();
  }

  /** Returns the size of an expression that can only be pushed down as a whole. */
  private Size term(Expression term, Scope scope) throws StatementException, SQLException {
    Size size = expression(term, scope);
    boolean isPushed =
        !scope.spansSources(term)
            && !term.contains(
                part ->
                    part.query() != null
                        || FunctionTable.isVolatileCall(part)
                        || part.isAggregateCall());
    return isPushed ? size : size.withoutPushDown();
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
            new Column(output.alias() == null ? label : output.alias(), term(value, scope)));
      }
    }
    return new SourceSize(columns, Size.of(columns.size()));
  }

  /** Adds the sources of a FROM clause to {@code scope}, and returns the size of the clause. */
  Size from(List<Join> joins, Scope scope, Scope outer) throws StatementException, SQLException {
    Size size = Size.NONE;
    boolean hasRightJoin = joins.stream().anyMatch(Join::isRightOuter);
    for (Join join : joins) {
      Inlining inlining =
          hasRightJoin || join.isLeftOuter() ? Inlining.NOWHERE : Inlining.EVERYWHERE;
      size = size.plus(addSource(join, inlining, scope, outer));
      if (join.on() != null) {
        size =
            size.plus(
                inlining == Inlining.NOWHERE
                    ? expression(join.on(), scope)
                    : condition(join.on(), scope));
      }
    }
    return size;
  }

  private Size addSource(Join join, Inlining inlining, Scope scope, Scope outer)
      throws StatementException, SQLException {
    if (join.source() instanceof QueryTree.Nested nested) {
      return from(nested.joins(), scope, outer);
    }
    if (join.source() instanceof QueryTree.Named named) {
      SourceSize source = named(named, outer).inlined(inlining);
      scope.add(join.alias() == null ? named.name() : join.alias(), source);
      return source.fixed.plus(expressions(named.arguments(), scope));
    }
    SourceSize source =
        join.source() instanceof QueryTree.Derived derived
            ? subquery(derived.query(), outer).inlined(inlining)
            : SourceSize.UNKNOWN;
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
    SourceSize known = commonTables.putIfAbsent(table, SourceSize.UNKNOWN);
    if (known != null) {
      shared.add(table);
      return known;
    }
    Inlining inlining =
        table.materialized() || isRecursive(table) ? Inlining.NOWHERE : Inlining.of(table.query());
    if (inlining == Inlining.IN_CONDITIONS && shared.contains(table)) {
      inlining = Inlining.NOWHERE;
    }
    SourceSize size = query(table.query(), scope).renamed(table.columns()).inlined(inlining);
    commonTables.put(table, inlining == Inlining.EVERYWHERE ? size : size.reused());
    return size;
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
        && parsedViews.computeIfAbsent(definition, SqlParser::tryParse)
            instanceof Definition.CreateView view) {
      views.put(key, subquery(view.query(), new Scope()).renamed(view.columns()));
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
      return query(expression.query(), scope).total().withOperator();
    }
    if (expression.form() == Form.STRING || expression.form() == Form.BLOB) {
      return Size.ofLiteral(expression.span().end() - expression.span().start());
    }
    Size operands =
        expressions(expression.operands(), scope).plus(expressions(expression.clauses(), scope));
    return operands.withOperator();
  }
}
