package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.Objects;

/**
 * Decides conditions that compare constant texts, as with TG_OP. A branch for another event or
 * table is then left out, with all that could not be folded in it.
 */
public final class ConstantConditions {

  private ConstantConditions() {}

  /** Returns the value of a condition, or null if it is not known. */
  public static Boolean valueOf(Expression condition) {
    Expression node = condition.ungrouped();
    if (node.form() == Form.COMPARISON && node.name().matches("=|<>|!=|IN|NOT IN")) {
      List<String> texts = node.operands().stream().map(ConstantConditions::text).toList();
      return texts.stream().anyMatch(Objects::isNull)
          ? null
          : (texts.lastIndexOf(texts.get(0)) > 0) == node.name().matches("=|IN");
    } else if (node.form() == Form.PREDICATE && node.name().matches("AND|OR")) {
      Boolean decisive = node.name().equals("OR");
      List<Boolean> sides = node.operands().stream().map(ConstantConditions::valueOf).toList();
      if (sides.contains(decisive)) {
        return decisive;
      }
      return sides.stream().anyMatch(Objects::isNull) ? null : !decisive;
    }
    return null;
  }

  private static String text(Expression value) {
    Expression node = value.ungrouped();
    if (node.form() == Form.CAST && node.name().equals("TEXT")) {
      return text(node.operand(0));
    }
    return node.form() == Form.STRING ? node.name() : null;
  }
}
