package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements the SQL function {@code lockstep_number(formula, arguments…)}, which evaluates an
 * arithmetic expression without rounding intermediate results. The formula is in postfix notation.
 * For example, {@code lockstep_number('d x * 2 round', a, b)} computes {@code round(a * b, 2)}.
 *
 * <p>Each letter stands for the next argument and gives its type: {@code i} for an integer, {@code
 * d} for a decimal, {@code q} for a decimal that may be a rounded quotient, {@code f} for a
 * floating-point number, and {@code x} for the type of the actual value. A constant with a decimal
 * point is a decimal.
 *
 * <p>A quotient is rounded to 15 digits, unless the formula ends in one of two words: {@code
 * digits} returns all digits as a string, and {@code comparand} returns a number for an exact
 * comparison.
 */
final class Formula {
  private static final int CHARACTERS_MAX = 4000;

  /** A rounded result of up to this many digits must not depend on a quotient's lost digits. */
  private static final int CERTAIN_DIGITS_MAX = 10;

  private static final ParseCache<String, List<String>> STEPS =
      new ParseCache<>(formula -> List.of(formula.split(" ", -1)));

  private Formula() {}

  /** Evaluates the formula in {@code arguments[0]} with the remaining arguments as its operands. */
  static Object evaluate(Object[] arguments) throws InvalidValueException {
    List<String> steps = stepsOf(arguments);
    String last = steps.get(steps.size() - 1);
    boolean unrounded = last.equals("digits") || last.equals("comparand");
    List<String> operations = steps.subList(0, steps.size() - (unrounded ? 1 : 0));
    TypedNumber number = compute(operations, arguments, false);
    if (number == null) {
      return null;
    }
    requireCertainRounding(operations, arguments, number, false);
    if (!unrounded || number.kind() == TypedNumber.Kind.FLOAT) {
      return number.result();
    }
    return last.equals("digits")
        ? number.value().stripTrailingZeros().toPlainString()
        : Coercion.comparand(number.value(), ColumnType.NUMERIC, null);
  }

  /**
   * Fails if a rounded result depends on digits that an argument has lost. For example, a view may
   * return 1 / 7.0 with 15 digits as x. The lost digits decide whether {@code floor(x * 7)} is 0 or
   * 1.
   */
  static void requireCertainRounding(
      List<String> steps, Object[] arguments, TypedNumber result, boolean takesScales)
      throws InvalidValueException {
    if (!steps.contains("q")
        || result.approximate()
        || result.value().precision() > CERTAIN_DIGITS_MAX) {
      return;
    }
    List<String> letters =
        steps.stream()
            .filter(step ->
                (step.length() == 1 && Character.isLetter(step.charAt(0))) || step.startsWith("d:"))
            .toList();
    for (int i = 1; i < arguments.length; i++) {
      if (letters.get(i - 1).equals("q") && arguments[i] instanceof Double real) {
        for (BigDecimal bound : TypedNumber.ofUnscaled(real).boundsBeforeRounding()) {
          Object[] varied = arguments.clone();
          varied[i] = bound;
          if (compute(steps, varied, takesScales).value().compareTo(result.value()) != 0) {
            throw new InvalidValueException(
                InvalidValueException.OUT_OF_RANGE,
                "the result depends on more than 15 digits of a quotient; divide last, or round the"
                    + " quotient first");
          }
        }
      }
    }
  }

  /** Returns the words of the formula in the first argument. */
  static List<String> stepsOf(Object[] arguments) throws InvalidValueException {
    if (arguments.length == 0
        || !(arguments[0] instanceof String formula)
        || formula.length() > CHARACTERS_MAX) {
      throw malformed();
    }
    return STEPS.get(formula);
  }

  /**
   * Returns null if an argument is NULL.
   *
   * @param takesScales whether a step may give its result a scale, as in {@code d:2}
   */
  static TypedNumber compute(List<String> steps, Object[] arguments, boolean takesScales)
      throws InvalidValueException {
    List<TypedNumber> stack = new ArrayList<>();
    int next = 1;
    for (String written : steps) {
      int colon = takesScales ? written.indexOf(':') : -1;
      String step = colon < 0 ? written : written.substring(0, colon);
      stack.add(
          switch (step) {
            case "i", "d", "q", "f", "x" -> argument(step, arguments, next++);
            case "negate", "abs", "floor", "ceil", "nearest" -> unary(step, pop(stack));
            case "+", "-", "*", "/", "%", "round", "trunc" -> {
              TypedNumber right = pop(stack);
              yield binary(step, pop(stack), right);
            }
            default -> step.contains(".") ? TypedNumber.ofDecimal(step) : constant(step);
          });
      if (colon >= 0) {
        stack.add(withScale(pop(stack), written.substring(colon + 1)));
      }
    }
    if (stack.size() != 1 || next != arguments.length) {
      throw malformed();
    }
    return stack.get(0);
  }

  private static TypedNumber constant(String text) throws InvalidValueException {
    boolean isDigit = text.length() == 1 && text.charAt(0) >= '0' && text.charAt(0) <= '9';
    return isDigit ? TypedNumber.integer(text.charAt(0) - '0') : TypedNumber.ofAny(text);
  }

  private static TypedNumber withScale(TypedNumber number, String scale)
      throws InvalidValueException {
    TypedNumber scaled = binary("round", number, constant(scale));
    return scaled == null
        ? null
        : new TypedNumber(scaled.kind(), scaled.value(), number.approximate());
  }

  private static TypedNumber argument(String letter, Object[] arguments, int index)
      throws InvalidValueException {
    if (index >= arguments.length) {
      throw malformed();
    }
    Object value = arguments[index];
    if (value == null) {
      return null;
    }
    return switch (letter) {
      case "i" -> TypedNumber.ofInteger(value);
      case "d" -> TypedNumber.ofDecimal(value);
      case "q" -> TypedNumber.ofUnscaled(value);
      case "f" -> TypedNumber.ofFloat(value);
      default -> TypedNumber.ofAny(value);
    };
  }

  private static TypedNumber unary(String step, TypedNumber value) throws InvalidValueException {
    if (value == null) {
      return null;
    }
    return switch (step) {
      case "negate" -> value.negate();
      case "abs" -> value.abs();
      case "floor" -> value.toWhole(RoundingMode.FLOOR);
      case "ceil" -> value.toWhole(RoundingMode.CEILING);
      default -> value.toWhole(RoundingMode.HALF_UP);
    };
  }

  private static TypedNumber binary(String step, TypedNumber left, TypedNumber right)
      throws InvalidValueException {
    if (left == null || right == null) {
      return null;
    }
    return switch (step) {
      case "round" -> left.toScale(right, RoundingMode.HALF_UP);
      case "trunc" -> left.toScale(right, RoundingMode.DOWN);
      default -> left.apply(step.charAt(0), right);
    };
  }

  private static TypedNumber pop(List<TypedNumber> stack) throws InvalidValueException {
    if (stack.isEmpty()) {
      throw malformed();
    }
    return stack.remove(stack.size() - 1);
  }

  static InvalidValueException malformed() {
    return StandardFunctions.invalidArgument("the formula of lockstep_number() is malformed");
  }
}
