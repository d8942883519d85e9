package dev.lockstep.calcite.standard;

import dev.lockstep.sql.error.InvalidStatementException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;

/** Makes a CASE that depends on a value such as {@code random()} choose its branch only once. */
final class VolatileCases {
  private VolatileCases() {}

  /**
   * Restores {@code CASE x WHEN 1 … WHEN 2 …} for a volatile x. Calcite's parser expands it to
   * {@code CASE WHEN x = 1 … WHEN x = 2 …}, in which all copies of x have the same position.
   *
   * @throws InvalidStatementException for a list like {@code WHEN 1, 2}, which SQLite lacks
   */
  static void restoreOperand(SqlCase choice) throws InvalidStatementException {
    List<SqlNode> conditions = choice.getWhenOperands();
    if (choice.getValueOperand() != null
        || conditions.size() < 2
        || !conditions.stream().allMatch(when -> when.isA(Set.of(SqlKind.EQUALS, SqlKind.IN)))) {
      return;
    }
    SqlNode first = side(conditions.get(0), 0);
    if (first.getParserPosition().equals(side(conditions.get(1), 0).getParserPosition())
        && Volatility.isVolatile(first)) {
      if (conditions.stream().anyMatch(when -> when.getKind() == SqlKind.IN)) {
        throw Volatility.refusal("case");
      }
      choice.setOperand(0, first);
      choice.setOperand(1, Nodes.list(conditions.stream().map(when -> side(when, 1)).toList()));
    }
  }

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

  private static SqlNode side(SqlNode comparison, int index) {
    return ((SqlCall) comparison).operand(index);
  }
}
