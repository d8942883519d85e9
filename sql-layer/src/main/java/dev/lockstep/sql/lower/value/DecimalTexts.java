package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import java.util.stream.Stream;

/**
 * Turns decimals into texts. No value holds its trailing zeros, so they must follow from the SQL.
 */
public final class DecimalTexts {
  /** A choice among decimals, each of which has its own trailing zeros. */
  public interface Alternatives extends Operand.OtherForms {
    Operand asText() throws StatementException;
  }

  private DecimalTexts() {}

  /** Returns the SQL of the text, or refuses a value whose trailing zeros are unknown. */
  static String of(Operand value, Context context) throws StatementException {
    Bound node = value.node();
    // A message is not stored, so it may lack trailing zeros.
    if (context.isInMessage()) {
      return withScale(value);
    } else if (value.otherForms() instanceof Alternatives choice) {
      return choice.asText().sql();
    } else if (node != null && value.type().scale() < 0 && isPlainNumeric(node)) {
      return withScale(value);
    } else if (node != null
        && value.type().scale() < 0
        && hasKnownScale(node)
        && (value.calculation() != null || value.literal() != null)
        && !value.isVolatile()) {
      return Calculation.of(value).callFor("text");
    }
    TypeErrors.requireFixedScale(value);
    return withScale(value);
  }

  /** Returns the SQL of the text with the zeros that the type declares. */
  static String withScale(Operand value) {
    return "lockstep_digits(%s, %s)"
        .formatted(value.exact().sql(), Math.max(0, value.type().scale()));
  }

  /** Whether a value is read from a table, which has no trailing zeros in a plain NUMERIC. */
  private static boolean isPlainNumeric(Bound value) {
    Bound node = value.ungrouped();
    boolean handsOn =
        node.is(Form.CAST)
            || node.is(Form.POSTFIX_CAST)
            || Stream.of("sum", "min", "max").anyMatch(node::isCallOf);
    return handsOn
        ? node.operands().size() == 1 && isPlainNumeric(node.operand(0))
        : RowRules.isColumn(node) && !node.is(SqlType.Kind.REAL);
  }

  /** Whether a formula gives a value the scale that it has in PostgreSQL. */
  private static boolean hasKnownScale(Bound value) {
    Bound node = value.ungrouped();
    if (node.is(Form.ARITHMETIC) || node.is(Form.SIGN)) {
      return node.operands().stream().allMatch(DecimalTexts::hasKnownScale);
    }
    SqlType type = node.isCallOf("avg") ? node.operand(0).type() : node.type();
    return node.literal() instanceof Number
        || (type.isNumber() && type.scale() >= 0 && !type.hasMixedScale());
  }
}
