package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a filter that a parameter switches off: {@code ? IS NULL OR c = ?}, the same with
 * CASE, and {@code c = coalesce(?, c)}. No index serves these. The variant for a parameter that
 * leaves the filter on has the plain condition.
 */
record OptionalFilter(Context context, ExpressionLowering expressions) {
  /**
   * Returns the SQL for a chain of OR or a CASE, or null if the rule does not apply. The switches
   * stay in the text as constant conditions, so that it keeps its parameters.
   */
  @Nullable String lower(Bound node) throws StatementException {
    if (!context.searches(RewriteRule.OPTIONAL_FILTER)) {
      return null;
    }
    List<Bound> switches = new ArrayList<>();
    List<Bound> filters = new ArrayList<>();
    List<Bound> alternatives = alternativesOf(node);
    for (Bound alternative : alternatives) {
      (whenFalse(alternative.ungrouped()) == null ? filters : switches).add(alternative);
    }
    if (switches.isEmpty()
        || filters.isEmpty()
        || !filters.stream()
            .allMatch(filter ->
                StoredColumn.isIndexedIn(filter, context)
                    || StoredColumn.isInvertedIn(filter, context))) {
      return null;
    }
    boolean isOn = true;
    for (Bound each : switches) {
      isOn &= context.assumes(Objects.requireNonNull(whenFalse(each.ungrouped())));
    }
    return isOn && context.applies(RewriteRule.OPTIONAL_FILTER)
        ? "(NOT %s AND %s)".formatted(anyOf(switches), anyOf(filters))
        : null;
  }

  private String anyOf(List<Bound> conditions) throws StatementException {
    return expressions.allChecked(conditions).stream()
        .map(Operand::sql)
        .collect(Collectors.joining(" OR ", "(", ")"));
  }

  private static List<Bound> alternativesOf(Bound node) {
    if (Conditions.isChain("OR", node)) {
      return Conditions.joinedBy("OR", node);
    }
    // CASE WHEN switch THEN TRUE ELSE filter END
    return node.form() == Form.SEARCHED_CASE
            && node.operands().size() == 3
            && node.operand(2).is(Kind.BOOLEAN)
            && node.operand(1).is(Kind.BOOLEAN)
            && whenFalse(node.operand(0).ungrouped()) != null
            && whenFalse(node.operand(2).ungrouped()) == null
            && !node.operand(2).adapts()
        ? List.of(node.operand(0), node.operand(2))
        : List.of();
  }

  /** Returns the assumption under which a test of a parameter is false, or null for other nodes. */
  private static @Nullable Assumption whenFalse(Bound test) {
    if (test.form() == Form.PREDICATE && test.name().equals("ISNULL")) {
      return notNull(test.operand(0));
    } else if (!Conditions.isEquality(test)) {
      return null;
    } else if (test.name().equals("IS")) {
      return test.operand(1).is(Form.NULL) ? notNull(test.operand(0)) : null;
    }
    for (int side = 0; side < 2; side++) {
      Object literal = test.operand(1 - side).literal();
      if (test.operand(side).is(Form.PARAMETER)
          && (literal instanceof Long || literal instanceof String)) {
        return new Assumption.Differs(numberOf(test.operand(side)), literal);
      }
    }
    return null;
  }

  /** Returns the assumption under which a value is not NULL, or null if there is none. */
  private static @Nullable Assumption notNull(Bound value) {
    Bound node = value.ungrouped();
    if (node.form() == Form.PARAMETER) {
      return new Assumption.NotNull(numberOf(node));
    }
    boolean isCast = node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST;
    return (isCast && node.operand(0).is(Form.PARAMETER)) || node.isCallOf("coalesce")
        ? notNull(node.operand(0))
        : null;
  }

  private static int numberOf(Bound parameter) {
    return Integer.parseInt(parameter.ungrouped().name());
  }

  /**
   * Returns the column of {@code coalesce(?, column)} if the parameter is assumed not to be NULL,
   * or else null. Without that column, the call is a constant that an index can search for.
   */
  @Nullable Bound unusedDefault(Bound call) {
    if (!context.searches(RewriteRule.OPTIONAL_FILTER)
        || !call.isCallOf("coalesce")
        || call.operands().size() != 2) {
      return null;
    }
    Assumption isGiven = notNull(call.operand(0));
    Bound column = call.operand(1);
    return isGiven != null
            && column.is(Form.COLUMN)
            && StoredColumn.isIndexedIn(column, context)
            && context.assumes(isGiven)
            && context.applies(RewriteRule.OPTIONAL_FILTER)
        ? column
        : null;
  }
}
