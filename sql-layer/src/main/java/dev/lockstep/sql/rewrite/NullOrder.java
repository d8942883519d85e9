package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.rewrite.RewriteContext.Destination;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import java.util.Objects;
import java.util.Set;

/**
 * Sorts NULL after all values, as PostgreSQL does. SQLite can take that order from an index only
 * for the first sort key, so keys that are never NULL stay as written and keep their plans.
 */
final class NullOrder {
  /** The comparisons that are never true if one of their operands is NULL. */
  private static final Set<String> STRICT =
      Set.of("=", "==", "<>", "!=", "<", "<=", ">", ">=", "BETWEEN");

  private NullOrder() {}

  /** Returns a sort key with the NULLS clause that it needs. */
  static Operand explicit(
      RewriteContext context, Expression key, OperandType type, boolean notNull) {
    Operand written = context.keep(key, type);
    // A view or trigger can outlive a column's NOT NULL.
    if (key.name().equals("NULLS") || (notNull && context.destination == Destination.STATEMENT)) {
      return written;
    }
    return written.with(
        written.sql() + (key.name().equals("DESC") ? " NULLS FIRST" : " NULLS LAST"), type);
  }

  /** Whether a condition rejects every row in which a column is NULL. */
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
