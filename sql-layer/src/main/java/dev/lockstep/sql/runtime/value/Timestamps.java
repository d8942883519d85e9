package dev.lockstep.sql.runtime.value;

import static dev.lockstep.sql.runtime.value.InvalidValueException.DATETIME_FORMAT;
import static dev.lockstep.sql.runtime.value.InvalidValueException.DATETIME_OVERFLOW;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses ISO 8601 dates and times, and formats them for storage. A stored timestamp is in UTC and
 * looks like {@code 2026-01-31 23:59:59.120}, with 0, 3, 6 or 9 fractional digits as needed. Such
 * strings sort chronologically. The JDBC driver uses the same format.
 */
public final class Timestamps {
  private static final String DATE = "(?<year>\\d{4})-(?<month>\\d\\d?)-(?<day>\\d\\d?)";
  private static final String TIME =
      "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:\\.(?<fraction>\\d++))?)?";
  private static final String ZONE = " ?(?<zone>[Zz]|UTC|(?<offset>[+-]\\d\\d(?::?\\d\\d){0,2}))?";
  private static final Pattern WITH_DATE = Pattern.compile(DATE + "(?:[ Tt]" + TIME + ")?" + ZONE);
  private static final Pattern WITH_TIME = Pattern.compile("(?:" + DATE + "[ Tt])?" + TIME + ZONE);

  /**
   * A template of the stored timestamp format, with the greatest digit allowed at each position.
   */
  private static final String STORED_SHAPE = "9999-19-39 29:59:59.999999999";

  private static final int DATE_LENGTH = STORED_SHAPE.indexOf(' ');
  private static final int POINT = STORED_SHAPE.indexOf('.');

  private static final int YEAR_MAX = 9999;

  /**
   * The year of PostgreSQL's timestamp epoch. PostgreSQL rounds ties in fractional seconds up from
   * this year on, and down in earlier years.
   */
  private static final int EPOCH_YEAR = 2000;

  private Timestamps() {}

  /** Parses a date or timestamp, and converts it to UTC. */
  public static LocalDateTime parse(String text) throws InvalidValueException {
    if (isStoredDate(text)) {
      return storedDate(text).atStartOfDay();
    } else if (isStored(text, ColumnType.SECOND_SCALE_MAX)) {
      return storedDate(text).atTime(storedTime(text));
    }
    Matcher fields = match(WITH_DATE, text, "2026-01-31 or 2026-01-31 23:59:59");
    LocalDateTime local = date(fields).atTime(time(fields));
    String offset = fields.group("offset");
    try {
      return offset == null ? local : local.minusSeconds(ZoneOffset.of(offset).getTotalSeconds());
    } catch (DateTimeException e) {
      throw new InvalidValueException(DATETIME_OVERFLOW, "there is no such time zone offset");
    }
  }

