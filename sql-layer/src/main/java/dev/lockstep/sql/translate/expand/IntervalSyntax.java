package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Words;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Spells INTERVAL as a call, which the binder then implements. */
final class IntervalSyntax {
  private static final List<String> FIELDS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final Pattern AFTER_FIRST_UNIT = Pattern.compile("S?(\\W.*)?$", Pattern.DOTALL);

  private IntervalSyntax() {}

  static String of(Expression interval, EditedText text) {
    String unit = unitOf(interval.name());
    Expression amount = interval.operand(0);
    Expression unsigned = amount.form() == Form.SIGN ? amount.operand(0) : amount;
    if (unit.isEmpty()) {
      return ofValue(text.current(amount.span()));
    } else if (unsigned.form() == Form.STRING) {
      String value = unsigned.name().strip();
      String ago = amount.form() == Form.SIGN && amount.name().equals("-") ? " ago" : "";
      return ofValue(Words.string(withUnits(value, firstUnit(value, interval.name())) + ago));
    }
    return "( " + text.current(amount.span()) + " * " + ofValue("'1 " + unit + "'") + ")";
  }

  static String ofValue(String sql) {
    return "lockstep_interval(" + sql + ")";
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
