package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An SQL INTERVAL value, as months plus microseconds. Months are kept apart because their length
 * varies. Days are included in {@code micros}, because every day in UTC has 24 hours.
 */
public record CalendarInterval(long months, long micros) {
  public static final long SECOND_MICROS = 1_000_000;
  static final long MINUTE_MICROS = 60 * SECOND_MICROS;
  static final long HOUR_MICROS = 60 * MINUTE_MICROS;
  static final long DAY_MICROS = 24 * HOUR_MICROS;

  private static final int CHARACTERS_MAX = 200;
  private static final Pattern PART =
      Pattern.compile(
          "\\s*(?<sign>[+-]?)(?:(?<hours>\\d+):(?<minutes>[0-5]?\\d)"
              + "(?::(?<seconds>[0-5]?\\d(?:\\.\\d+)?))?"
              + "|(?<count>\\d+(?:\\.\\d+)?)\\s*(?<unit>[a-z]+))");

  /**
   * Parses an interval in one of PostgreSQL's usual formats, such as {@code 1 month 2 days
   * 03:00:00}.
   */
  public static CalendarInterval parse(String text) throws InvalidValueException {
    if (text.length() > CHARACTERS_MAX || text.trim().isEmpty()) {
      throw malformed();
    }
    String lower = SqlNames.lower(text.trim());
    int end = lower.endsWith(" ago") ? lower.length() - " ago".length() : lower.length();
    Matcher part = PART.matcher(lower);
    CalendarInterval sum = new CalendarInterval(0, 0);
    for (int position = 0; position < end; position = part.end()) {
      if (!part.region(position, end).lookingAt()) {
        throw malformed();
      }
      CalendarInterval amount =
          part.group("unit") == null
              ? amount(part.group("hours"), "h")
                  .plus(amount(part.group("minutes"), "m"))
                  .plus(amount(Objects.requireNonNullElse(part.group("seconds"), "0"), "s"))
              : amount(part.group("count"), part.group("unit"));
      sum = sum.plus(part.group("sign").equals("-") ? amount.negate() : amount);
    }
    return end < lower.length() ? sum.negate() : sum;
  }

  private static CalendarInterval amount(String count, String unit) throws InvalidValueException {
    String singular = unit.length() > 2 ? unit.replaceFirst("s$", "") : unit;
    CalendarInterval one =
        switch (singular) {
          case "year", "yr", "y" -> new CalendarInterval(12, 0);
          case "quarter" -> new CalendarInterval(3, 0);
          case "month", "mon" -> new CalendarInterval(1, 0);
          case "week", "w" -> new CalendarInterval(0, 7 * DAY_MICROS);
          case "day", "d" -> new CalendarInterval(0, DAY_MICROS);
          case "hour", "hr", "h" -> new CalendarInterval(0, HOUR_MICROS);
          case "minute", "min", "m" -> new CalendarInterval(0, MINUTE_MICROS);
          case "second", "sec", "s" -> new CalendarInterval(0, SECOND_MICROS);
          case "millisecond", "ms" -> new CalendarInterval(0, 1000);
          case "microsecond", "us" -> new CalendarInterval(0, 1);
          default -> throw malformed();
        };
    return one.times(new BigDecimal(count));
  }

  CalendarInterval plus(CalendarInterval other) throws InvalidValueException {
    try {
      return new CalendarInterval(
          Math.addExact(months, other.months), Math.addExact(micros, other.micros));
    } catch (ArithmeticException e) {
      throw tooLong();
    }
  }

  CalendarInterval negate() throws InvalidValueException {
    return times(BigDecimal.ONE.negate());
  }

  CalendarInterval times(BigDecimal factor) throws InvalidValueException {
    BigDecimal allMonths = factor.multiply(BigDecimal.valueOf(months));
    if (allMonths.stripTrailingZeros().scale() > 0) {
      throw new InvalidValueException(
          Refusal.UNSUPPORTED, "an interval cannot have a fraction of a month; use days");
    }
    BigDecimal allMicros = factor.multiply(BigDecimal.valueOf(micros));
    try {
      return new CalendarInterval(
          allMonths.longValueExact(),
          allMicros.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
    } catch (ArithmeticException e) {
      throw tooLong();
    }
  }

  /** Formats this interval so that {@link #parse} can read it. */
  String text() {
    return months + " months " + micros + " us";
  }

  private static InvalidValueException malformed() {
    return new InvalidValueException(
        InvalidValueException.DATETIME_FORMAT,
        "invalid interval: expected a text like '1 month 2 days 03:00:00'");
  }

  private static InvalidValueException tooLong() {
    return new InvalidValueException(
        InvalidValueException.DATETIME_OVERFLOW, "the interval is out of range");
  }
}
