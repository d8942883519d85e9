package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.Relation.Column;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.translate.expand.StandardSyntax;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rewrites queries for the standard SQL mode. Resolves their table and column names, and infers the
 * types of their result columns.
 */
final class SelectRewriter {
  /** The result columns of one SELECT, with {@code *} expanded to individual columns. */
  private record Results(List<Operand> values, Relation relation) {}

  /**
   * A query whose names have been resolved.
   *
   * @param result the query's result columns
   * @param firstScope the tables and columns visible in its first SELECT (a UNION has several)
   */
  private record ResolvedQuery(Relation result, NameScope firstScope) {}

  final ExpressionRewriter expressions;
  private final RewriteContext context;
  private final SchemaTypes schema;

  SelectRewriter(RewriteContext context, SchemaTypes schema) {
    this.context = context;
    this.schema = schema;
    this.expressions = new ExpressionRewriter(context, this, schema.catalog);
  }

  /** Rewrites a query in place in the statement's SQL, and returns its result columns. */
  Relation query(QueryTree query, NameScope outer) throws StatementException, SQLException {
    return rewrite(query, outer, first -> {}).result();
  }

  /**
   * Like {@link #query}, for a query from which another one selects.
   *
   * @param afterFirstSelect receives the columns of the first SELECT before the rest of a UNION is
   *     rewritten; a recursive query needs them for its references to itself
   */
  Relation source(QueryTree query, NameScope outer, Consumer<Relation> afterFirstSelect)
      throws StatementException, SQLException {
    Relation result = rewrite(query, outer, afterFirstSelect).result();
    VolatileResults.fence(context, query);
    return result;
  }

  /**
   * Rewrites a subquery that is used as a value, as in {@code x = (SELECT …)}, and returns its
   * result columns. Adds a run-time check unless the subquery is known to return at most one row.
   */
  Relation scalarSubquery(QueryTree query, NameScope outer)
      throws StatementException, SQLException {
    ResolvedQuery resolved = rewrite(query, outer, first -> {});
    if (!ScalarSubquery.hasAtMostOneRow(context, query, resolved.firstScope())) {
      ScalarSubquery.addCheck(context, query, resolved.result());
    }
    return resolved.result();
  }

  private ResolvedQuery rewrite(
      QueryTree query, NameScope outer, Consumer<Relation> afterFirstSelect)
      throws StatementException, SQLException {
    NameScope common = with(query.with(), outer);
    List<Results> selects = new ArrayList<>();
    List<NameScope> scopes = new ArrayList<>();
    for (Select select : query.selects()) {
      NameScope scope = new NameScope(common);
      scopes.add(scope);
      selects.add(select(select, scope, common));
      if (selects.size() == 1) {
        afterFirstSelect.accept(selects.get(0).relation());
      }
    }
    Relation result = union(selects);
    CompoundRows compound = new CompoundRows(query, result, outer);
    boolean isWrapped = compound.isWrapped();
    ResultOrder order = new ResultOrder(expressions.customs, result, scopes.size() > 1, isWrapped);
    for (Expression key : query.orderBy()) {
      sortBy(key, order, selects.get(0).values(), scopes);
    }
    for (int i = 0; i < scopes.size(); i++) {
      Grouping.check(
          query.selects().get(i), scopes.size() == 1 ? query.orderBy() : List.of(), scopes.get(i));
    }
    expressions.rewriteAll(query.limits(), common);
    List<Duplicates> grouped = guardDuplicates(compound, scopes);
    if (!query.selects().get(0).isValues()) {
      keepLabels(query.selects().get(0).outputs());
    }
    grouped.forEach(Duplicates::group);
    if (isWrapped) {
      compound.wrap(context);
    }
    return new ResolvedQuery(result, scopes.get(0));
  }

  /**
   * Guards the SELECTs that cannot be merged by keys, and returns those that GROUP BY can merge.
   */
  private List<Duplicates> guardDuplicates(CompoundRows rows, List<NameScope> scopes) {
    List<Duplicates> grouped = new ArrayList<>();
    boolean mergesByValue = rows.mergesByValue();
    for (int i = 0; i < scopes.size(); i++) {
      Select select = rows.query().selects().get(i);
      if (select.distinct() || mergesByValue) {
        Duplicates duplicates = new Duplicates(context, select, scopes.get(i), rows.result());
        if (mergesByValue || (duplicates.needsKeys() && !duplicates.canGroup())) {
          duplicates.guard();
        } else if (duplicates.needsKeys()) {
          grouped.add(duplicates);
        }
      }
    }
    return grouped;
  }

