package dev.lockstep.calcite.standard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlLikeOperator;
import org.apache.calcite.sql.parser.SqlParserUtil;

/**
 * Gives bit operators the precedence that they have in SQLite and PostgreSQL. Calcite reads {@code
 * a - b & 4} as {@code a - (b & 4)}, and would print the latter without its parentheses.
 */
final class BitOperators {
  /** Below addition, which has 40 in Calcite, and above predicates, which have up to 32. */
  private static final int PRECEDENCE = 36;

  private static final Map<String, SqlOperator> CORRECTED =
      Map.of("&", operator("&"), "<<", operator("<<"));
  private static final Set<String> CHAINED = Set.of("||", "*", "/", "%", "+", "-", "&", "<<");

  /** Operands and operators by turns, in the order of the text. */
  private final List<Object> chain = new ArrayList<>();

  private boolean corrected;

  private BitOperators() {}

  /** Regroups a parsed chain of operators. Returns the call itself if nothing needs correcting. */
  static SqlNode regroup(SqlCall call) {
    if (!isChained(call)) {
      return call;
    }
    BitOperators operators = new BitOperators();
    operators.addCall(call);
    return operators.corrected ? operators.tree() : call;
  }

  private SqlNode tree() {
    // Calcite ends the upper bound of "a BETWEEN b AND c << 1" before the shift.
    if (chain.get(0) instanceof SqlCall first
        && first.getKind() == SqlKind.BETWEEN
        && !isParenthesized(first)) {
      chain.set(0, first.operand(2));
      first.setOperand(2, SqlParserUtil.toTree(chain));
      return first;
    }
    // It also reads "a << 1 LIKE b" as "a << (1 LIKE b)".
    if (chain.get(chain.size() - 1) instanceof SqlCall last
        && last.getOperator() instanceof SqlLikeOperator
        && !isParenthesized(last)) {
      chain.set(chain.size() - 1, last.operand(0));
      last.setOperand(0, SqlParserUtil.toTree(chain));
      return last;
    }
    return SqlParserUtil.toTree(chain);
  }

  private void addCall(SqlCall call) {
    SqlOperator operator = CORRECTED.getOrDefault(call.getOperator().getName(), call.getOperator());
    corrected |= operator.getLeftPrec() != call.getOperator().getLeftPrec();
    addOperand(call.operand(0));
    chain.add(new SqlParserUtil.ToTreeListItem(operator, call.operand(1).getParserPosition()));
    addOperand(call.operand(1));
  }

  private void addOperand(SqlNode operand) {
    if (operand instanceof SqlCall call && isChained(call) && !isParenthesized(call)) {
      addCall(call);
    } else {
      chain.add(operand);
    }
  }

  private static boolean isChained(SqlCall call) {
    return call.getOperator() instanceof SqlBinaryOperator operator
        && CHAINED.contains(operator.getName());
  }

  /** Parentheses leave no node in the tree, but count towards the position of their content. */
  private static boolean isParenthesized(SqlCall infix) {
    return !infix.getParserPosition().startsAt(infix.operand(0).getParserPosition());
  }

  private static SqlOperator operator(String symbol) {
    return new SqlBinaryOperator(symbol, SqlKind.OTHER, PRECEDENCE, true, null, null, null);
  }
}
