package dev.lockstep.sql.compute;

import dev.lockstep.sql.value.InvalidValueException;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * {@code lockstep_number(formula, arguments…)} computes a whole expression without rounding in
 * between. The formula is in postfix notation: {@code 'd x * 2 round'} is {@code round(a * b, 2)}.
 *
 * <p>A letter takes the next argument: {@code i} as an integer, {@code d} as a decimal, {@code q}
 * as a decimal that may be a rounded quotient, {@code f} as a floating-point number, and {@code x}
 * as what its value is. A constant with a point is a decimal.
 */
final class Formula {
  private static final int CHARACTERS_MAX = 4000;

  private Formula() {}

  /** No argument is null. The first one is the formula. */
  static Object evaluate(Object[] arguments) throws InvalidValueException {
    if (arguments.length == 0
        || !(arguments[0] instanceof String formula)
        || formula.length() > CHARACTERS_MAX) {
      throw malformed();
    }
    Deque<TypedNumber> stack = new ArrayDeque<>();
    Deque<Object> values = new ArrayDeque<>(Arrays.asList(arguments).subList(1, arguments.length));
    for (String step : formula.split(" ", -1)) {
      stack.push(step(step, stack, values));
    }
    if (stack.size() != 1 || !values.isEmpty()) {
      throw malformed();
    }
    return stack.pop().result();
  }

  private static TypedNumber step(String step, Deque<TypedNumber> stack, Deque<Object> values)
      throws InvalidValueException {
    return switch (step) {
      case "i" -> TypedNumber.ofInteger(pop(values));
      case "d" -> TypedNumber.ofDecimal(pop(values));
      case "q" -> TypedNumber.ofUnscaled(pop(values));
      case "f" -> TypedNumber.ofFloat(pop(values));
      case "x" -> TypedNumber.ofAny(pop(values));
      case "negate" -> pop(stack).negate();
      case "abs" -> pop(stack).abs();
      case "floor" -> pop(stack).toWhole(RoundingMode.FLOOR);
      case "ceil" -> pop(stack).toWhole(RoundingMode.CEILING);
      case "nearest" -> pop(stack).toWhole(RoundingMode.HALF_UP);
      case "round", "trunc" -> {
        TypedNumber digits = pop(stack);
        yield pop(stack)
            .toScale(digits, step.equals("round") ? RoundingMode.HALF_UP : RoundingMode.DOWN);
      }
      case "+", "-", "*", "/", "%" -> {
        TypedNumber right = pop(stack);
        yield pop(stack).apply(step.charAt(0), right);
      }
      case "0", "1", "2", "3", "4", "5", "6" -> TypedNumber.integer(step.charAt(0) - '0');
      default -> step.contains(".") ? TypedNumber.ofDecimal(step) : TypedNumber.ofAny(step);
    };
  }

  private static <T> T pop(Deque<T> stack) throws InvalidValueException {
    if (stack.isEmpty()) {
      throw malformed();
    }
    return stack.pop();
  }

  private static InvalidValueException malformed() {
    return StandardFunctions.invalidArgument("the formula of lockstep_number() is malformed");
  }
}
