package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.compute.StandardFunctions;
import dev.lockstep.sql.rewrite.OperandType.Kind;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Rewrites function calls whose out-of-range arguments SQLite and PostgreSQL treat differently. For
 * example, {@code sqrt(-1)} is NULL in SQLite but an error in PostgreSQL.
 */
final class DomainRules {
  private static final String SUBSTRING_BOUND = "lockstep_substring_bound";

  private DomainRules() {}

  /**
   * Wraps a call of a math function so that invalid arguments, as in {@code sqrt(-1)}, cause an
   * error. SQLite alone would return NULL or infinity.
   */
  static Operand finite(Operand call, List<Operand> arguments) {
    String name = call.node().name();
    List<String> values = arguments.stream().map(argument -> "(" + argument.sql() + ")").toList();
    if (!call.isRepeatable()) {
      return call.marked(
          "lockstep_math('" + name + "', " + String.join(", ", values) + ")", call.type());
    }
    String violation =
        "coalesce(abs(%s) = 9e999, %s NOTNULL)".formatted(call.sql(), String.join(" + ", values));
    return call.marked(
        RuntimeCheck.around(call.sql(), violation, StandardFunctions.outsideDomain(name)),
        call.type());
  }

  /**
   * Rewrites {@code substr} and {@code substring} so that a negative start or length does not count
   * backwards, as it would in SQLite. Two forms are left unchanged, because frameworks rely on
   * them:
   *
   * <ul>
   *   <li>{@code substr(s, -n)}, with which they emulate {@code right}
   *   <li>{@code substr(s, 1, n)}, which is empty for a negative n, and with which they emulate
   *       {@code lpad}
   * </ul>
   */
  static void substring(RewriteContext context, Expression call, List<Operand> arguments) {
    Operand start = arguments.get(1);
    boolean hasMinusSign =
        (start.is(Form.SIGN) || start.is(Form.NUMBER))
            && start.node().ungrouped().name().startsWith("-");
    if (call.isCallOf("substr") && (hasMinusSign || Long.valueOf(1).equals(start.literal()))) {
      return;
    }
    for (Operand bound : arguments.subList(1, arguments.size())) {
      if (mayBeNegative(bound.node().ungrouped())) {
        boolean clamps = arguments.size() == 2 && !bound.is(Kind.TEXT);
        context.put(
            bound.with(clamps ? "max(" + bound.sql() + ", 1)" : notNegative(bound), bound.type()));
      }
    }
  }

  private static String notNegative(Operand bound) {
    return bound.isRepeatable() && bound.type().isNumber()
        ? RuntimeCheck.around(
            bound.sql(), "(" + bound.sql() + ") < 0", StandardFunctions.negativeSubstringBound())
        : SUBSTRING_BOUND + "(" + bound.sql() + ")";
  }

  private static boolean mayBeNegative(Expression value) {
    if (value.form() == Form.NUMBER) {
      return value.name().startsWith("-");
    }
    return value.isCallOf("max")
        ? value.operands().stream().allMatch(DomainRules::mayBeNegative)
        : !value.isCallOf(SUBSTRING_BOUND) && !RuntimeCheck.isCheck(value);
  }
}
