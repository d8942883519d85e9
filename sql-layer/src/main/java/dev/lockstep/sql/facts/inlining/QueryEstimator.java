package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.facts.inlining.Inlining.Use;
import dev.lockstep.sql.facts.inlining.SourceSize.Column;
import dev.lockstep.sql.runtime.error.StatementException;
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
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Estimates the size of one statement's queries after {@link Inlining}. Each view and common table
 * is visited at most twice in a pass. In doubt the estimate is high, because a statement that is
 * accepted wrongly can end the process.
 */
final class QueryEstimator {
  /** About how many nodes take as much memory as a SELECT with its FROM clause. */
  private static final int NODES_OF_A_SELECT = 4;

  /**
   * The estimate for a view or common table.
   *
   * @param copiedNodes its size before inlining, with all definitions that it uses
   * @param filtered whether the estimate holds for a use below a condition too
   */
  private record Known(SourceSize size, double copiedNodes, boolean filtered) {
    /** Marks a definition that is being visited, and so ends a recursion. */
    static final Known VISITING = new Known(SourceSize.UNKNOWN, 0, true);
  }

  private final StoredSources stored;
  private final Map<QueryTree, Known> definitions = new IdentityHashMap<>();

  /** The common tables seen to have several uses. SQLite pushes no conditions into them. */
  private final Set<CommonTable> shared = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Gives each view one tree, because the collections above compare by identity. */
  private final Map<String, StatementTree> parsedViews = new HashMap<>();

  /**
   * The size before inlining. SQLite copies a view or common table for each use, even one that it
   * materializes, and expands each {@code *}. Both can double the size at each level.
   */
  private double copiedNodes;

  /** Whether the query being visited, or one around it, {@linkplain PushDown#filters filters}. */
  private boolean filtered;

  QueryEstimator(StoredSources stored) {
    this.stored = stored;
  }

  /**
   * Prepares a second pass if the first has found shared common tables, and returns whether it has.
   */
  boolean restartIfShared() {
    definitions.clear();
    copiedNodes = 0;
    return !shared.isEmpty();
  }

  /** Assumes a condition around all queries, as that of an UPDATE or DELETE. */
  void assumeFilter() {
    filtered = true;
  }

  private void copy(double nodes) throws StatementException {
    copiedNodes += nodes;
    new Size(copiedNodes, copiedNodes, 0).checkLimits();
  }

  SourceSize query(QueryTree query, Scope outer) throws StatementException, SQLException {
    Scope common = outer.with(query.with());
    Scope first = new Scope(common);
    SourceSize result = select(query.selects().get(0), query, first, common);
    Size rest = expressions(query.orderBy(), first).plus(expressions(query.limits(), common));
    for (Select term : query.selects().subList(1, query.selects().size())) {
      if (term.isValues()) {
        for (Output value : term.outputs()) {
          rest = rest.plus(expression(value.expression(), common));
        }
      } else {
        result = result.union(select(term, query, new Scope(common), common));
      }
    }
    return result.plus(rest);
  }

  private SourceSize select(Select select, QueryTree query, Scope scope, Scope outer)
      throws StatementException, SQLException {
    copy(NODES_OF_A_SELECT);
    boolean wasFiltered = filtered;
    filtered |= PushDown.filters(select);
    Size fixed = from(select.from(), Use.in(select, query), scope, outer);
    SourceSize outputs = outputs(select.outputs(), PushDown.pastWindows(select), scope);
    scope.add(null, outputs);
    for (Expression clause : select.clauses()) {
      boolean isCondition = clause.equals(select.where()) || clause.equals(select.having());
      fixed = fixed.plus(isCondition ? condition(clause, scope) : expression(clause, scope));
    }
    filtered = wasFiltered;
    return outputs.plus(fixed);
  }

  /**
   * Returns the size of a WHERE, HAVING or ON clause, whose terms SQLite pushes down one by one.
   */
  Size condition(Expression clause, Scope scope) throws StatementException, SQLException {
    return condition(clause, term -> true, scope);
  }

  private Size condition(Expression grouped, Predicate<Expression> mayMove, Scope scope)
      throws StatementException, SQLException {
    Expression clause = grouped.ungrouped();
    if (clause.form() == Form.PREDICATE && clause.name().equals("AND")) {
      return condition(clause.operand(0), mayMove, scope)
          .plus(condition(clause.operand(1), mayMove, scope))
          .withOperator();
    }
    return term(clause, mayMove, scope).asCondition();
  }

  /** Returns the size of an expression that can only be pushed down as a whole. */
  private Size term(Expression term, Predicate<Expression> mayMove, Scope scope)
      throws StatementException, SQLException {
    Size size = expression(term, scope);
    return mayMove.test(term) && PushDown.mayMove(term, scope) ? size : size.withoutPushDown();
  }

  SourceSize outputs(List<Output> outputs, Scope scope) throws StatementException, SQLException {
    return outputs(outputs, output -> true, scope);
  }

  private SourceSize outputs(List<Output> outputs, Predicate<Expression> mayMove, Scope scope)
      throws StatementException, SQLException {
    List<Column> columns = new ArrayList<>();
    for (Output output : outputs) {
      Expression value = output.expression();
      if (value.form() == Form.STAR) {
        List<Column> star = scope.star(value.qualifier());
        copy(star.size());
        boolean moves = mayMove.test(value);
        for (Column column : star) {
          columns.add(moves ? column : new Column(column.name(), column.size().withoutPushDown()));
        }
      } else {
        String label = value.bare().form() == Form.COLUMN ? value.bare().name() : "";
        String name = output.alias() == null ? label : output.alias();
        columns.add(new Column(name, term(value, mayMove, scope)));
      }
    }
    return new SourceSize(columns, Size.of(columns.size()));
  }

