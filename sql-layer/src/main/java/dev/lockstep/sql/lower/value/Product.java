package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A calculation that only multiplies, or is a single value. Its units need no test of each factor:
 * if the product is small, then so are the units of all factors, or one of them is zero.
 *
 * @param estimate SQL for the value in floating-point arithmetic
 * @param units SQL for an integer, which is the value's units if these have under 15 digits
 */
public record Product(String estimate, String units) {
  /** Returns null if the calculation is no product of values with units. */
  public static @Nullable Product of(Calculation calculation) {
    if (calculation.units() == null || !calculation.repeatable()) {
      return null;
    }
    List<String> values = new ArrayList<>();
    List<String> units = new ArrayList<>();
    Iterator<String> arguments = calculation.arguments().iterator();
    for (String step : calculation.formula().split(" ", -1)) {
      if (step.equals("i")) {
        String value = "(" + arguments.next() + ")";
        values.add(value);
        units.add(value);
      } else if (step.startsWith("d:")) {
        String value = arguments.next();
        int scale = Integer.parseInt(step.substring("d:".length()));
        values.add("(" + value + ")");
        units.add(Calculation.unitsOf(value, SqlType.decimal(scale, SqlType.UNBOUNDED)));
      } else if (step.matches("-?\\d+\\.?\\d*")) {
        values.add(step);
        units.add(new BigDecimal(step).unscaledValue().toString());
      } else if (!step.equals("*")) {
        return null;
      }
    }
    String all = String.join(" * ", units);
    return new Product(
        String.join(" * ", values), units.size() == 1 ? all : "CAST(" + all + " AS INTEGER)");
  }
}
