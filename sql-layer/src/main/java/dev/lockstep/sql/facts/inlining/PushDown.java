package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.NamedWindow;
import dev.lockstep.sql.syntax.QueryTree.Nested;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.FunctionTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Which conditions SQLite may move into a subquery, or use to simplify an outer join. */
final class PushDown {
  private PushDown() {}

  /** Whether a condition with this expression may move into one of the scope's sources. */
  static boolean mayMove(Expression expression, Scope scope) {
    return !scope.spansSources(expression)
        && !expression.contains(part ->
            FunctionTable.isVolatileCall(part)
                || part.isAggregateCall()
                || Inlining.isWindowCall(part));
  }

  /**
   * Returns a test of whether a condition on a result column may pass the query's windows. It may
   * if it uses only keys of PARTITION BY.
   */
  static Predicate<Expression> pastWindows(Select select) {
    if (!Inlining.has(select, Inlining::isWindowCall)) {
      return output -> true;
    }
    List<Expression> windows = new ArrayList<>();
    select.windows().stream().map(NamedWindow::definition).forEach(windows::add);
    for (Output output : select.outputs()) {
      windows.addAll(partsOf(output.expression(), Form.WINDOW));
    }
    Set<String> keys = new HashSet<>();
    windows.stream()
        .flatMap(window -> window.operands().stream())
        .filter(key -> key.form() != Form.SORT_KEY)
        .flatMap(key -> partsOf(key, Form.COLUMN).stream())
        .forEach(column -> keys.add(SqlNames.lower(column.name())));
    return output ->
        output.form() == Form.STAR
            ? !keys.isEmpty()
            : partsOf(output, Form.COLUMN).stream()
                .allMatch(column -> keys.contains(SqlNames.lower(column.name())));
  }

  private static List<Expression> partsOf(Expression expression, Form form) {
    List<Expression> parts = new ArrayList<>();
    expression.contains(part -> part.form() == form && !parts.add(part));
    return parts;
  }

  /** Whether the query has a condition that may turn an outer join into an inner one. */
  static boolean filters(Select select) {
    return select.where() != null || select.having() != null || filters(select.from());
  }

  private static boolean filters(List<Join> joins) {
    for (Join join : joins) {
      boolean isInner = !join.isLeftOuter() && !join.isRightOuter();
      if ((isInner && (join.on() != null || join.natural() || !join.using().isEmpty()))
          || (join.source() instanceof Nested nested && filters(nested.joins()))) {
        return true;
      }
    }
    return false;
  }

  /** Whether the ON clause may have a term that moves into the joined subquery. */
  static boolean filtersItsSource(Join join) {
    return join.on() != null && !onlyJoins(join.on());
  }

  private static boolean onlyJoins(Expression grouped) {
    Expression on = grouped.ungrouped();
    if (on.form() == Form.PREDICATE && on.name().equals("AND")) {
      return on.operands().stream().allMatch(PushDown::onlyJoins);
    }
    return on.form() == Form.COMPARISON
        && on.operands().size() == 2
        && on.operands().stream()
            .allMatch(side -> side.form() == Form.COLUMN && side.qualifier() != null)
        && !SqlNames.same(on.operand(0).qualifier(), on.operand(1).qualifier());
  }
}
