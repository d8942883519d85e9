package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an interval that has its units in the text, such as {@code '1 day 12:30:00'}. */
final class IntervalText {
  private static final Pattern PART =
      Pattern.compile(
          "\\s*+(?<sign>[+-]?)\\s*+(?:(?<hours>\\d{1,9}):(?<minutes>[0-5]\\d)(?::(?<seconds>[0-5]\\d))?"
              + "|(?<count>\\d{1,9}(?:\\.\\d{1,9})?)\\s*+(?<unit>[a-z]++))\\s*+");

  private final String text;
  private BigDecimal months = BigDecimal.ZERO;
  private BigDecimal days = BigDecimal.ZERO;
  private BigDecimal millis = BigDecimal.ZERO;

  private IntervalText(String text) {
    this.text = text;
  }

  static Intervals parse(String text) throws InvalidStatementException {
    IntervalText interval = new IntervalText(text);
    Matcher part = PART.matcher(SqlNames.lower(text));
    int position = 0;
    do {
      if (!part.region(position, text.length()).lookingAt()) {
        throw interval.invalid();
      }
      String sign = part.group("sign");
      if (part.group("unit") != null) {
        interval.add(new BigDecimal(sign + part.group("count")), part.group("unit"));
      }
      for (String unit : List.of("hours", "minutes", "seconds")) {
        if (part.group(unit) != null) {
          interval.add(new BigDecimal(sign + part.group(unit)), unit);
        }
      }
      position = part.end();
    } while (position < text.length());
    try {
      return Intervals.of(
          interval.months.longValueExact(),
          interval.days.longValueExact(),
          interval.millis.longValueExact());
    } catch (ArithmeticException fraction) {
      throw interval.invalid();
    }
  }

  private void add(BigDecimal count, String unit) throws InvalidStatementException {
    switch (unit) {
      case "y", "year", "years" -> months = plus(months, count, 12);
      case "mon", "mons", "month", "months" -> months = plus(months, count, 1);
      case "w", "week", "weeks" -> days = plus(days, count, 7);
      case "d", "day", "days" -> days = plus(days, count, 1);
      case "h", "hour", "hours" -> millis = plus(millis, count, 3_600_000);
      case "m", "min", "mins", "minute", "minutes" -> millis = plus(millis, count, 60_000);
      case "s", "sec", "secs", "second", "seconds" -> millis = plus(millis, count, 1_000);
      case "ms", "millisecond", "milliseconds" -> millis = plus(millis, count, 1);
      default -> throw invalid();
    }
  }

  private static BigDecimal plus(BigDecimal sum, BigDecimal count, int factor) {
    return sum.add(count.multiply(BigDecimal.valueOf(factor)));
  }

  private InvalidStatementException invalid() {
    return new InvalidStatementException(
        DateTimes.INVALID_FORMAT,
        "invalid INTERVAL literal: '" + text + "'; write whole units, as in '1 day 12 hours'");
  }
}
