package dev.lockstep.sql.runtime.value;

import static dev.lockstep.sql.runtime.value.Interval.DAY_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.HOUR_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.MINUTE_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.MONTH_DAYS;
import static dev.lockstep.sql.runtime.value.Interval.SECOND_MICROS;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an {@link Interval} in PostgreSQL's input formats, and writes it in its default style. */
public final class IntervalText {
  private static final int CHARACTERS_MAX = 200;
  private static final String NUMBER = "(?:\\d++\\.?\\d*+|\\.\\d++)";

  /** A time, the standard's {@code years-months}, or a number that may have a unit. */
  private static final Pattern PART =
      Pattern.compile(
          "[\\s,]*+(?<sign>[+-]?)\\s*+(?:(?<time>\\d++:[0-5]?\\d(?::[0-5]?\\d)?(?:\\.\\d++)?)(?!\\S)"
              + "|(?<years>\\d++)-(?<months>1[01]|0?\\d)(?!\\S)"
              + ("|(?<count>"
                  + NUMBER
                  + ")(?:\\s*+(?<unit>[a-z]++)|(?<days>(?=\\s++[+-]?\\d++:))|$))"));

  private static final Pattern ISO_8601 =
      Pattern.compile(
          "p(?=.)(?:#y)?(?:#m)?(?:#w)?(?:#d)?(?:t(?=.)(?:#h)?(?:#m)?(?:#s)?)?"
              .replace("#", "(-?" + NUMBER + ")"));
  private static final List<String> ISO_UNITS = List.of("y", "mon", "w", "d", "h", "m", "s");

  private IntervalText() {}

  /** Reads texts such as {@code 1 year 2 mons -3 days +04:05:06} and {@code P1Y2M}. */
  public static Interval parse(String written) throws InvalidValueException {
    if (written.length() > CHARACTERS_MAX) {
      throw malformed();
    }
    String text = SqlNames.lower(written.trim());
    try {
      return text.startsWith("p") ? ofIso(text) : ofParts(text);
    } catch (ArithmeticException e) {
      throw Interval.outOfRange();
    }
  }

  private static Interval ofIso(String text) throws InvalidValueException {
    Matcher counts = ISO_8601.matcher(text);
    if (!counts.matches()) {
      throw malformed();
    }
    Interval sum = Interval.ZERO;
    for (int i = 0; i < ISO_UNITS.size(); i++) {
      String count = counts.group(i + 1);
      sum = count == null ? sum : sum.plus(amount(count, ISO_UNITS.get(i)));
    }
    return sum;
  }

  private static Interval ofParts(String text) throws InvalidValueException {
    int end = text.endsWith(" ago") ? text.length() - " ago".length() : text.length();
    int position = text.startsWith("@") ? 1 : 0;
    Matcher part = PART.matcher(text.substring(0, end).stripTrailing());
    int last = part.regionEnd();
    Interval sum = Interval.ZERO;
    do {
      if (!part.region(position, last).lookingAt()) {
        throw malformed();
      }
      sum = sum.plus(part.group("sign").equals("-") ? unsigned(part).negated() : unsigned(part));
      position = part.end();
    } while (position < last);
    return end < text.length() ? sum.negated() : sum;
  }

  private static Interval unsigned(Matcher part) throws InvalidValueException {
    if (part.group("time") != null) {
      String[] counts = part.group("time").split(":", -1);
      // In 1:30.5, the fraction shows that the last number counts seconds.
      String units = counts.length == 2 && counts[1].contains(".") ? "ms" : "hms";
      Interval time = Interval.ZERO;
      for (int i = 0; i < counts.length; i++) {
        time = time.plus(amount(counts[i], units.substring(i, i + 1)));
      }
      return time;
    } else if (part.group("years") != null) {
      return amount(part.group("years"), "y").plus(amount(part.group("months"), "mon"));
    }
    String implied = part.group("days") == null ? "s" : "d";
    return amount(part.group("count"), Objects.requireNonNullElse(part.group("unit"), implied));
  }

