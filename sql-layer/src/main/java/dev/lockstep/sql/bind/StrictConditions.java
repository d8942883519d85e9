package dev.lockstep.sql.bind;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the conditions that no row passes in which a column is NULL, such as {@code a > 0}. */
final class StrictConditions {
  private static final Set<String> STRICT =
      Set.of("=", "==", "<>", "!=", "<", "<=", ">", ">=", "BETWEEN");

  private StrictConditions() {}

  static boolean excludeNull(Expression condition, @Nullable String qualifier, String column) {
    Expression test = condition.ungrouped();
    if (test.form() == Form.PREDICATE && test.name().equals("AND")) {
      return test.operands().stream().anyMatch(part -> excludeNull(part, qualifier, column));
    }
    return test.form() == Form.COMPARISON
        && STRICT.contains(test.name())
        && test.operand(1).form() != Form.QUANTIFIED
        && test.operands().stream().anyMatch(operand -> isColumn(operand, qualifier, column));
  }

  private static boolean isColumn(Expression operand, @Nullable String qualifier, String column) {
    return operand.form() == Form.COLUMN
        && Objects.equals(operand.qualifier(), qualifier)
        && SqlNames.same(operand.name(), column);
  }
}
