package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.Rule;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.math.BigDecimal;
import java.util.List;

/**
 * Keeps booleans and numbers apart, as PostgreSQL does. The exception is the constants 0 and 1,
 * which the SQLite dialects of Hibernate and jOOQ write for FALSE and TRUE.
 */
final class BooleanRules {
  private BooleanRules() {}

  /**
   * Returns whether a type is BOOLEAN, or that of an expression like {@code CASE … THEN 1 ELSE 0
   * END}.
   */
  static boolean isTruthValue(OperandType type) {
    return type.isInteger() && type.magnitude().compareTo(BigDecimal.ONE) <= 0;
  }

  /** Returns whether one type is BOOLEAN and the other is a number that is no truth value. */
  static boolean clash(OperandType one, OperandType other) {
    OperandType number = one.is(Kind.BOOLEAN) ? other : one;
    return (one.is(Kind.BOOLEAN) || other.is(Kind.BOOLEAN))
        && number.isNumber()
        && !isTruthValue(number);
  }

  /** Refuses arithmetic on booleans, such as {@code paid + 1} or {@code sum(paid)}. */
  static void checkOperands(Expression node, List<Operand> operands) throws StatementException {
    boolean computes =
        node.form() == Form.ARITHMETIC || FunctionTable.hasRule(node, Rule.SUM, Rule.AVERAGE);
    for (Operand operand : operands) {
      if (computes && operand.is(Kind.BOOLEAN)) {
        throw TypeErrors.mismatch(operand, "a number; cast it to INTEGER");
      }
    }
  }
}
