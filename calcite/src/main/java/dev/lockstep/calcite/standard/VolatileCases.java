package dev.lockstep.calcite.standard;

import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;

/** Makes a CASE that depends on a value such as {@code random()} choose its branch only once. */
final class VolatileCases {
  private VolatileCases() {}

  /**
   * Applies a translation to each result of a volatile CASE or {@code iif}, or else to the operand
   * itself. The translation then cannot take its format from one branch and its value from another.
   */
  static SqlNode perBranch(SqlNode operand, UnaryOperator<SqlNode> translation) {
    if (!(asCase(operand) instanceof SqlCase choice) || !Volatility.isVolatile(choice)) {
      return translation.apply(operand);
    }
    UnaryOperator<SqlNode> branch =
        result -> SqlUtil.isNullLiteral(result, false) ? result : perBranch(result, translation);
    return new SqlCase(
        Nodes.POS,
        choice.getValueOperand(),
        choice.getWhenOperands(),
        Nodes.list(choice.getThenOperands().stream().map(branch).toList()),
        branch.apply(choice.getElseOperand()));
  }

  private static SqlNode asCase(SqlNode node) {
    return node instanceof SqlCall call
            && call.getOperator().isName("iif", false)
            && call.operandCount() == 3
        ? Template.fill(
            "CASE WHEN ?1 THEN ?2 ELSE ?3 END", call.operand(0), call.operand(1), call.operand(2))
        : node;
  }
}
