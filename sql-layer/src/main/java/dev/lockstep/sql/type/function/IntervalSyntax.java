package dev.lockstep.sql.type.function;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the standard's intervals with units, such as {@code INTERVAL '1 2:30' DAY TO MINUTE}. */
final class IntervalSyntax {
  private static final List<String> FIELDS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final Pattern AFTER_FIRST_UNIT = Pattern.compile("S?(\\W.*)?$", Pattern.DOTALL);

  private IntervalSyntax() {}

  /** Returns the text of an interval whose amount is a string with units after it, or else null. */
  static @Nullable String textOf(Expression interval) {
    Expression amount = interval.operand(0);
    Expression unsigned = amount.form() == Form.SIGN ? amount.operand(0) : amount;
    if (interval.name().isEmpty() || unsigned.form() != Form.STRING) {
      return null;
    }
    String value = unsigned.name().strip();
    String ago = amount.form() == Form.SIGN && amount.name().equals("-") ? " ago" : "";
    return withUnits(value, firstUnit(value, interval.name())) + ago;
  }

  /** Defines {@code INTERVAL n DAY} as a product. */
  static String product(Application call) {
    // As an argument, a negative number would get parentheses.
    String amount = call.operand(0).form() == Form.NUMBER ? call.operand(0).name() : "?1";
    return "( " + amount + " * lockstep_interval('1 " + unitOf(call.syntax().name()) + "'))";
  }

  private static String unitOf(String fields) {
    return AFTER_FIRST_UNIT.matcher(fields).replaceFirst("");
  }

  /**
   * Returns the unit of the value's first number. As in PostgreSQL, leading fields may be missing.
   */
  private static String firstUnit(String value, String fields) {
    String[] range = fields.split(" TO ", 2);
    String unit = unitOf(range[value.matches("[+-]?[\\d.]+") ? range.length - 1 : 0]);
    if (range.length == 1 && unit.equals("MINUTE") && value.matches("\\d+:\\d+")) {
      return "HOUR";
    }
    return range.length > 1 && unit.equals("DAY") && value.matches("\\d+:\\S+") ? "HOUR" : unit;
  }

  /** Turns {@code '1 2:30' DAY TO MINUTE} into {@code 1 DAY 2 HOUR 30 MINUTE}. */
  private static String withUnits(String value, String firstUnit) {
    String[] numbers = value.split("[- :]", -1);
    int first = FIELDS.indexOf(firstUnit);
    if (first < 0 || numbers[0].isEmpty() || first + numbers.length > FIELDS.size()) {
      return value + " " + firstUnit;
    }
    return IntStream.range(0, numbers.length)
        .mapToObj(i -> numbers[i] + " " + FIELDS.get(first + i))
        .collect(Collectors.joining(" "));
  }
}
