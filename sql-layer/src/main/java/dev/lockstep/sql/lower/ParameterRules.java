package dev.lockstep.sql.lower;

import static dev.lockstep.sql.function.Rule.AVERAGE;
import static dev.lockstep.sql.function.Rule.CONCAT;
import static dev.lockstep.sql.function.Rule.FORMAT;
import static dev.lockstep.sql.function.Rule.SUM;

import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Follows parameters through expressions. In PostgreSQL, {@code price * ?} is a decimal or a
 * floating-point number, depending on the bound value. Lockstep rewrites a statement once for all
 * values. So a type records the parameters that it depends on, and a place where the rewritten SQL
 * would be wrong for some type of value refuses such values when they are bound.
 */
final class ParameterRules {

  private ParameterRules() {}

  /**
   * Registers the conversions and checks for the parameters among a node's operands. Returns the
   * node's result, with the parameters that its type depends on.
   */
  static Operand follow(
      RewriteContext context, Expression node, List<Operand> operands, Operand result) {

    if (node.form() == Form.PARAMETER) {
      return withType(result, result.type().withParameters(Set.of(Integer.valueOf(node.name()))));
    } else if (FunctionTable.hasRule(node, CONCAT, FORMAT)
        && !FunctionTable.isAggregateCall(node)) {
      operands.stream()
          .filter(operand -> operand.is(Form.PARAMETER))
          .forEach(operand -> context.changeUse(operand.node().ungrouped(), Use.CONCAT));
    } else if (FunctionTable.hasRule(node, SUM, AVERAGE)) {
      return withType(result, dependingOn(operands, result.type()));
    } else if (node.isCallOf("round") && operands.size() == 1) {
      // PostgreSQL rounds a floating-point half to the even neighbour.
      context.restrictParameters(operands.get(0), Rule.NO_FLOATING_POINT);
    } else if (result.calculation() != null && !result.is(Kind.REAL) && isOperator(node)) {
      operands.forEach(operand -> computeWith(context, operand));
      return withType(result, dependingOn(operands, result.type()));
    }
    return result;
  }

  /** Adds the operands' parameters to the type of a result, unless that type is fixed. */
  static OperandType dependingOn(List<Operand> operands, OperandType type) {
    if (!type.is(Kind.ANY) && !type.is(Kind.DECIMAL)) {
      return type;
    }
    Set<Integer> numbers = new TreeSet<>();
    operands.forEach(operand -> numbers.addAll(operand.type().parameters()));
    return type.withParameters(numbers);
  }

  /**
   * Lets {@code lockstep_number()} know whether an operand is a floating-point number. That works
   * for a bare parameter, and within one formula. Elsewhere such a number is refused.
   */
  private static void computeWith(RewriteContext context, Operand operand) {
    boolean keepsType =
        operand.is(Form.PARAMETER)
            ? context.convertParameter(
                operand.node().ungrouped(), ColumnType.NUMERIC, Use.COMPUTE, null)
            : isOperator(operand.node().ungrouped())
                && Calculation.of(operand).equals(operand.calculation());
    if (!keepsType) {
      context.restrictParameters(operand, Rule.NO_FLOATING_POINT);
    }
  }

  private static boolean isOperator(Expression node) {
    return node.form() == Form.ARITHMETIC || node.form() == Form.SIGN || node.isCallOf("abs");
  }

  private static Operand withType(Operand operand, OperandType type) {
    return new Operand(
        operand.node(),
        operand.sql(),
        type,
        operand.calculation(),
        operand.column(),
        operand.constant());
  }
}
