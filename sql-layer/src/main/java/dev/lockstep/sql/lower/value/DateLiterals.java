package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Respells the literals that PostgreSQL reads as dates besides the ISO form. Like PostgreSQL's
 * default DateStyle, it takes {@code 01/02/2026} for the second of January.
 */
public final class DateLiterals {
  private static final Pattern EPOCH = Pattern.compile("(?i)^epoch$");
  private static final List<String> MONTHS =
      List.of(
          "january",
          "february",
          "march",
          "april",
          "may",
          "june",
          "july",
          "august",
          "september",
          "october",
          "november",
          "december");
  private static final String DAY = "(?<day>\\d\\d?)";
  private static final String MONTH = "(?<month>\\d\\d?)";
  private static final String MONTH_NAME = "(?<month>[a-z]{3,9})";
  private static final String YEAR = "(?<year>\\d{4})";
  private static final String LAST_YEAR = "(?<year>\\d{4}|\\d\\d)";

  /** The spellings of a date. Each ends the text, or stands before a time. */
  private static final List<Pattern> DATES =
      Stream.of(
              YEAR + "([/.])" + MONTH + "\\2" + DAY,
              YEAR + "(?<month>\\d\\d)(?<day>\\d\\d)",
              YEAR + "([-/ ])" + MONTH_NAME + "\\2" + DAY,
              MONTH + "([-/.])" + DAY + "\\2" + LAST_YEAR,
              MONTH_NAME + "([-/])" + DAY + "\\2" + LAST_YEAR,
              MONTH_NAME + " " + DAY + ",? " + LAST_YEAR,
              DAY + "([-/ ])" + MONTH_NAME + "\\2" + LAST_YEAR)
          .map(date -> Pattern.compile("(?i) *" + date + "(?= |$)"))
          .toList();

  /** The first of the hundred years that two digits can mean. */
  private static final int FIRST_SHORT_YEAR = 1970;

  private static final Pattern SHORT_OFFSET = Pattern.compile("(:[\\d.]+ ?[+-])(\\d)$");

  private DateLiterals() {}

  /** Returns the ISO form of a literal for a date or timestamp, and any other literal as it is. */
  static Object inIsoForm(Object literal, ColumnType target) {
    SqlType type = SqlType.of(target);
    if (!(literal instanceof String written)
        || !(type.is(SqlType.Kind.DATE) || type.is(SqlType.Kind.TIMESTAMP))) {
      return literal;
    }
    String text = EPOCH.matcher(written).replaceFirst("1970-01-01 00:00Z");
    text = withIsoDate(text);
    return SHORT_OFFSET
        .matcher(text)
        .replaceFirst(offset -> offset.group(1) + "0" + offset.group(2));
  }

  private static String withIsoDate(String text) {
    for (Pattern spelling : DATES) {
      Matcher date = spelling.matcher(text);
      if (date.lookingAt() && month(date.group("month")) > 0) {
        return "%s-%s-%s%s"
            .formatted(
                year(date.group("year")),
                month(date.group("month")),
                date.group("day"),
                text.substring(date.end()));
      }
    }
    return text;
  }

  private static String year(String digits) {
    int sinceFirst = Math.floorMod(Integer.parseInt(digits) - FIRST_SHORT_YEAR, 100);
    return digits.length() > 2 ? digits : Integer.toString(FIRST_SHORT_YEAR + sinceFirst);
  }

  /** Returns the number of a month, or 0 for an unknown name. */
  private static int month(String written) {
    if (Character.isDigit(written.charAt(0))) {
      return Integer.parseInt(written);
    }
    String name = SqlNames.lower(written);
    boolean isShort = name.length() == 3 || name.equals("sept");
    for (int i = 0; i < MONTHS.size(); i++) {
      if (isShort ? MONTHS.get(i).startsWith(name) : MONTHS.get(i).equals(name)) {
        return i + 1;
      }
    }
    return 0;
  }
}
