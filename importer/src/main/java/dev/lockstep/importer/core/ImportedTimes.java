package dev.lockstep.importer.core;

import dev.lockstep.sql.runtime.value.Timestamps;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses dates and times in the formats that databases export. SQLite compares dates as strings, so
 * imported values must be stored in the format that the driver uses for parameters, or queries
 * would not match them.
 */
public final class ImportedTimes {
  private static final String CLOCK =
      "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:\\.(?<fraction>\\d{1,9}))?)?"
          + " ?(?<offset>Z|[-+]\\d\\d(?::?\\d\\d){0,2})?";

  private static final Pattern TIME = Pattern.compile(CLOCK);
  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "(?<year>\\d{4})[-/](?<month>\\d\\d?)[-/](?<day>\\d\\d?)(?:[ T]" + CLOCK + ")?");

  private static final int YEAR_MAX = 9999;

  private ImportedTimes() {}

  /**
   * Parses a value for a column of dates, times or timestamps.
   *
   * @return null if the text is no such value, or if a date column would lose a time of day
   */
  public static Temporal parse(String text, ColumnKind kind) {
    return parse(text, kind, true);
  }

  /** Like {@link #parse(String, ColumnKind)}, but ignores a UTC offset such as "+02:00". */
  public static Temporal parseIgnoringOffset(String text, ColumnKind kind) {
    return parse(text, kind, false);
  }

  private static Temporal parse(String text, ColumnKind kind, boolean withOffset) {
    Matcher parts = (kind == ColumnKind.TIME ? TIME : DATE_AND_TIME).matcher(text);
    if (!parts.matches()) {
      return null;
    }
    try {
      LocalTime time = time(parts);
      String offset = withOffset ? parts.group("offset") : null;
      if (kind == ColumnKind.TIME) {
        return offset == null ? time : time.atOffset(ZoneOffset.of(offset));
      }
      LocalDate date =
          LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
      if (kind == ColumnKind.DATE) {
        return time.equals(LocalTime.MIDNIGHT) ? date : null;
      }
      return offset == null
          ? date.atTime(time)
          : date.atTime(time).toInstant(ZoneOffset.of(offset));
    } catch (DateTimeException e) {
      return null;
    }
  }

  /**
   * Formats a date or time as the JDBC driver would store it by default.
   *
   * @param value a result of {@link #parse}
   * @param zone the time zone in which the connection stores instants
   * @return null if an instant falls outside the years 0 to 9999
   */
  public static String storedText(Temporal value, ZoneId zone) {
    if (value instanceof Instant instant) {
      ZonedDateTime zoned = instant.atZone(zone);
      if (zoned.getYear() < 0 || zoned.getYear() > YEAR_MAX) {
        return null;
      }
      // When daylight saving time ends, two instants share a local time. Append the UTC offset to
      // the later instant to tell them apart.
      boolean isRepeated = !zoned.withEarlierOffsetAtOverlap().equals(zoned);
      return storedText(zoned.toLocalDateTime(), zone) + (isRepeated ? zoned.getOffset() : "");
    }
    if (value instanceof LocalDateTime dateTime) {
      return dateTime.toLocalDate() + " " + Timestamps.text(dateTime.toLocalTime());
    }
    if (value instanceof OffsetTime time) {
      return Timestamps.text(time.toLocalTime()) + time.getOffset();
    }
    return value instanceof LocalTime time ? Timestamps.text(time) : value.toString();
  }

  private static LocalTime time(Matcher parts) {
    String fraction = Objects.requireNonNullElse(parts.group("fraction"), "");
    return LocalTime.of(
        number(parts, "hour"),
        number(parts, "minute"),
        number(parts, "second"),
        Integer.parseInt((fraction + "000000000").substring(0, 9)));
  }

  private static int number(Matcher parts, String group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }
}
