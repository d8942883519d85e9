package dev.lockstep.sql.lower;

import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import java.util.Objects;
import java.util.Set;

/**
 * Adds NULLS FIRST or NULLS LAST to sort keys, so that NULL sorts as the largest value, as in
 * PostgreSQL. Keys that cannot be NULL are left unchanged, because such a clause on any key but the
 * first prevents SQLite from sorting by an index.
 */
final class NullOrder {
  /** The comparisons that are never true if one of their operands is NULL. */
  private static final Set<String> STRICT =
      Set.of("=", "==", "<>", "!=", "<", "<=", ">", ">=", "BETWEEN");

  private NullOrder() {}

  /**
   * Returns the sort key with NULLS LAST appended, or NULLS FIRST for DESC. Returns the key
   * unchanged if it already has a NULLS clause or needs none.
   */
  static Operand explicit(
      RewriteContext context, Expression key, OperandType type, boolean notNull) {
    Detail.Order order = (Detail.Order) key.detail();
    Operand written = context.keep(key, type);
    // Rely on NOT NULL only in a statement that runs now. A view or trigger must still sort
    // correctly if the constraint is dropped later.
    if (order.nulls() != null || (notNull && context.destination == Destination.STATEMENT)) {
      return written;
    }
    return written.with(
        written.sql() + (order.descending() ? " NULLS FIRST" : " NULLS LAST"), type);
  }

  /**
   * Returns whether the condition filters out all rows in which the column is NULL, as {@code a >
   * 0} does for column {@code a}.
   */
  static boolean excludesNull(Expression condition, String qualifier, String column) {
    Expression test = condition.ungrouped();
    if (test.form() == Form.PREDICATE && test.name().equals("AND")) {
      return test.operands().stream().anyMatch(part -> excludesNull(part, qualifier, column));
    }
    return test.form() == Form.COMPARISON
        && STRICT.contains(test.name())
        && test.operands().stream().anyMatch(operand -> isColumn(operand, qualifier, column));
  }

  private static boolean isColumn(Expression operand, String qualifier, String column) {
    return operand.form() == Form.COLUMN
        && Objects.equals(operand.qualifier(), qualifier)
        && SqlNames.same(operand.name(), column);
  }
}
