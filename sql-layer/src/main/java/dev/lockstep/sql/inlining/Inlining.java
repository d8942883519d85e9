package dev.lockstep.sql.inlining;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Select;
import java.util.function.Predicate;

/** Where SQLite copies the expressions of a subquery's columns (sqlite.org/optoverview.html). */
enum Inlining {
  /** To each reference, by subquery flattening. */
  EVERYWHERE,
  /** To the references in WHERE and ON, by predicate push-down. */
  IN_CONDITIONS,
  NOWHERE;

  /** Returns the lesser kind where SQLite's choice depends on the outer query. */
  static Inlining of(QueryTree query) {
    if (!query.limits().isEmpty()
        || query.selects().stream()
            .anyMatch(each -> each.isValues() || has(each, Inlining::isWindowCall))) {
      return NOWHERE;
    }
    Select select = query.selects().get(0);
    boolean isFlattened =
        query.selects().size() == 1
            && query.orderBy().isEmpty()
            && !select.mergesRows()
            && !select.from().isEmpty()
            && !has(select, Expression::isAggregateCall);
    return isFlattened ? EVERYWHERE : IN_CONDITIONS;
  }

  static boolean isWindowCall(Expression call) {
    return call.clauses().stream().anyMatch(clause -> clause.form() == Form.WINDOW);
  }

  static boolean has(Select select, Predicate<Expression> test) {
    return select.outputs().stream().anyMatch(output -> output.expression().contains(test));
  }
}
