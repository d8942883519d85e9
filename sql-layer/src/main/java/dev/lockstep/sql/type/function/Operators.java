package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.TypeErrors;
import java.util.Map;
import java.util.stream.Collectors;

/** The names under which the catalog lists operators and special forms. */
public final class Operators {
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "~~",
          "LIKE",
          "!~~",
          "NOT LIKE",
          "~~*",
          "ILIKE",
          "!~~*",
          "NOT ILIKE",
          "!=",
          "<>",
          "==",
          "=");

  private Operators() {}

  /** Returns the catalog's name for a node. Those of functions are in lower case, and no others. */
  public static String nameOf(Expression node) {
    if (node.operands().size() > 1
        && node.operand(1).form() == Form.QUANTIFIED
        && node.form() != Form.SIMPLE_CASE) {
      return node.operand(1).name().equals("ALL") ? "ALL" : "ANY";
    }
    return switch (node.form()) {
      case CAST, POSTFIX_CAST, TYPED_LITERAL -> "CAST";
      case SUBSCRIPT -> node.name().isEmpty() ? "[]" : "[:]";
      case ARRAY, INTERVAL, COLLATE, CONDITION, SIMPLE_CASE, SEARCHED_CASE, NEXT_VALUE ->
          node.form().name();
      case CALL -> node.name();
      default -> symbolOf(node);
    };
  }

  /** Returns the usual spelling of an operator. JDBC doubles question marks. */
  public static String symbolOf(Expression operator) {
    return SYNONYMS.getOrDefault(operator.name(), operator.name().replace("??", "?"));
  }

  /**
   * Whether the overflow of an integer operand still shows in the result, as in {@code a * b + c}.
   */
  public static boolean passesOverflowOn(Expression node) {
    return switch (node.form()) {
      case ARITHMETIC, SIGN, GROUP -> true;
      default -> node.isCallOf("sum");
    };
  }

  static StatementException undefined(Application call) {
    boolean takesPattern = call.name().matches("!?~\\*?|(NOT )?SIMILAR TO");
    return switch (takesPattern ? Form.LIKE : call.syntax().form()) {
      case SIGN, BITWISE, ARITHMETIC, CONCATENATION, LIKE ->
          call.size() == 1
              ? TypeErrors.noFunction(call.name(), call.argument(0))
              : TypeErrors.noOperator(call.argument(0), call.name(), call.argument(1));
      default ->
          Refusal.unsupported(
              call.arguments().stream()
                  .map(operand -> operand.type().description())
                  .collect(
                      Collectors.joining(
                          " and ", "the operator " + call.name() + " is not supported for ", "")));
    };
  }
}