  /**
   * Rewrites one ORDER BY key. The key may be an expression, or the position or alias of a result
   * column.
   */
  private void sortBy(
      Expression key, ResultOrder order, List<Operand> values, List<NameScope> scopes)
      throws StatementException, SQLException {
    NameScope scope = scopeOfKey(key, scopes);
    Operand sorted = expressions.rewriteChecked(key.operand(0), scope);
    if (sorted.is(OperandType.Kind.PERIOD)) {
      TypeErrors.refuseInterval(sorted.type());
    }
    order.sortBy(sorted, values, scope);
    Relation result = order.result();
    Expression value = key.operand(0).bare();
    boolean notNull;
    if (sorted.literal() instanceof Long position) {
      notNull = result.isNotNull(position.intValue() - 1);
    } else if (value.form() == Form.COLUMN
        && value.qualifier() == null
        && result.column(value.name()) != null) {
      notNull =
          result.columns().stream()
              .filter(column -> SqlNames.same(column.name(), value.name()))
              .allMatch(Column::notNull);
    } else {
      notNull = scopes.size() == 1 && scope.isNotNull(value);
    }
    context.put(NullOrder.explicit(context, key, sorted.type(), notNull));
  }

  /**
   * Returns the first scope in which all columns of an ORDER BY key resolve. The key may refer to
   * any SELECT of a UNION.
   */
  private static NameScope scopeOfKey(Expression key, List<NameScope> scopes) {
    for (NameScope scope : scopes) {
      if (!key.contains(
          part ->
              part.form() == Form.COLUMN && scope.resolve(part.qualifier(), part.name()) == null)) {
        return scope;
      }
    }
    return scopes.get(0);
  }

  /**
   * Rewrites a WITH clause, and returns a scope in which its common table expressions are visible.
   */
  NameScope with(List<QueryTree.CommonTable> tables, NameScope outer)
      throws StatementException, SQLException {
    NameScope scope = new NameScope(outer);
    tables.forEach(table -> scope.addCommonTable(table.name(), new CommonTableType(table, scope)));
    for (QueryTree.CommonTable table : tables) {
      scope.commonTable(table.name()).relation(this);
    }
    return scope;
  }

  /**
   * Rewrites one SELECT or one row of a VALUES clause, and returns an operand for each result
   * column.
   */
  List<Operand> values(Select select, NameScope outer) throws StatementException, SQLException {
    NameScope scope = new NameScope(outer);
    Results results = select(select, scope, outer);
    Grouping.check(select, List.of(), scope);
    return results.values();
  }

  private Results select(Select select, NameScope scope, NameScope outer)
      throws StatementException, SQLException {
    List<Expression> conditions = from(select.from(), scope, outer);
    scope.setWhere(select.where());
    Results results = results(select.outputs(), select.isValues(), scope);
    scope.setAliases(results.relation());
    expressions.rewriteAll(conditions, scope);
    for (Expression clause : select.clauses()) {
      Operand value = expressions.rewriteChecked(clause, scope);
      if (!select.groupBy().contains(clause)) {
        continue;
      }
      if (value.literal() instanceof Long position) {
        new Duplicates(context, select, scope, results.relation()).groupByPosition(value, position);
      } else {
        EqualityKeys.put(context, value);
      }
    }
    return results;
  }

  /**
   * Adds the tables and subqueries of a FROM clause to {@code scope}.
   *
   * @return the ON conditions and the arguments of table-valued functions, which the caller must
   *     rewrite once all names are in scope
   */
  List<Expression> from(List<Join> joins, NameScope scope, NameScope outer)
      throws StatementException, SQLException {
    List<Expression> pending = new ArrayList<>();
    boolean hasRightJoin = joins.stream().anyMatch(Join::isRightOuter);
    for (Join join : joins) {
      String alias = join.alias();
      boolean optional = hasRightJoin || join.isLeftOuter();
      Relation relation;
      if (join.source() instanceof QueryTree.Named named) {
        alias = alias == null ? named.name() : alias;
        relation = named(named, outer);
        QueryTree lateral = LateralRows.queryOf(named);
        if (lateral == null) {
          pending.addAll(named.arguments());
        } else {
          relation = LateralRows.withElements(relation, query(lateral, scope));
        }
      } else if (join.source() instanceof QueryTree.Derived derived) {
        relation = source(derived.query(), outer, first -> {});
      } else if (join.source() instanceof QueryTree.Nested group) {
        NameScope nested = new NameScope(outer);
        pending.addAll(from(group.joins(), nested, outer));
        scope.addQualified(nested);
        relation = nested.relation(null);
      } else {
        throw Refusal.unsupported("PIVOT and UNPIVOT are not supported in this place");
      }
      List<String> merged = merge(join, relation, scope);
      scope.add(alias, optional ? relation.nullable() : relation, merged);
      if (join.isRightOuter()) {
        merged.forEach(name -> scope.redirectJoinColumn(name, join.isLeftOuter()));
      }
      if (join.on() != null) {
        pending.add(join.on());
      }
    }
    return pending;
  }