  private static Interval amount(String number, String unit) throws InvalidValueException {
    BigDecimal count = new BigDecimal(number);
    boolean isPlural = unit.length() > 2 && unit.endsWith("s");
    return switch (isPlural ? unit.substring(0, unit.length() - 1) : unit) {
      case "millennium", "millennia", "mil" -> ofYears(times(count, 1000));
      case "century", "centurie", "cent", "c" -> ofYears(times(count, 100));
      case "decade", "dec" -> ofYears(times(count, 10));
      case "year", "yr", "y" -> ofYears(count);
      case "quarter" -> ofMonths(times(count, 3));
      case "month", "mon" -> ofMonths(count);
      case "week", "w" -> ofDays(times(count, 7));
      case "day", "d" -> ofDays(count);
      case "hour", "hr", "h" -> ofMicros(times(count, HOUR_MICROS));
      case "minute", "min", "m" -> ofMicros(times(count, MINUTE_MICROS));
      case "second", "sec", "s" -> ofMicros(times(count, SECOND_MICROS));
      case "millisecond", "msec", "ms" -> ofMicros(times(count, 1000));
      case "microsecond", "usec", "us" -> ofMicros(count);
      default -> throw malformed();
    };
  }

  private static Interval ofYears(BigDecimal years) {
    return ofMonths(times(years, 12).setScale(0, RoundingMode.HALF_EVEN));
  }

  private static Interval ofMonths(BigDecimal months) {
    BigDecimal whole = months.setScale(0, RoundingMode.DOWN);
    return new Interval(whole.intValueExact(), 0, 0)
        .plus(ofDays(times(months.subtract(whole), MONTH_DAYS)));
  }

  private static Interval ofDays(BigDecimal days) {
    BigDecimal whole = days.setScale(0, RoundingMode.DOWN);
    return new Interval(0, whole.intValueExact(), 0)
        .plus(ofMicros(times(days.subtract(whole), DAY_MICROS)));
  }

  private static Interval ofMicros(BigDecimal micros) {
    return new Interval(0, 0, micros.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
  }

  private static BigDecimal times(BigDecimal count, long unit) {
    return count.multiply(BigDecimal.valueOf(unit));
  }

  private static InvalidValueException malformed() {
    return new InvalidValueException(
        InvalidValueException.DATETIME_FORMAT,
        "invalid interval: expected a text like '1 month 2 days 03:00:00'");
  }

  /** Returns the stored form of an interval, and refuses one without a {@link Interval#length}. */
  public static String of(Interval interval) throws InvalidValueException {
    try {
      // The opposite must exist too, because the text has a sign and a magnitude.
      Math.negateExact(interval.negated().length());
    } catch (ArithmeticException e) {
      throw Interval.outOfRange();
    }
    StringJoiner text = new StringJoiner(" ");
    int[] counts = {interval.months() / 12, interval.months() % 12, interval.days()};
    List<String> units = List.of(" year", " mon", " day");
    // Only a positive part that follows a negative one has a plus sign.
    String plus = "";
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] != 0) {
        text.add(
            (counts[i] > 0 ? plus : "") + counts[i] + units.get(i) + (counts[i] == 1 ? "" : "s"));
        plus = counts[i] < 0 ? "+" : "";
      }
    }
    if (interval.micros() != 0 || text.length() == 0) {
      text.add((interval.micros() < 0 ? "-" : plus) + time(Math.abs(interval.micros())));
    }
    return text.toString();
  }

  private static String time(long micros) {
    BigDecimal seconds = BigDecimal.valueOf(micros % MINUTE_MICROS, 6).stripTrailingZeros();
    return twoDigits(BigDecimal.valueOf(micros / HOUR_MICROS))
        + ":"
        + twoDigits(BigDecimal.valueOf(micros / MINUTE_MICROS % 60))
        + ":"
        + twoDigits(seconds);
  }

  private static String twoDigits(BigDecimal number) {
    return (number.compareTo(BigDecimal.TEN) < 0 ? "0" : "") + number.toPlainString();
  }
}
