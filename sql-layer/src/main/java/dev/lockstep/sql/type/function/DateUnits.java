package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lowers TIMESTAMPADD, TIMESTAMPDIFF and {@code FLOOR(x TO unit)}. PostgreSQL lacks them, so they
 * give the same results in both modes.
 */
final class DateUnits {
  /** A unit as a multiple of one that SQLite's modifiers have. */
  private record Unit(String modifier, BigDecimal factor) {
    Unit(String modifier, String factor) {
      this(modifier, new BigDecimal(factor));
    }

    boolean isOfCalendar() {
      return modifier.equals("months") || modifier.equals("days");
    }

    boolean isBelowSecond() {
      return factor.scale() > 0;
    }
  }

  private static final Map<String, Unit> UNITS =
      Map.of(
          "YEAR", new Unit("months", "12"),
          "QUARTER", new Unit("months", "3"),
          "MONTH", new Unit("months", "1"),
          "WEEK", new Unit("days", "7"),
          "DAY", new Unit("days", "1"),
          "HOUR", new Unit("hours", "1"),
          "MINUTE", new Unit("minutes", "1"),
          "SECOND", new Unit("seconds", "1"),
          "MILLISECOND", new Unit("seconds", "0.001"),
          "MICROSECOND", new Unit("seconds", "0.000001"));

  private static final Map<String, Integer> SECONDS =
      Map.of("days", 86_400, "hours", 3_600, "minutes", 60, "seconds", 1);

  /** The months from ?2 to ?3, without a last one that is incomplete. */
  private static final String WHOLE_MONTHS =
      ("(%1$s - CASE WHEN %1$s > 0 AND %3$s < %2$s THEN 1"
              + " WHEN %1$s < 0 AND %3$s > %2$s THEN -1 ELSE 0 END)")
          .formatted(
              "(strftime('%Y', ?3) - strftime('%Y', ?2)) * 12 + strftime('%m', ?3) - strftime('%m',"
                  + " ?2)",
              "strftime('%d %H:%M:%f', ?2)", "strftime('%d %H:%M:%f', ?3)");

  private DateUnits() {}

  /** Lowers TIMESTAMPADD. A date stays a date, unless the unit is less than a day. */
  static Operand add(Call call) throws StatementException {
    Unit unit = unit(call.application());
    BigDecimal amount = constantAmount(call.node().operand(1).ungrouped(), unit);
    String modifier =
        amount == null
            ? computedAmount(unit) + " || ' " + unit.modifier() + "'"
            : "'" + amount.toPlainString() + " " + unit.modifier() + "'";
    boolean hasFraction = amount == null ? unit.isBelowSecond() : amount.scale() > 0;
    String time = hasFraction ? "%H:%M:%f" : "%H:%M:%S";
    String format =
        "CASE WHEN ?3 LIKE '____-__-__' THEN '%Y-%m-%d"
            + (unit.isOfCalendar() ? "'" : " " + time + "'")
            + (" WHEN ?3 LIKE '__:__:__.%' THEN '%H:%M:%f' WHEN ?3 LIKE '__:__%' THEN '"
                + time
                + "'")
            + (" WHEN ?3 LIKE '%.%' THEN '%Y-%m-%d %H:%M:%f' ELSE '%Y-%m-%d " + time + "' END");
    // Without 'floor', 31 January plus one month would overflow into March.
    String overflow = unit.modifier().equals("months") ? ", 'floor'" : "";
    return inFormatOf(call, 2, "strftime(" + format + ", ?3, " + modifier + overflow + ")");
  }

  /** Returns a literal count in the unit of its modifier, or null if SQLite must compute it. */
  private static @Nullable BigDecimal constantAmount(Bound count, Unit unit) {
    String literal =
        unit.factor().compareTo(BigDecimal.ONE) == 0 ? "-?\\d{1,18}(\\.\\d{1,18})?" : "-?\\d{1,18}";
    if (count.form() != Form.NUMBER || !count.name().matches(literal)) {
      return null;
    }
    BigDecimal amount = new BigDecimal(count.name()).multiply(unit.factor());
    return unit.isBelowSecond()
        ? amount.setScale(3, RoundingMode.DOWN).stripTrailingZeros()
        : amount;
  }

  private static String computedAmount(Unit unit) {
    if (unit.isBelowSecond()) {
      return "(?2 / " + BigDecimal.TEN.pow(unit.factor().scale() - 3) + " / 1000.0)";
    }
    return unit.isOfCalendar() ? "CAST(?2 * " + unit.factor() + " AS INTEGER)" : "?2";
  }

  static Operand difference(Call call) throws StatementException {
    Unit unit = unit(call.application());
    if (unit.isBelowSecond()) {
      throw unsupportedUnit(call.application(), 0);
    }
    String whole =
        unit.modifier().equals("months")
            ? WHOLE_MONTHS
            : "CAST(round(unixepoch(?3, 'subsec') - unixepoch(?2, 'subsec'), 3) AS INTEGER)";
    int divisor = unit.factor().intValue() * SECONDS.getOrDefault(unit.modifier(), 1);
    return call.verbatim(whole + " / " + divisor);
  }

  static Operand floor(Call call) throws StatementException {
    String start =
        switch (call.node().operand(1).name()) {
          case "YEAR" -> "%Y-01-01 00:00:00";
          case "MONTH" -> "%Y-%m-01 00:00:00";
          case "DAY" -> "%Y-%m-%d 00:00:00";
          case "HOUR" -> "%Y-%m-%d %H:00:00";
          case "MINUTE" -> "%Y-%m-%d %H:%M:00";
          case "SECOND" -> "%Y-%m-%d %H:%M:%S";
          default -> throw unsupportedUnit(call.application(), 1);
        };
    return inFormatOf(
        call,
        0,
        "substr(strftime('" + start + "', ?1), 1, CASE WHEN length(?1) <= 10 THEN 10 ELSE 19 END)");
  }

  /**
   * Fills a template that repeats only one operand, and only to tell a date from a timestamp. Any
   * random draw of that operand serves this purpose.
   */
  private static Operand inFormatOf(Call call, int moment, String template)
      throws StatementException {
    if (!Operands.revealsFormat(call.node().operand(moment).written())) {
      return call.verbatim(template);
    }
    List<Operand> values = call.arguments();
    return call.marked(call.fillUnchecked(template, index -> call.enclosed(values.get(index))));
  }

  private static Unit unit(Application call) throws StatementException {
    call.requireSeparators(", ,");
    Unit unit = UNITS.get(call.operand(0).name().replaceFirst("^SQL_TSI_", ""));
    if (unit == null) {
      throw unsupportedUnit(call, 0);
    }
    return unit;
  }

  private static StatementException unsupportedUnit(Application call, int operand) {
    return call.unsupported("the unit " + call.operand(operand).name());
  }
}
