package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.FunctionTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The place where a statement reads a table.
 *
 * @param conditions the conjuncts of the WHERE clause there
 * @param stopsEarly whether a LIMIT or EXISTS may end the search
 * @param needsFewRows whether it ends after a few rows have met the conditions, unless it sorts
 */
record TableSearch(
    String alias, List<Expression> conditions, boolean stopsEarly, boolean needsFewRows) {

  private static final Pattern SMALL_LIMIT = Pattern.compile("\\d\\d?|100");

  /** Returns null unless the statement names the table exactly once. */
  static TableSearch of(StatementTree tree, String table) {
    List<TableSearch> searches = new ArrayList<>();
    if (tree instanceof StatementTree.SearchedChange change
        && SqlNames.same(table, change.target().table())) {
      searches.add(
          new TableSearch(
              change.target().alias(), conjuncts(change.where()), change.limited(), false));
    }
    new TreeWalker<RuntimeException>() {
      private final Set<Span> testedByExists = new HashSet<>();

      @Override
      public void expression(Expression node) {
        if (node.form() == Form.EXISTS) {
          testedByExists.add(node.query().span());
        }
        super.expression(node);
      }

      @Override
      public void query(QueryTree query) {
        for (QueryTree.Select select : query.selects()) {
          for (QueryTree.Join join : select.from()) {
            if (join.source() instanceof QueryTree.Named named
                && SqlNames.same(table, named.name())) {
              String alias = Objects.requireNonNullElse(join.alias(), named.name());
              searches.add(in(query, select, alias, testedByExists.contains(query.span())));
            }
          }
        }
        super.query(query);
      }
    }.statement(tree);
    return searches.size() == 1 ? searches.get(0) : null;
  }

  private static TableSearch in(
      QueryTree query, QueryTree.Select select, String alias, boolean isExists) {
    Expression limit = query.limit().count();
    boolean isSmall =
        limit == null
            ? isExists
            : limit.form() == Form.NUMBER && SMALL_LIMIT.matcher(limit.name()).matches();
    return new TableSearch(
        alias,
        conjuncts(select.where()),
        isExists || limit != null,
        isSmall
            && query.limit().offset() == null
            && query.selects().size() == 1
            && select.from().size() == 1
            && !select.mergesRows()
            && select.outputs().stream()
                .noneMatch(output -> output.expression().contains(Expression::isAggregateCall)));
  }

  private static List<Expression> conjuncts(Expression condition) {
    if (condition == null) {
      return List.of();
    }
    Expression node = condition.ungrouped();
    return node.form() == Form.PREDICATE && node.name().equals("AND")
        ? node.operands().stream().flatMap(operand -> conjuncts(operand).stream()).toList()
        : List.of(node);
  }

  /** Returns the column that a condition compares with constants and registers, or null. */
  String boundedColumn(Expression condition) {
    if (condition.form() != Form.COMPARISON || !condition.name().matches("[<>=]=?|IS|BETWEEN")) {
      return null;
    }
    List<Expression> varying =
        condition.operands().stream().filter(side -> side.contains(TableSearch::varies)).toList();
    Expression column = varying.size() == 1 ? varying.get(0).ungrouped() : condition;
    return column.form() == Form.COLUMN
            && (column.qualifier() == null || SqlNames.same(alias, column.qualifier()))
        ? column.name()
        : null;
  }

  private static boolean varies(Expression node) {
    return node.form() == Form.COLUMN || node.query() != null || FunctionTable.isVolatileCall(node);
  }
}
