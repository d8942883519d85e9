package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Parameters;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rule for the next page of a keyset: {@code a > ? OR (a = ? AND b > ?)}. SQLite would collect
 * and sort all later rows. The implied {@code a >= ?} lets it start in the index, and stop at the
 * LIMIT.
 */
record KeysetBound(Context context, ExpressionLowering expressions) {
  /** Returns the condition that a chain of OR implies, or null if the rule does not apply. */
  @Nullable String impliedBy(List<Bound> alternatives) throws StatementException {
    if (!context.searches(RewriteRule.KEYSET_BOUND)) {
      return null;
    }
    Bound first = alternatives.get(0).ungrouped();
    if (!Conditions.isBinary(first)
        || !Set.of("<", ">").contains(first.name())
        || !(first.operand(0).ungrouped().meaning() instanceof Reference key)
        || key.column().type().isWide()
        || !isConstant(first.operand(1))
        || !StoredColumn.isIndexedIn(first.operand(0), context)) {
      return null;
    }
    // The bound may compare keys, where the ties compare values.
    List<String> bound = expressions.sidesOf(first, "=");
    List<Assumption> assumptions = new ArrayList<>();
    for (Bound alternative : alternatives.subList(1, alternatives.size())) {
      List<String> tie = tieIn(alternative, key);
      if (tie == null || !tie.get(0).equals(bound.get(0))) {
        return null;
      } else if (tie.get(1).equals(bound.get(1))) {
        continue;
      }
      int number = Parameters.numberOf(bound.get(1));
      int other = Parameters.numberOf(tie.get(1));
      if (number == 0 || other == 0) {
        return null;
      }
      assumptions.add(new Assumption.Same(number, other));
    }
    boolean holds = true;
    for (Assumption assumption : assumptions) {
      holds &= context.assumes(assumption);
    }
    return holds && context.applies(RewriteRule.KEYSET_BOUND)
        ? String.join(" " + first.name() + "= ", expressions.sidesOf(first, first.name() + "="))
        : null;
  }

  /**
   * Adds the bound to {@code (a, b) > (?, ?)} if {@code a} compares by a key. SQLite starts in the
   * index only for a row of columns.
   */
  Operand aroundRows(Operand comparison) throws StatementException {
    Bound node = comparison.bound();
    if (!context.searches(RewriteRule.KEYSET_BOUND)
        || !Conditions.isBinary(node)
        || !Set.of("<", "<=", ">", ">=").contains(node.name())
        || !node.operands().stream().allMatch(side -> side.is(Form.ROW))) {
      return comparison;
    }
    List<Bound> first = node.operands().stream().map(side -> side.ungrouped().operand(0)).toList();
    if (!(first.get(0).bare().meaning() instanceof Reference)
        || !isConstant(first.get(1))
        || context.sortKey(Operand.of("", first.get(0).type())) == null
        || !context.applies(RewriteRule.KEYSET_BOUND)) {
      return comparison;
    }
    List<Operand> keys = context.comparisons().compare(node.name(), expressions.allChecked(first));
    return comparison.with(
        "(%s AND %s %s= %s)"
            .formatted(
                comparison.sql(), keys.get(0).sql(), node.name().charAt(0), keys.get(1).sql()),
        comparison.type());
  }

  /** Returns the lowered sides of the alternative's {@code key = constant}, or null. */
  private @Nullable List<String> tieIn(Bound alternative, Reference key) throws StatementException {
    Bound test = Conditions.joinedBy("AND", alternative).get(0).ungrouped();
    return Conditions.isBinary(test)
            && test.name().equals("=")
            && Conditions.isColumnOf(key.source(), test.operand(0))
            && isConstant(test.operand(1))
        ? expressions.sidesOf(test)
        : null;
  }

  private static boolean isConstant(Bound value) {
    return !value.is(Form.ROW)
        && Conditions.isRepeatable(value)
        && !value.contains(
            part -> part.meaning() instanceof Reference || part.form() == Form.COLLATE);
  }
}
