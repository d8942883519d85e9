package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** Makes floating-point operations fail where SQLite would return infinity or NULL. */
final class Floats {
  /** Operations that share one check, such as {@code a * b + c}: their SQL, and their inputs. */
  private record Chain(String sql, List<String> inputs) implements Operand.OtherForms {}

  private Floats() {}

  /** Lowers {@code + - * /} with a floating-point result. A divisor must not be zero. */
  static Operand arithmetic(Bound node, Operand left, Operand right) {
    Chain first = chainOf(left);
    Chain second = chainOf(right);
    Operand result = operation(node, first.sql(), second.sql());
    if (!result.isRepeatable()) {
      return RuntimeCheck.within(operation(node, left.sql(), right.sql()), ValueRange.FINITE);
    }
    List<String> inputs = Stream.concat(first.inputs().stream(), second.inputs().stream()).toList();
    // Infinity minus infinity is NULL in SQLite, so NULL from non-null inputs is an overflow too.
    String violation =
        "coalesce(%s, (%s) NOTNULL)"
            .formatted(
                ValueRange.FINITE.violationSql(result.sql()),
                String.join(") NOTNULL AND (", inputs));
    return result
        .marked(
            RuntimeCheck.around(result.sql(), violation, ValueRange.FINITE.error()), SqlType.REAL)
        .with(new Chain("(" + result.sql() + ")", inputs));
  }

  private static Chain chainOf(Operand operand) {
    return operand.otherForms() instanceof Chain chain
        ? chain
        : new Chain(operand.sql(), List.of(operand.sql()));
  }

  private static Operand operation(Bound node, String left, String right) {
    // Both values may be integers, as in coalesce(weight, 1) / 2.
    String first = node.name().equals("/") ? "CAST(" + left + " AS REAL)" : left;
    return new Operand(node, first + " " + node.name() + " " + right, SqlType.REAL);
  }

  /** Lowers a function that SQLite computes in floating point. */
  static Operand function(Call call) throws StatementException {
    return call.keep(argumentsOf(call));
  }

  static List<Operand> argumentsOf(Call call) throws StatementException {
    return call.arguments().stream().map(call.context().longDecimals()::nearestReal).toList();
  }

  /** Lowers a function that has no value for some arguments, as in {@code sqrt(-1)}. */
  static Operand withinDomain(Call call) throws StatementException {
    List<Operand> arguments = argumentsOf(call);
    Operand plain = call.keep(arguments);
    List<String> values = arguments.stream().map(value -> "(" + value.sql() + ")").toList();
    if (!plain.isRepeatable()) {
      return plain.marked(
          "lockstep_math('" + call.name() + "', " + String.join(", ", values) + ")", SqlType.REAL);
    }
    String violation =
        "coalesce(abs(%s) = 9e999, %s NOTNULL)".formatted(plain.sql(), String.join(" + ", values));
    return plain.marked(
        RuntimeCheck.around(plain.sql(), violation, StandardFunctions.outsideDomain(call.name())),
        SqlType.REAL);
  }
}
