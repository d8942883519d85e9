package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.stream.Collectors;

/** Lowers {@code value operator ANY (array)} or ALL. A test for membership becomes IN. */
record ArrayQuantifier(
    ArrayRules rules, Expression node, Operand value, String operator, boolean all, Operand array) {

  Operand lower() throws StatementException {
    ArrayOperands common =
        ArrayOperands.of(rules, operator, List.of(array), List.of(value), Use.COMPARE);
    String elements = common.array(array);
    if (operator.endsWith("LIKE")) {
      return marked(like(common, elements));
    } else if (TypeRules.isOrdering(operator)) {
      ArrayRules.requireOrder(common.type());
    } else if (!operator.equals("=") && !operator.equals("<>")) {
      throw unsupported("");
    }
    boolean isMembership =
        operator.equals(all ? "<>" : "=")
            && !common.type().ignoresCase()
            && !common.type().holdsJsonb();
    String members = isMembership ? members(common, elements) : null;
    if (members == null) {
      return marked(
          common.call(
              all ? "all" : "any", common.item(value), Coercion.literal(operator), elements));
    }
    // A type marker would hide the condition from SQLite's planner.
    String sql = "((%s) %s (%s))".formatted(common.value(value), all ? "NOT IN" : "IN", members);
    return new Operand(node, sql, OperandType.BOOLEAN);
  }

  /**
   * Returns the right side of IN, or null if a function must search the array or does it faster.
   */
  private String members(ArrayOperands common, String elements) throws StatementException {
    String literal = ArrayOperands.stringIn(elements);
    if (literal != null) {
      try {
        return common.type().elements(literal).stream()
            .map(Coercion::literal)
            .collect(Collectors.joining(", "));
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    } else if (value.adapts() || !fitsSubquery(array)) {
      return null;
    }
    // The inner query keeps the columns of json_each, such as path, from hiding the user's.
    String source =
        elements.startsWith("?")
            ? "json_each(%s)"
            : "(SELECT %s AS lockstep_set), json_each(lockstep_set)";
    return (common.type().holdsBytes() ? "SELECT unhex(value) FROM " : "SELECT value FROM ")
        + source.formatted(common.call("members", elements));
  }

  /** Ranks false, unknown and true as 0, 1 and 2. ANY is then the maximum, and ALL the minimum. */
  private String like(ArrayOperands common, String patterns) throws StatementException {
    if (!OperandType.of(common.type().element()).is(Kind.TEXT) && !common.type().ignoresCase()) {
      throw TypeErrors.noOperator(value, operator, array);
    } else if (!fitsSubquery(value) || !fitsSubquery(array)) {
      throw unsupported(" in this place");
    }
    boolean ignoresCase = operator.endsWith("ILIKE") || common.type().ignoresCase();
    String test =
        "%1$s(lockstep_text) %2$s %1$s(lockstep_glob(value, '\\'))"
            .formatted(
                ignoresCase ? "lockstep_lower" : "", operator.replaceFirst("I?LIKE", "GLOB"));
    // The markers keep a later rewriting, as of a view, from changing the arithmetic.
    String rank = "%s(coalesce(2 * (%s), 1))".formatted(all ? "min" : "max", test);
    String truth = "nullif(coalesce(%s, %s), 1) / 2".formatted(rank, all ? 2 : 0);
    return "(SELECT %s FROM (SELECT %s AS lockstep_text, %s AS lockstep_set), json_each(lockstep_set))"
        .formatted(marked(truth).sql(), common.value(value), common.call("members", patterns));
  }

  /** Whether the operand keeps its meaning when it moves into a subquery. */
  private boolean fitsSubquery(Operand operand) {
    return rules.context.destination != Destination.TABLE
        && !operand
            .node()
            .contains(
                part ->
                    part.isAggregateCall() || part.isVolatileCall() || part.form() == Form.WINDOW);
  }

  private Operand marked(String sql) {
    return new Operand(node, TypeMarker.around(sql, OperandType.BOOLEAN), OperandType.BOOLEAN);
  }

  private StatementException unsupported(String place) {
    return Refusal.unsupported(
        "%s %s is not supported%s; join the conditions with %s"
            .formatted(operator, all ? "ALL" : "ANY", place, all ? "AND" : "OR"));
  }
}