  private static LocalDate storedDate(String text) {
    return LocalDate.of(digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10));
  }

  private static LocalTime storedTime(String text) {
    int nanos = digits(text, POINT + 1, STORED_SHAPE.length());
    return LocalTime.of(digits(text, 11, 13), digits(text, 14, 16), digits(text, 17, 19), nanos);
  }

  /** Reads a number from a text of the stored shape. Digits beyond its end count as zeros. */
  private static int digits(String text, int start, int end) {
    int number = 0;
    for (int i = start; i < end; i++) {
      number = 10 * number + (i < text.length() ? text.charAt(i) - '0' : 0);
    }
    return number;
  }

  /**
   * Whether the string is a valid timestamp that is already in the storage format, with at most
   * {@code scale} fractional digits. Most bound values pass this test, which is much cheaper than
   * parsing.
   */
  static boolean isStored(String text, int scale) {
    int fraction = text.length() - POINT - 1;
    if (fraction != -1
        && (fraction <= 0
            || fraction > Math.min(scale, ColumnType.SECOND_SCALE_MAX)
            || fraction % 3 != 0
            || text.endsWith("000"))) {
      return false;
    }
    return hasStoredShape(text) && digits(text, 11, 13) < 24;
  }

  /** Whether the string is a valid date in the storage format, {@code YYYY-MM-DD}. */
  static boolean isStoredDate(String text) {
    return text.length() == DATE_LENGTH && hasStoredShape(text);
  }

  /**
   * Whether the string matches a prefix of the template {@link #STORED_SHAPE}, and begins with a
   * valid date.
   */
  private static boolean hasStoredShape(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      char greatest = STORED_SHAPE.charAt(i);
      if (greatest >= '0' && greatest <= '9' ? c < '0' || c > greatest : c != greatest) {
        return false;
      }
    }
    int year = digits(text, 0, 4);
    int month = digits(text, 5, 7);
    int day = digits(text, 8, 10);

    return year >= 1 && month >= 1 && month <= 12 && YearMonth.of(year, month).isValidDay(day);
  }

  /** Whether a text has the form of a date or timestamp. */
  static boolean hasDate(String text) {
    return isStored(text, ColumnType.SECOND_SCALE_MAX) || WITH_DATE.matcher(text.trim()).matches();
  }

  /** Whether a text is a date or timestamp with any offset, also that of UTC. */
  public static boolean namesOffset(String text) {
    return !withoutOffset(text).equals(text);
  }

  /** Returns a date or timestamp without its offset, and any other text unchanged. */
  public static String withoutOffset(String text) {
    if (isStored(text, ColumnType.SECOND_SCALE_MAX)) {
      return text;
    }
    String trimmed = text.trim();
    Matcher fields = WITH_DATE.matcher(trimmed);
    return fields.matches() && fields.group("zone") != null
        ? trimmed.substring(0, fields.start("zone")).trim()
        : text;
  }

  /** Whether a text is a timestamp with an offset other than that of UTC. */
  static boolean hasOffset(String text) {
    Matcher fields = WITH_DATE.matcher(text.trim());
    return fields.matches()
        && fields.group("offset") != null
        && !fields.group("offset").matches("[-+0:]+");
  }

  /** Parses the date in a string, ignoring any time and zone. */
  static LocalDate parseDate(String text) throws InvalidValueException {
    Matcher fields = match(WITH_DATE, text, "2026-01-31");
    return date(fields).atTime(time(fields)).toLocalDate();
  }

  /** Parses the time of day in a string, ignoring any date and zone. */
  static LocalTime parseTime(String text) throws InvalidValueException {
    return time(match(WITH_TIME, text, "23:59:59"));
  }

  private static Matcher match(Pattern pattern, String text, String example)
      throws InvalidValueException {
    Matcher fields = pattern.matcher(text.trim());
    if (!fields.matches()) {
      throw new InvalidValueException(DATETIME_FORMAT, "expected a text like " + example);
    }
    return fields;
  }

  private static LocalDate date(Matcher fields) throws InvalidValueException {
    try {
      return LocalDate.of(number(fields, "year"), number(fields, "month"), number(fields, "day"));
    } catch (DateTimeException e) {
      throw new InvalidValueException(DATETIME_OVERFLOW, "there is no such day");
    }
  }

  private static LocalTime time(Matcher fields) throws InvalidValueException {
    String fraction = fields.group("fraction");
    int nanos = fraction == null ? 0 : Integer.parseInt(fraction + "00000000", 0, 9, 10);
    try {
      return LocalTime.of(
          number(fields, "hour"), number(fields, "minute"), number(fields, "second"), nanos);
    } catch (DateTimeException e) {
      throw new InvalidValueException(DATETIME_OVERFLOW, "there is no such time of day");
    }
  }

  private static int number(Matcher fields, String name) {
    String digits = fields.group(name);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** Rounds the seconds to a number of digits after the point. */
  static LocalDateTime round(LocalDateTime moment, int scale) {
    boolean halfUp = scale >= ColumnType.SECOND_SCALE || moment.getYear() >= EPOCH_YEAR;
    return moment.plusNanos(roundingNanos(moment.getNano(), scale, halfUp));
  }

  /**
   * Rounds a time of day to {@code scale} fractional digits. Fails if the result would be 24:00.
   */
  static LocalTime round(LocalTime time, int scale) throws InvalidValueException {
    long nanos = time.toNanoOfDay() + roundingNanos(time.getNano(), scale, true);
    if (nanos > LocalTime.MAX.toNanoOfDay()) {
      throw new InvalidValueException(DATETIME_OVERFLOW, "the time would be rounded to 24:00:00");
    }
    return LocalTime.ofNanoOfDay(nanos);
  }

  private static int roundingNanos(int nanos, int scale, boolean halfUp) {
    int unit = 1;
    for (int digit = scale; digit < ColumnType.SECOND_SCALE_MAX; digit++) {
      unit *= 10;
    }
    int rest = nanos % unit;
    return rest * 2 > unit || (rest * 2 == unit && halfUp) ? unit - rest : -rest;
  }

  public static String text(LocalDate date) throws InvalidValueException {
    return text(date, LocalTime.MIDNIGHT, DATE_LENGTH);
  }

  public static String text(LocalTime time) {
    return time.getSecond() == 0 && time.getNano() == 0 ? time + ":00" : time.toString();
  }

  public static String text(LocalDateTime moment) throws InvalidValueException {
    int length = STORED_SHAPE.length();
    for (int unit = 1_000; unit <= 1_000_000 && moment.getNano() % unit == 0; unit *= 1_000) {
      length -= 3;
    }
    return text(moment.toLocalDate(), moment.toLocalTime(), moment.getNano() == 0 ? POINT : length);
  }

  /** Fills the start of the stored shape. Queries do this for each row, so it joins no strings. */
  private static String text(LocalDate date, LocalTime time, int length)
      throws InvalidValueException {
    if (date.getYear() < 1 || date.getYear() > YEAR_MAX) {
      throw new InvalidValueException(DATETIME_OVERFLOW, "the year is not between 1 and 9999");
    }
    char[] text = STORED_SHAPE.toCharArray();
    putDigits(text, 0, 4, date.getYear());
    putDigits(text, 5, 7, date.getMonthValue());
    putDigits(text, 8, 10, date.getDayOfMonth());
    putDigits(text, 11, 13, time.getHour());
    putDigits(text, 14, 16, time.getMinute());
    putDigits(text, 17, 19, time.getSecond());
    putDigits(text, POINT + 1, text.length, time.getNano());
    return new String(text, 0, length);
  }

  private static void putDigits(char[] text, int start, int end, int number) {
    int rest = number;
    for (int i = end - 1; i >= start; i--) {
      text[i] = (char) ('0' + rest % 10);
      rest /= 10;
    }
  }
}
