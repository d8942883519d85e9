package dev.lockstep.importer.csv;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;

/** Parses dates in the form that {@code --date-format} names, or in any unambiguous form. */
final class DateParser implements Spelling {
  /**
   * The {@code --date-format} value for spreadsheet day numbers, which count days since 1899-12-30.
   */
  static final String SERIAL = "serial";

  /** The {@code --date-format} value for storing numeric dates unchanged. */
  static final String NUMBER = "number";

  private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

  /**
   * The smallest accepted day number, 1 March 1900. Spreadsheets disagree on earlier dates, because
   * Excel treats 1900 as a leap year.
   */
  private static final double SERIAL_MIN = 61;

  private static final double SERIAL_MAX = 2_958_466;
  private static final int SECONDS_OF_DAY = 86_400;

  private final String format;
  private final boolean isDay;
  private final DateTimeFormatter formatter;

  /**
   * Creates a parser for a {@code --date-format} value.
   *
   * @param isDay whether the column holds dates, so that a time of midnight is dropped
   * @throws IllegalArgumentException if there is no such format
   */
  DateParser(String format, boolean isDay) {
    this.format = format;
    this.isDay = isDay;
    this.formatter =
        format.equals(SERIAL) || format.equals(NUMBER)
            ? null
            : new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                // Replace 'y' (year of era) with 'u' (year), because strict parsing of 'y' requires
                // an era such as AD in the input.
                .appendPattern(format.replace('y', 'u'))
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
  }

  @Override
  public String read(String text) {
    String given =
        switch (format) {
          case SERIAL -> serial(text);
          case NUMBER -> NumberSpelling.POINT.read(text);
          default -> formatted(text);
        };
    if (given != null) {
      return given;
    }
    String dayFirst = new DateSpelling(false, isDay).read(text);
    return dayFirst != null && dayFirst.equals(new DateSpelling(true, isDay).read(text))
        ? dayFirst
        : null;
  }

  private String formatted(String text) {
    ParsePosition end = new ParsePosition(0);
    try {
      TemporalAccessor parsed = formatter.parse(text, end);
      LocalTime time = parsed.query(TemporalQueries.localTime());
      String rest = text.substring(end.getIndex());
      if (time != null && !rest.isBlank()) {
        return null;
      }
      LocalDate date = parsed.query(TemporalQueries.localDate());
      if (date == null || time == null) {
        return DateSpelling.joined(date, rest, isDay);
      }
      boolean hasZone = parsed.query(TemporalQueries.zone()) != null;
      String offset = hasZone ? ZonedDateTime.from(parsed).getOffset().getId() : "";
      return DateSpelling.joined(
          date, DateTimeFormatter.ISO_LOCAL_TIME.format(time) + offset, isDay);
    } catch (DateTimeException e) {
      return null;
    }
  }

  private String serial(String text) {
    String number = NumberSpelling.POINT.read(text);
    number = number == null ? NumberSpelling.COMMA.read(text) : number;
    double days = number == null ? 0 : Double.parseDouble(number);
    if (days < SERIAL_MIN || days >= SERIAL_MAX) {
      return null;
    }
    long seconds = Math.round(days * SECONDS_OF_DAY);
    return DateSpelling.joined(
        DAY_ZERO.plusDays(seconds / SECONDS_OF_DAY),
        seconds % SECONDS_OF_DAY == 0
            ? null
            : LocalTime.ofSecondOfDay(seconds % SECONDS_OF_DAY)
                .format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT)),
        isDay);
  }
}