  private Relation named(QueryTree.Named named, NameScope scope)
      throws StatementException, SQLException {
    if (named.schema() == null && scope.commonTable(named.name()) != null) {
      return scope.commonTable(named.name()).relation(this);
    }
    return named.schema() == null || SqlNames.same("main", named.schema())
        ? table(named.name())
        : Relation.UNKNOWN;
  }

  /**
   * Returns the columns of a table or view. Also adds the table to those on whose column types the
   * rewritten statement depends.
   */
  Relation table(String name) throws StatementException, SQLException {
    context.tables.add(SqlNames.lower(name));
    return schema.relation(name);
  }

  /**
   * Returns the names of the columns that a USING or NATURAL join matches. Also sets each such
   * column's type in the scope to the common type of the join's two sides.
   */
  private List<String> merge(Join join, Relation right, NameScope scope) throws StatementException {
    List<String> names =
        join.natural() ? visible(right).stream().map(Column::name).toList() : join.using();
    List<String> merged = new ArrayList<>();
    for (String name : names) {
      Column one = scope.relation(null).column(name);
      Column other = right.column(name);
      if (one != null && other != null) {
        if (EqualityKeys.isCitext(one.operand(name))
            && EqualityKeys.isCitext(other.operand(name))) {
          throw Refusal.unsupported(
              "USING and NATURAL cannot join the CITEXT " + name + "; write ON");
        }
        PaddingRules.checkJoinColumns(one.operand(name), other.operand(name));
        scope.retype(
            one, expressions.comparisons.unify(List.of(one.operand(name), other.operand(name))));
        merged.add(name);
      }
    }
    return merged;
  }

  private static List<Column> visible(Relation relation) {
    return relation.columns().stream().filter(column -> !column.hidden()).toList();
  }

  /** Rewrites a RETURNING clause, and returns its columns. */
  Relation returning(List<Output> outputs, NameScope scope)
      throws StatementException, SQLException {
    Relation relation = results(outputs, false, scope).relation();
    keepLabels(outputs);
    return relation;
  }

  private Results results(List<Output> outputs, boolean isValues, NameScope scope)
      throws StatementException, SQLException {
    List<Operand> values = new ArrayList<>();
    List<Column> columns = new ArrayList<>();
    boolean complete = true;
    for (Output output : outputs) {
      Expression node = output.expression();
      if (node.form() == Form.STAR) {
        Relation all = scope.relation(node.qualifier());
        complete &= all.complete();
        for (Column column : visible(all)) {
          values.add(column.operand(column.name()));
          columns.add(column.withNotNull(scope.isNotNull(node.qualifier(), column)));
        }
      } else {
        scope.computesResults = true;
        Operand value = expressions.rewriteChecked(node, scope);
        scope.computesResults = false;
        if (!context.isStored) {
          CollectionRules.checkSubscript(value, output, scope);
        }
        values.add(value);
        String name = isValues ? "column" + values.size() : label(output);
        columns.add(new Column(name, value.type()).withNotNull(scope.isNotNull(node)));
      }
    }
    return new Results(values, new Relation(columns, complete));
  }

  private Relation union(List<Results> selects) throws StatementException {
    Relation first = selects.get(0).relation();
    if (selects.size() == 1) {
      return first;
    }
    int width = first.columns().size();
    List<Results> known =
        selects.stream()
            .filter(select -> select.relation().complete() && select.values().size() == width)
            .toList();
    List<Column> columns = new ArrayList<>();
    for (Column column : first.columns()) {
      OperandType type =
          expressions.comparisons.unify(
              known.stream().map(select -> select.values().get(columns.size())).toList());
      boolean notNull =
          selects.stream().allMatch(select -> select.relation().isNotNull(columns.size()));
      columns.add(
          column
              .withType(known.size() == selects.size() ? type : OperandType.ANY)
              .withNotNull(notNull));
    }
    return new Relation(columns, first.complete());
  }

  /**
   * Preserves the labels of rewritten result columns by adding aliases. SQLite would otherwise use
   * the rewritten SQL as the label.
   */
  private void keepLabels(List<Output> outputs) {
    for (Output output : outputs) {
      Expression node = output.expression();
      String sql = context.text.current(node.span());
      boolean labelStays =
          node.form() == Form.STAR
              || (node.form() == Form.COLUMN && !sql.endsWith(")"))
              || sql.equals(label(output));
      if (output.alias() == null && !labelStays) {
        context.text.replace(node.span(), sql + " AS " + SqlNames.quoted(label(output)));
      }
    }
  }

  private String label(Output output) {
    if (output.alias() != null) {
      return output.alias();
    }
    Expression inner = output.expression().bare();
    return inner.form() == Form.COLUMN
        ? inner.name()
        : StandardSyntax.label(context.text.original(output.expression().span()));
  }
}