  /** Adds the sources of a FROM clause to {@code scope}, and returns the size of the clause. */
  Size from(List<Join> joins, Use use, Scope scope, Scope outer)
      throws StatementException, SQLException {
    Size size = Size.NONE;
    boolean wasFiltered = filtered;
    int lastRightJoin = -1;
    for (int i = 0; i < joins.size(); i++) {
      lastRightJoin = joins.get(i).isRightOuter() ? i : lastRightJoin;
    }
    for (int i = 0; i < joins.size(); i++) {
      Join join = joins.get(i);
      boolean staysOuter = !wasFiltered && (join.isLeftOuter() || i <= lastRightJoin);
      int before = scope.sourceCount();
      filtered = wasFiltered || PushDown.filtersItsSource(join);
      size = size.plus(addSource(join, staysOuter ? use.outerJoined() : use, scope, outer));
      filtered = wasFiltered;
      for (String name : join.natural() ? scope.namesSharedWith(before) : join.using()) {
        size = size.plus(scope.merge(name, join.isRightOuter()));
      }
      if (join.on() != null) {
        // The ON clause of an outer join moves only into the right operand.
        Predicate<Expression> mayMove = term -> !staysOuter || scope.namesSourceFrom(before, term);
        size = size.plus(condition(join.on(), mayMove, scope));
      }
    }
    return size;
  }

  private Size addSource(Join join, Use use, Scope scope, Scope outer)
      throws StatementException, SQLException {
    if (join.source() instanceof QueryTree.Nested nested) {
      int before = scope.sourceCount();
      Size size = from(nested.joins(), use, scope, outer);
      scope.addAlias(join.alias(), before);
      return size;
    }
    if (join.source() instanceof QueryTree.Named named) {
      SourceSize source = named(named, use, outer);
      scope.add(join.alias() == null ? named.name() : join.alias(), source);
      return source.fixed.plus(expressions(named.arguments(), scope));
    }
    SourceSize source =
        join.source() instanceof QueryTree.Derived derived
            ? query(derived.query(), outer).inlined(Inlining.of(derived.query(), use))
            : SourceSize.UNKNOWN;
    scope.add(join.alias(), source);
    return source.fixed;
  }

  private SourceSize named(QueryTree.Named named, Use use, Scope scope)
      throws StatementException, SQLException {
    if (named.schema() != null) {
      return SqlNames.same(named.schema(), "main")
          ? tableOrView(named.name(), use)
          : SourceSize.UNKNOWN;
    }
    Scope.Definition common = scope.commonTable(named.name());
    return common == null
        ? tableOrView(named.name(), use)
        : commonTable(common.table(), use, common.scope());
  }

  private SourceSize commonTable(CommonTable table, Use use, Scope scope)
      throws StatementException, SQLException {
    boolean isReused = definitions.containsKey(table.query());
    if (isReused) {
      shared.add(table);
    }
    SourceSize size = definition(table.query(), table.columns(), scope);
    Inlining inlining =
        table.materialized() || isRecursive(table)
            ? Inlining.NOWHERE
            : Inlining.of(table.query(), use);
    boolean isComputedOnce =
        inlining != Inlining.EVERYWHERE
            && shared.contains(table)
            && table.hint() != QueryTree.Materialization.NOT_MATERIALIZED;
    if (isComputedOnce && isReused) {
      return size.reused();
    }
    return size.inlined(isComputedOnce ? Inlining.NOWHERE : inlining);
  }

  private SourceSize definition(QueryTree query, List<String> columns, Scope scope)
      throws StatementException, SQLException {
    Known known = definitions.get(query);
    if (known != null && (known.filtered() || !filtered)) {
      copy(known.copiedNodes());
      return known.size();
    }
    definitions.put(query, Known.VISITING);
    double before = copiedNodes;
    SourceSize size = query(query, scope).renamed(columns);
    definitions.put(query, new Known(size, copiedNodes - before, filtered));
    return size;
  }

  private static boolean isRecursive(CommonTable table) {
    return table.query().selects().stream()
        .flatMap(select -> select.from().stream())
        .anyMatch(join ->
            join.source() instanceof QueryTree.Named named
                && named.schema() == null
                && SqlNames.same(named.name(), table.name()));
  }

  SourceSize tableOrView(String name, Use use) throws StatementException, SQLException {
    String definition = stored.viewDefinition(name);
    if (definition == null) {
      return stored.table(name);
    }
    return parsedViews.computeIfAbsent(definition, SqlParser::tryParse)
            instanceof Definition.CreateView view
        ? definition(view.query(), view.columns(), new Scope())
            .inlined(Inlining.of(view.query(), use))
        : SourceSize.UNKNOWN;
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
    copy(1);
    if (expression.form() == Form.COLUMN) {
      return scope.column(expression.qualifier(), expression.name());
    }
    if (expression.query() != null) {
      return query(expression.query(), scope).total().withOperator();
    }
    if (expression.form() == Form.STRING || expression.form() == Form.BLOB) {
      Size literal = Size.ofLiteral(expression.span().end() - expression.span().start());
      copy(literal.nodes() - 1);
      return literal;
    }
    Size operands =
        expressions(expression.operands(), scope).plus(expressions(expression.clauses(), scope));
    return operands.withOperator();
  }
}
