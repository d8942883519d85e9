package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.WideDecimal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** The functions whose arguments and results are {@link WideDecimal}s. */
public final class DecimalFamily {
  /** Always fails. It is called for a long value in a foreign key that cannot compare it. */
  public static final String REFUSE_KEY = "lockstep_refuse_long_key";

  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.LONG_DECIMALS)
          .scalar("lockstep_exact", FunctionFamily.VARIADIC, DecimalFamily::evaluate)
          .strict(
              "lockstep_decimal_of_key",
              1,
              a -> WideDecimal.stored(WideDecimal.ofKey(FunctionFamily.text(a[0]))))
          .strict(REFUSE_KEY, 1, DecimalFamily::refuseKey)
          .scalar("lockstep_decimal_max", FunctionFamily.VARIADIC, a -> extreme(a, 1))
          .scalar("lockstep_decimal_min", FunctionFamily.VARIADIC, a -> extreme(a, -1))
          .running("lockstep_decimal_sum_agg", () -> new DecimalSum(false))
          .running("lockstep_decimal_rounded_sum_agg", () -> new DecimalSum(true));

  private DecimalFamily() {}

  /**
   * Evaluates a {@link Formula} whose last word says what is wanted: the {@code value}, its {@code
   * head}, {@code tail} or {@code key}, or its {@code text} with trailing zeros. The word {@code
   * rounded} before it keeps 15 digits where {@code lockstep_number()} does, unless an argument has
   * more. A step may give its result a scale, as in {@code d:2}.
   */
  private static Object evaluate(Object[] arguments) throws InvalidValueException {
    List<String> steps = Formula.stepsOf(arguments);
    int last = steps.size() - 1;
    boolean rounds = last > 0 && steps.get(last - 1).equals("rounded");
    List<String> operations = steps.subList(0, rounds ? last - 1 : last);
    TypedNumber number = Formula.compute(operations, arguments, true);
    if (number == null) {
      return null;
    }
    for (int i = 1; i < arguments.length; i++) {
      rounds &= !(arguments[i] instanceof String);
    }
    if (rounds) {
      Formula.requireCertainRounding(operations, arguments, number, true);
    }
    // A bound floating-point number makes the result one.
    boolean isFloat = number.kind() == TypedNumber.Kind.FLOAT;
    BigDecimal value = number.decimal(rounds);
    if (value.scale() > WideDecimal.DIGITS_MAX) {
      // Repeated products, as in a recursive query, gain places without end.
      value = value.setScale(WideDecimal.DIGITS_MAX, RoundingMode.HALF_UP);
    }
    return switch (steps.get(last)) {
      case "value" -> isFloat ? number.result() : WideDecimal.stored(value);
      case "head" -> isFloat ? number.result() : WideDecimal.head(value);
      case "tail" -> WideDecimal.tail(value);
      case "key" -> WideDecimal.key(value);
      case "text" -> value.toPlainString();
      default -> throw Formula.malformed();
    };
  }

  private static Object refuseKey(Object[] arguments) throws InvalidValueException {
    throw new InvalidValueException(
        InvalidValueException.OUT_OF_RANGE,
        "a number of more than 15 digits does not fit the other column of its foreign key;"
            + " give both columns the same type with ALTER COLUMN … TYPE");
  }

  /** Returns the greatest ({@code direction} 1) or least (-1) of the values that are not NULL. */
  private static Object extreme(Object[] values, int direction) throws InvalidValueException {
    Object best = null;
    for (Object value : values) {
      if (value != null
          && (best == null || Decimals.of(value).compareTo(Decimals.of(best)) == direction)) {
        best = value;
      }
    }
    return best;
  }
}
