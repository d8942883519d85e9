package dev.lockstep.importer.csv;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses dates in the forms that people write.
 *
 * @param isMonthFirst whether 02/03/2026 is in February. Other forms are unambiguous
 * @param isDay whether the column holds dates, so that a time of midnight is dropped
 */
record DateSpelling(boolean isMonthFirst, boolean isDay) implements Spelling {
  private static final int CHARS_MAX = 64;

  /** The ISO form, which is passed on unchanged. */
  private static final Pattern STORED =
      Pattern.compile(
          "([0-9]{4})-([0-9]{2})-([0-9]{2})"
              + "(?:[ T]([0-9]{2}:[0-9]{2}(?::[0-9]{2}(?:\\.[0-9]+)?)?)"
              + " ?(?:Z|[-+][0-9]{2}(?::?[0-9]{2}){0,2})?)?");

  private static final String REST = "(?:(?:[T,]| ) ?([0-9].*))?";
  private static final Pattern YEAR_FIRST =
      Pattern.compile(
          "([0-9]{4})(?:([-/.]) ?([0-9]{1,2})\\2 ?([0-9]{1,2})\\.?|年([0-9]{1,2})月([0-9]{1,2})日)"
              + REST);
  private static final Pattern YEAR_LAST =
      Pattern.compile("([0-9]{1,2})([-/.]) ?([0-9]{1,2})\\2 ?([0-9]{4})" + REST);
  private static final Pattern DAY_AND_NAME =
      Pattern.compile(
          "([0-9]{1,2})(?:\\.|st|nd|rd|th|er|º)?[- ]?(?:de )?(\\p{L}+)\\.?,?[- ]?(?:de )?([0-9]{4})"
              + REST);
  private static final Pattern NAME_AND_DAY =
      Pattern.compile("(\\p{L}+)\\.?[- ]([0-9]{1,2})(?:st|nd|rd|th)?,?[- ]([0-9]{4})" + REST);

  /**
   * Matches a numeric date that SQLite's date functions can handle: seconds or milliseconds since
   * 1970, or a Julian day.
   */
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{6,18}(?:\\.[0-9]*)?");

  /** Dates without separators, such as 251231, 31122025 and 20251231103000. */
  private static final Pattern DIGITS_OF_DAY =
      Pattern.compile(
          "[0-9]{6}|[0-9]{8}|(?:19|20)[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9][0-2][0-9](?:[0-5][0-9]){1,2}");

  @Override
  public String read(String text) {
    if (text.length() > CHARS_MAX) {
      return null;
    }
    Matcher stored = STORED.matcher(text);
    if (stored.matches()) {
      boolean exists =
          date(stored.group(1), stored.group(2), stored.group(3)) != null
              && (stored.group(4) == null || TimeText.read(stored.group(4)) != null);
      return exists ? text : null;
    }
    if (NUMBER.matcher(text).matches()) {
      return DIGITS_OF_DAY.matcher(text).matches() ? null : text;
    }
    return written(text.replace('\u00A0', ' ').replace('\u202F', ' '));
  }

  private String written(String text) {
    Matcher parts = YEAR_FIRST.matcher(text);
    if (parts.matches()) {
      boolean signs = parts.group(2) == null;
      return joined(
          date(parts.group(1), parts.group(signs ? 5 : 3), parts.group(signs ? 6 : 4)),
          parts.group(7),
          isDay);
    }
    parts = YEAR_LAST.matcher(text);
    if (parts.matches()) {
      boolean monthFirst = isMonthFirst && !parts.group(2).equals(".");
      return joined(
          date(parts.group(4), parts.group(monthFirst ? 1 : 3), parts.group(monthFirst ? 3 : 1)),
          parts.group(5),
          isDay);
    }
    parts = DAY_AND_NAME.matcher(text);
    if (parts.matches()) {
      return joined(named(parts.group(3), parts.group(2), parts.group(1)), parts.group(4), isDay);
    }
    parts = NAME_AND_DAY.matcher(text);
    return parts.matches()
        ? joined(named(parts.group(3), parts.group(1), parts.group(2)), parts.group(4), isDay)
        : null;
  }

  @Override
  public String option() {
    return isMonthFirst ? "--date-format MM/dd/yyyy" : "--date-format dd/MM/yyyy";
  }

  private static LocalDate named(String year, String month, String day) {
    return date(year, String.valueOf(MonthNames.month(month)), day);
  }

  private static LocalDate date(String year, String month, String day) {
    try {
      return LocalDate.of(Integer.parseInt(year), Integer.parseInt(month), Integer.parseInt(day));
    } catch (DateTimeException e) {
      return null;
    }
  }

  /**
   * Formats a date and an optional time, as in {@code 2026-01-31 10:00:00}. Returns null if the
   * date is null or the time cannot be parsed.
   *
   * @param time the time as written in the file; null or empty if there is none
   * @param isDay whether to omit a time of midnight
   */
  static String joined(LocalDate date, String time, boolean isDay) {
    if (date == null || time == null || time.isBlank()) {
      return date == null ? null : date.toString();
    }
    String read = TimeText.read(time.strip());
    if (read == null) {
      return null;
    }
    return isDay && read.equals("00:00:00") ? date.toString() : date + " " + read;
  }
}
