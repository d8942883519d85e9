package dev.lockstep.sql.type.function;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.util.List;
import java.util.function.Predicate;

/** What can be told about an operand of a call without knowing any type. */
final class Operands {
  private Operands() {}

  /** Whether a second evaluation could give another value, or repeat a side effect. */
  static boolean isVolatile(Expression node) {
    if (node.query() != null) {
      return anyPart(node, Operands::varies);
    }
    // SQLite computes identical aggregates once, and sorts once for identical windows.
    if (FunctionTable.isAggregateCall(node)
        && node.clauses().stream().noneMatch(clause -> clause.form() == Form.WINDOW)) {
      return false;
    }
    for (List<Expression> children : List.of(node.operands(), node.clauses())) {
      for (Expression child : children) {
        if (child.form() != Form.WINDOW && isVolatile(child)) {
          return true;
        }
      }
    }
    return varies(node);
  }

  /** Whether all values of a volatile operand have one length, and independent characters. */
  static boolean isRandomDigits(Expression operand) {
    Expression node = operand.ungrouped();
    return node.form() == Form.CALL
        && switch (node.name()) {
          case "gen_random_uuid", "randomblob" ->
              node.operands().stream().noneMatch(Operands::isVolatile);
          case "hex", "lower", "upper" ->
              node.operands().stream().allMatch(Operands::isRandomDigits);
          default ->
              FunctionTable.isCallOf(node, SqlFunction::onlyMeasuresAndCuts)
                  && node.operands().stream()
                      .allMatch(part -> isRandomDigits(part) || !isVolatile(part));
        };
  }

  /** Whether an extra evaluation is harmless, and tells if the next gives a date or a timestamp. */
  static boolean revealsFormat(Expression operand) {
    Expression node = operand.ungrouped();
    boolean chooses =
        node.form() == Form.SEARCHED_CASE
            || node.form() == Form.SIMPLE_CASE
            || node.isCallOf("iif")
            || node.isCallOf("if");
    // The binder gives typed alternatives a common type, but strings keep their formats.
    boolean mixesFormats =
        chooses
            && node.operands().stream()
                    .filter(part -> part.form() == Form.STRING)
                    .map(part -> part.name().length())
                    .distinct()
                    .count()
                > 1;
    return !mixesFormats && !anyPart(node, Operands::hasSideEffect);
  }

  static boolean isNeverNegative(Expression node) {
    return switch (node.form()) {
      case NUMBER -> !node.name().startsWith("-");
      case GROUP -> isNeverNegative(node.operand(0));
      case ARITHMETIC ->
          !node.name().equals("-")
              && isNeverNegative(node.operand(0))
              && (node.name().equals("%") || isNeverNegative(node.operand(1)));
      default -> node.isCallOf("abs") || node.isCallOf("random");
    };
  }

  private static boolean varies(Expression node) {
    return node.form() == Form.NEXT_VALUE || FunctionTable.isCallOf(node, SqlFunction::isVolatile);
  }

  private static boolean hasSideEffect(Expression node) {
    return node.form() == Form.NEXT_VALUE
        || FunctionTable.isCallOf(
            node, function -> function.volatility() == Volatility.SIDE_EFFECT);
  }

  /** Like {@link Expression#contains}, but also looks into subqueries. */
  private static boolean anyPart(Expression root, Predicate<Expression> test) {
    var search =
        new TreeWalker<RuntimeException>() {
          boolean found;

          @Override
          public void expression(Expression node) {
            found |= test.test(node);
            super.expression(node);
          }
        };
    search.expression(root);
    return search.found;
  }
}
