package dev.lockstep.calcite.standard;

import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * Helpers for ORDER BY items, which Calcite represents as an expression wrapped in optional DESC,
 * NULLS FIRST or NULLS LAST nodes.
 */
final class OrderItem {
  private OrderItem() {}

  /** Returns the sort expression without DESC, NULLS FIRST or NULLS LAST. */
  static SqlNode expression(SqlNode item) {
    return isDirection(item) ? expression(((SqlBasicCall) item).operand(0)) : item;
  }

  /** Returns an ORDER BY item with the same direction and the given expression. */
  static SqlNode with(SqlNode item, SqlNode expression) {
    if (!isDirection(item)) {
      return expression;
    }
    SqlBasicCall call = (SqlBasicCall) item;
    return call.getOperator().createCall(Nodes.POS, with(call.operand(0), expression));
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
        || (isDirection(item) && isDescending(((SqlBasicCall) item).operand(0)));
  }

  private static boolean isDirection(SqlNode item) {
    return switch (item.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> true;
      default -> false;
    };
  }
}
