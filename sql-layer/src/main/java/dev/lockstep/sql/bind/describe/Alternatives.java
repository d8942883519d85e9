package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.function.Operators;
import dev.lockstep.sql.type.function.Overload;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the operands that an expression hands on unchanged. */
final class Alternatives {
  private Alternatives() {}

  /** Returns the operands of which one becomes the result, or none if the result is computed. */
  static List<Bound> of(Bound node) {
    List<Bound> operands = node.operands();
    if (node.form() == Form.GROUP) {
      return operands;
    } else if (!(node.meaning() instanceof Overload)) {
      return List.of();
    }
    return switch (Operators.nameOf(node.syntax())) {
      case "coalesce", "ifnull", "min", "max", "greatest", "least" -> operands;
      case "COLLATE", "nullif", "likely", "unlikely", "likelihood", "mode" ->
          operands.subList(0, 1);
      case "first_value", "last_value", "nth_value" -> operands.subList(0, 1);
      case "lag", "lead" ->
          operands.size() < 3 ? operands.subList(0, 1) : List.of(operands.get(0), operands.get(2));
      case "SEARCHED_CASE", "iif", "if" -> branches(operands);
      case "SIMPLE_CASE" -> branches(operands.subList(1, operands.size()));
      case "+" -> operands.size() == 1 ? operands : List.of();
      default -> List.of();
    };
  }

  /** Whether a CASE has an ELSE. */
  static boolean isExhaustive(Bound choice) {
    return choice.operands().size() % 2 == (choice.form() == Form.SIMPLE_CASE ? 0 : 1);
  }

  /** Takes pairs of a condition and a value, and perhaps a last value. */
  private static List<Bound> branches(List<Bound> operands) {
    return IntStream.range(0, operands.size())
        .filter(i -> i % 2 == 1 || i == operands.size() - 1)
        .mapToObj(operands::get)
        .toList();
  }
}
