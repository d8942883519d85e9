package dev.lockstep.jdbc.value;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Period;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between Java's amounts of time and the texts of the type INTERVAL. */
final class Intervals {
  /** PostgreSQL's default style, in which nodes return intervals. */
  private static final Pattern TEXT =
      Pattern.compile(
          "(?=.)(?:(?<years>-?\\d{1,8}) years? ?)?(?:(?<months>[+-]?\\d\\d?) mons?"
              + " ?)?(?:(?<days>[+-]?\\d{1,9}) days? ?)?"
              + "(?:(?<sign>[+-]?)(?<hours>\\d{2,10}):(?<minutes>\\d\\d):(?<seconds>\\d\\d(?:\\.\\d{1,9})?))?");

  private Intervals() {}

  static String text(Duration duration) {
    BigDecimal seconds =
        BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
    return seconds.stripTrailingZeros().toPlainString() + " seconds";
  }

  static String text(Period period) {
    return period.toTotalMonths() + " months " + period.getDays() + " days";
  }

  /** Returns null unless the text is an interval without months. A day has 24 hours. */
  static Duration duration(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || number(parts, "years") != 0 || number(parts, "months") != 0) {
      return null;
    }
    Duration days = Duration.ofDays(number(parts, "days"));
    if (parts.group("hours") == null) {
      return days;
    }
    return days.plus(
        Duration.parse(
            "%sPT%sH%sM%sS"
                .formatted(
                    parts.group("sign"),
                    parts.group("hours"),
                    parts.group("minutes"),
                    parts.group("seconds"))));
  }

  /** Returns null unless the text is an interval without a time. */
  static Period period(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || (parts.group("hours") != null && !text.equals("00:00:00"))) {
      return null;
    }
    return Period.of(number(parts, "years"), number(parts, "months"), number(parts, "days"));
  }

  private static int number(Matcher parts, String name) {
    return Integer.parseInt(Objects.requireNonNullElse(parts.group(name), "0"));
  }
}
