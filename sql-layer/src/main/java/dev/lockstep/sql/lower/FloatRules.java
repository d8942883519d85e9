package dev.lockstep.sql.lower;

import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.text.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes floating-point arithmetic fail on overflow, where SQLite would return infinity. A chain of
 * operations, such as {@code a * b + c}, shares one check, which keeps the SQL short.
 */
final class FloatRules {
  /** The SQL of a chain of operations without its check, and the SQL of the chain's inputs. */
  private record Chain(String sql, List<String> inputs) {}

  private final Map<Span, Chain> chains = new HashMap<>();

  /** Rewrites {@code + - * /} with a floating-point result. A divisor must not be zero. */
  Operand arithmetic(Expression node, Operand left, Operand right) {
    Chain first = chainOf(left);
    Chain second = chainOf(right);
    Operand result = operation(node, first.sql(), second.sql());
    if (!result.isRepeatable()) {
      return RuntimeCheck.within(operation(node, left.sql(), right.sql()), ValueRange.FINITE);
    }
    List<String> inputs = Stream.concat(first.inputs().stream(), second.inputs().stream()).toList();
    chains.put(node.span(), new Chain("(" + result.sql() + ")", inputs));
    // Infinity minus infinity is NULL in SQLite, so NULL from non-null inputs is an overflow too.
    String violation =
        "coalesce(%s, (%s) NOTNULL)"
            .formatted(
                ValueRange.FINITE.violationSql(result.sql()),
                String.join(") NOTNULL AND (", inputs));
    return result.marked(
        RuntimeCheck.around(result.sql(), violation, ValueRange.FINITE.error()), OperandType.REAL);
  }

  private Chain chainOf(Operand operand) {
    return chains.getOrDefault(
        operand.node().ungrouped().span(), new Chain(operand.sql(), List.of(operand.sql())));
  }

  private static Operand operation(Expression node, String left, String right) {
    // Avoid integer division: both values may be integers, as in coalesce(weight, 1) / 2.
    String first = node.name().equals("/") ? "CAST(" + left + " AS REAL)" : left;
    return new Operand(node, first + " " + node.name() + " " + right, OperandType.REAL);
  }
}
