package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Operators;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * Helpers for ORDER BY items, which Calcite represents as an expression wrapped in optional
 * COLLATE, DESC, NULLS FIRST or NULLS LAST nodes.
 */
final class OrderItem {
  private OrderItem() {}

  /** Returns the sort expression without COLLATE, DESC, NULLS FIRST or NULLS LAST. */
  static SqlNode expression(SqlNode item) {
    return isModifier(item) ? expression(((SqlBasicCall) item).operand(0)) : item;
  }

  /** Returns the sort expression with its COLLATE, if it has one. */
  static SqlNode collated(SqlNode item) {
    return isModifier(item) && item.getKind() != Operators.COLLATE
        ? collated(((SqlBasicCall) item).operand(0))
        : item;
  }

  /** Returns an ORDER BY item with the same collation and direction, and the given expression. */
  static SqlNode with(SqlNode item, SqlNode expression) {
    if (!isModifier(item)) {
      return expression;
    }
    SqlBasicCall call = (SqlBasicCall) item;
    SqlNode[] operands = call.getOperandList().toArray(SqlNode[]::new);
    operands[0] = with(operands[0], expression);
    return call.getOperator().createCall(Nodes.POS, operands);
  }

  /**
   * Returns the 1-based column position in an item such as {@code ORDER BY 2}, or 0 for other
   * items.
   */
  static int ordinal(SqlNode item) {
    SqlNode expression = expression(item);
    return expression instanceof SqlLiteral literal
            && literal.getKind() == SqlKind.LITERAL
            && literal.getValue() instanceof java.math.BigDecimal number
            && number.scale() <= 0
            && number.precision() < 6
        ? number.intValue()
        : 0;
  }

  static boolean isDescending(SqlNode item) {
    return item.getKind() == SqlKind.DESCENDING
        || (isModifier(item) && isDescending(((SqlBasicCall) item).operand(0)));
  }

  private static boolean isModifier(SqlNode item) {
    return switch (item.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> true;
      default -> item.getKind() == Operators.COLLATE;
    };
  }
}
