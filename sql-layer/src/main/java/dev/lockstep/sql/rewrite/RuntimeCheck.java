package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.value.InvalidValueException;

/** Writes and recognizes the {@code CASE} expressions that fail if a condition holds. */
final class RuntimeCheck {
  private static final String FAILURE_TYPE = "LOCKSTEP_NULL";

  private RuntimeCheck() {}

  /**
   * Returns SQL that raises the error if {@code violation} holds, and otherwise yields the value.
   */
  static String around(String value, String violation, InvalidValueException error) {
    // The failure is part of the condition, not a result. The analysis of key ranges can then
    // still trace the value to its column, and a transaction locks no more than without the check.
    return "CASE WHEN CAST(CASE WHEN %s THEN %s END AS %s) THEN NULL ELSE %s END"
        .formatted(violation, error.raisingSql(), FAILURE_TYPE, value);
  }

  /** Returns whether {@link #around} wrote the node, as in a view that was rewritten earlier. */
  static boolean isCheck(Expression node) {
    return node.form() == Form.SEARCHED_CASE
        && node.operand(0).ungrouped().form() == Form.CAST
        && node.operand(0).ungrouped().name().equals(FAILURE_TYPE);
  }
}
