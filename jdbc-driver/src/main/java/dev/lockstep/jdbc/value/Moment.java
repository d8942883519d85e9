package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date, a time of day, or both, in the forms that SQLite's date functions use: text like {@code
 * 2026-01-31 23:59:59.123}, optionally with {@code T}, {@code Z} or an offset; seconds or
 * milliseconds since 1970; or a Julian day.
 *
 * @param local the date and time as written; a time alone is on 2000-01-01, as in SQLite
 * @param offset the offset from UTC, or null if the text has none
 */
public record Moment(LocalDateTime local, ZoneOffset offset) {
  /**
   * Matches a date, a time or both, with an optional UTC offset. All quantifiers are possessive, to
   * avoid backtracking on long runs of blanks.
   */
  private static final Pattern TEXT =
      Pattern.compile(
          "\\s*+(?:(\\d{4})-(\\d{2})-(\\d{2}))?+"
              + "(?:[ T]?+\\s*+(\\d{2}):(\\d{2})(?::(\\d{2})(?:\\.(\\d++))?+)?+)?+"
              + "\\s*+(?:([Zz])|([+-])(\\d{2}):?+(?:(\\d{2})(?::(\\d{2}))?+)?+)?+\\s*+");

  private static final LocalDate DATE_OF_A_TIME = LocalDate.of(2000, 1, 1);

  /** Numbers below this bound are epoch seconds (up to the year 5138), larger ones milliseconds. */
  private static final long SECONDS_MAX = 100_000_000_000L;

  /** The Julian day at the end of 9999, the last year that SQLite supports. */
  private static final double JULIAN_DAY_MAX = 5_373_484.5;

  private static final double JULIAN_DAY_OF_1970 = 2_440_587.5;
  private static final long MILLIS_OF_DAY = 86_400_000L;

  /** The instant at which java.util.GregorianCalendar switches from the Julian calendar. */
  private static final long GREGORIAN_MILLIS = -12_219_292_800_000L;

  private static final long MILLIS_OF_SECOND = 1_000;

  /** The lengths of {@code 2026-01-31} and of {@code 23:59:59}. */
  private static final int DATE_CHARACTERS = 10;

  private static final int TIME_CHARACTERS = 8;

  /**
   * The largest supported number of epoch milliseconds. It leaves a margin of one second, so that a
   * Timestamp can round to whole seconds without overflow.
   */
  private static final long MILLIS_MAX = Long.MAX_VALUE - MILLIS_OF_SECOND;

  /** Parses a date, a time or both. Returns null if the text is invalid. */
  public static Moment of(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches() || !isWhole(matcher)) {
      return null;
    }
    try {
      LocalDate date =
          matcher.group(1) == null
              ? DATE_OF_A_TIME
              : LocalDate.of(number(matcher, 1), number(matcher, 2), number(matcher, 3));
      LocalTime time =
          matcher.group(4) == null
              ? LocalTime.MIDNIGHT
              : LocalTime.of(
                  number(matcher, 4), number(matcher, 5), number(matcher, 6), nanos(matcher));
      return new Moment(LocalDateTime.of(date, time), offset(matcher));
    } catch (DateTimeException e) {
      return null;
    }
  }

  /**
   * Returns whether the regex matched a complete value: a date, a time, or a date and a time with a
   * separator between them.
   */
  private static boolean isWhole(Matcher matcher) {
    return matcher.group(4) == null
        ? matcher.group(1) != null
        : matcher.group(1) == null || matcher.start(4) > matcher.end(3);
  }

  /**
   * Interprets a small number as epoch seconds and a large number as epoch milliseconds. Returns
   * null if it is out of range.
   */
  public static Moment of(long number) {
    return number > -SECONDS_MAX && number < SECONDS_MAX ? ofSeconds(number) : ofMillis(number);
  }

  /**
   * Interprets a number as a Julian day if it is in SQLite's range of Julian days, and otherwise as
   * epoch seconds. Returns null if it is out of range.
   */
  public static Moment of(double number) {
    if (number >= 0 && number <= JULIAN_DAY_MAX) {
      return ofJulianDay(number);
    }
    return Math.abs(number) < SECONDS_MAX ? ofMillis(Math.round(number * 1000)) : null;
  }

  /** Converts epoch seconds. Returns null outside the range of {@link Timestamp}. */
  static Moment ofSeconds(long number) {
    return number > -MILLIS_MAX / MILLIS_OF_SECOND && number < MILLIS_MAX / MILLIS_OF_SECOND
        ? of(Instant.ofEpochSecond(number))
        : null;
  }

  /** Converts epoch milliseconds. Returns null outside the range of {@link Timestamp}. */
  static Moment ofMillis(long number) {
    return number > -MILLIS_MAX && number < MILLIS_MAX ? of(Instant.ofEpochMilli(number)) : null;
  }

  /** Converts a Julian day. Returns null outside the range of {@link Timestamp}. */
  static Moment ofJulianDay(double number) {
    double millis = (number - JULIAN_DAY_OF_1970) * MILLIS_OF_DAY;
    return Math.abs(millis) < MILLIS_MAX ? ofMillis(Math.round(millis)) : null;
  }

  static double julianDay(long epochMillis) {
    return epochMillis / (double) MILLIS_OF_DAY + JULIAN_DAY_OF_1970;
  }

  /** Converts a Java date or time object. Returns null for any other object. */
  public static Moment ofTemporal(Object value) {
    if (value instanceof Date date) {
      return new Moment(date.toLocalDate().atStartOfDay(), null);
    }
    if (value instanceof Time time) {
      return new Moment(DATE_OF_A_TIME.atTime(timeOf(time)), null);
    }
    if (value instanceof java.util.Date date) {
      return isJulian(date)
          ? new Moment(local(date, ZoneId.systemDefault()), null)
          : of(date.toInstant());
    }
    if (value instanceof Calendar calendar) {
      return of(calendar.toInstant());
    }
    if (value instanceof LocalDate date) {
      return new Moment(date.atStartOfDay(), null);
    }
    if (value instanceof LocalTime time) {
      return new Moment(DATE_OF_A_TIME.atTime(time), null);
    }
    if (value instanceof OffsetTime time) {
      return new Moment(DATE_OF_A_TIME.atTime(time.toLocalTime()), time.getOffset());
    }
    if (value instanceof LocalDateTime moment) {
      return new Moment(moment, null);
    }
    return value instanceof Temporal temporal && temporal.isSupported(ChronoField.INSTANT_SECONDS)
        ? of(Instant.from(temporal))
        : null;
  }

  /**
   * Returns the wall-clock date and time of a value that has a time zone, such as a {@code
   * ZonedDateTime}. A {@code java.util.Date} is taken to be in the JVM's zone. Returns null for
   * values without a zone, including {@code java.sql.Date} and {@code Time}.
   */
  static LocalDateTime shownBy(Object value) {
    if (value instanceof Date || value instanceof Time) {
      return null;
    }
    if (value instanceof java.util.Date date) {
      return local(date, ZoneId.systemDefault());
    }
    if (value instanceof Calendar calendar) {
      return local(calendar.getTime(), calendar.getTimeZone().toZoneId());
    }
    if (value instanceof OffsetDateTime moment) {
      return moment.toLocalDateTime();
    }
    return value instanceof ZonedDateTime moment ? moment.toLocalDateTime() : null;
  }

  /**
   * Returns the calendar day that the date's {@code toString()} shows. {@link Date#toLocalDate}
   * alone is not enough: it cannot handle BC years, or leap days that exist only in the Julian
   * calendar.
   */
  static LocalDate dateOf(Date date) throws SQLException {
    if (!isJulian(date)) {
      return date.toLocalDate();
    }
    LocalDate local = local(date, ZoneId.systemDefault()).toLocalDate();
    String shown = date.toString();
    if (!local.toString().endsWith(shown.substring(shown.length() - 2))) {
      throw DriverSqlState.INVALID_DATE.exception(shown + " is a date of the Julian calendar only");
    }
    return local;
  }

  /** Converts a time and keeps its milliseconds, which {@link Time#toLocalTime} would drop. */
  static LocalTime timeOf(Time time) {
    int millis = (int) Math.floorMod(time.getTime(), MILLIS_OF_SECOND);
    return time.toLocalTime().withNano(millis * 1_000_000);
  }

  private static Moment of(Instant instant) {
    return new Moment(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), ZoneOffset.UTC);
  }

  private static int number(Matcher matcher, int group) {
    return matcher.group(group) == null ? 0 : Integer.parseInt(matcher.group(group));
  }

  private static int nanos(Matcher matcher) {
    String fraction = matcher.group(7);
    return fraction == null ? 0 : Integer.parseInt((fraction + "000000000").substring(0, 9));
  }

  private static ZoneOffset offset(Matcher matcher) {
    if (matcher.group(8) != null) {
      return ZoneOffset.UTC;
    }
    if (matcher.group(9) == null) {
      return null;
    }
    int seconds = number(matcher, 10) * 3600 + number(matcher, 11) * 60 + number(matcher, 12);
    return ZoneOffset.ofTotalSeconds(matcher.group(9).equals("-") ? -seconds : seconds);
  }

  /** Returns the instant, assuming the given zone if this moment has no offset. */
  public Instant instant(ZoneId zone) {
    return offset != null ? local.toInstant(offset) : local.atZone(zone).toInstant();
  }

  /** Returns the date and time in the given zone, or unchanged if this moment has no offset. */
  public LocalDateTime localIn(ZoneId zone) {
    return offset == null ? local : LocalDateTime.ofInstant(local.toInstant(offset), zone);
  }

  /**
   * Converts this value to a {@code Timestamp}. A value without a UTC offset is interpreted in the
   * given zone, so that the {@code Timestamp} shows the same date and time there. Of two instants
   * with one wall time, this is the earlier.
   */
  public Timestamp timestamp(ZoneId zone) {
    Timestamp timestamp = Timestamp.from(instant(zone));
    return offset != null || local(timestamp, zone).equals(local) ? timestamp : byCalendar(zone);
  }

  /**
   * Converts this value as pgjdbc does. Of two instants with one wall time, it takes the later. An
   * instant before October 1582 keeps its date and time in the given zone, in the Julian calendar.
   */
  public Timestamp timestampAsInPgjdbc(ZoneId zone) {
    if (offset == null) {
      return byCalendar(zone);
    }
    ZoneOffset there = offsetOf(Timestamp.from(instant(zone)), zone);
    return new Moment(localIn(there), null).timestamp(there);
  }

  /** Converts the wall time by the rules of {@link GregorianCalendar}, and ignores the offset. */
  public Timestamp byCalendar(ZoneId zone) {
    GregorianCalendar calendar = new GregorianCalendar(timeZone(zone));
    calendar.clear();
    calendar.set(
        local.getYear(),
        local.getMonthValue() - 1,
        local.getDayOfMonth(),
        local.getHour(),
        local.getMinute(),
        local.getSecond());
    if (local.getYear() < 1) {
      calendar.set(Calendar.ERA, GregorianCalendar.BC);
      calendar.set(Calendar.YEAR, 1 - local.getYear());
    }
    Timestamp timestamp = new Timestamp(calendar.getTimeInMillis());
    timestamp.setNanos(local.getNano());
    return timestamp;
  }

  /**
   * Returns the offset with which a date was made from its wall time. It differs from that of
   * java.time mainly before 1900, where {@link TimeZone} knows no local mean time.
   */
  static ZoneOffset offsetOf(java.util.Date date, ZoneId zone) {
    return zone.normalized() instanceof ZoneOffset fixed
        ? fixed
        : ZoneOffset.ofTotalSeconds(timeZone(zone).getOffset(date.getTime()) / 1000);
  }

  private static TimeZone timeZone(ZoneId zone) {
    // TimeZone would take an id such as UTC+01:00 for GMT.
    return zone.normalized() instanceof ZoneOffset fixed
        ? new SimpleTimeZone(fixed.getTotalSeconds() * 1000, fixed.getId())
        : TimeZone.getTimeZone(zone);
  }

  /**
   * Returns the date and time that a {@link GregorianCalendar} in the given zone shows for a date.
   * This is the inverse of {@link #timestamp}.
   */
  public static LocalDateTime local(java.util.Date date, ZoneId zone) {
    // The calendars change at a local midnight, which is less than a day from that of UTC.
    if (date.getTime() >= GREGORIAN_MILLIS + MILLIS_OF_DAY) {
      // java.sql.Date and java.sql.Time do not support toInstant().
      boolean whole = date instanceof Timestamp;
      return LocalDateTime.ofInstant(
          whole ? date.toInstant() : Instant.ofEpochMilli(date.getTime()), offsetOf(date, zone));
    }
    GregorianCalendar calendar = new GregorianCalendar(timeZone(zone));
    calendar.setTimeInMillis(date.getTime());
    int year = calendar.get(Calendar.YEAR);
    int nanos =
        date instanceof Timestamp timestamp
            ? timestamp.getNanos()
            : calendar.get(Calendar.MILLISECOND) * 1_000_000;
    return LocalDateTime.of(
        LocalDate.of(
                calendar.get(Calendar.ERA) == GregorianCalendar.BC ? 1 - year : year,
                calendar.get(Calendar.MONTH) + 1,
                1)
            .plusDays(calendar.get(Calendar.DAY_OF_MONTH) - 1L),
        LocalTime.of(
            calendar.get(Calendar.HOUR_OF_DAY),
            calendar.get(Calendar.MINUTE),
            calendar.get(Calendar.SECOND),
            nanos));
  }

  /**
   * Returns whether the date is before October 15, 1582. The java.sql classes use the Julian
   * calendar for such dates.
   */
  static boolean isJulian(java.util.Date date) {
    return date.getTime() < GREGORIAN_MILLIS;
  }

  /**
   * Converts this value to an {@code OffsetDateTime}. The given zone is used only if this value has
   * no UTC offset.
   */
  OffsetDateTime offsetIn(ZoneId zone) {
    return offset != null ? local.atOffset(offset) : local.atZone(zone).toOffsetDateTime();
  }

  /**
   * Converts this value to a {@code ZonedDateTime}. The given zone is used only if this value has
   * no UTC offset.
   */
  ZonedDateTime zonedIn(ZoneId zone) {
    return offset != null ? local.atOffset(offset).toZonedDateTime() : local.atZone(zone);
  }

  /**
   * Converts this value to an {@code OffsetTime}. If this value has no UTC offset, uses the offset
   * that the given zone has on this value's date.
   */
  OffsetTime offsetTimeIn(ZoneId zone) {
    return offsetIn(zone).toOffsetTime();
  }

  /**
   * Returns whether {@code text} has exactly the format in which the driver writes this kind of
   * date object. For example, the driver writes a {@code Timestamp} as {@code 2026-01-31 10:00:00},
   * never with a T.
   */
  static boolean isWritten(String text, java.util.Date object) {
    if (object instanceof Date) {
      return text.length() == DATE_CHARACTERS;
    }
    boolean dated = !(object instanceof Time);
    int end = dated ? DATE_CHARACTERS + 1 + TIME_CHARACTERS : TIME_CHARACTERS;
    if (text.length() < end || dated && text.charAt(DATE_CHARACTERS) != ' ') {
      return false;
    }
    int digits = text.length() - end - 1;
    for (int i = end + 1; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    // The driver writes either no fractional seconds or, like Java, whole groups of three digits of
    // which the last is not 000. For example, it writes .120 but never .12 or .120000.
    return digits < 0 || digits > 0 && digits % 3 == 0 && !text.endsWith("000");
  }

  /**
   * Formats a date for storage. Returns null for years outside 0 to 9999, because such dates would
   * not sort correctly as text.
   */
  static String text(LocalDate date) {
    return date.getYear() < 0 || date.getYear() > 9999 ? null : date.toString();
  }

  /** Formats a time of day for storage. */
  static String text(LocalTime time) {
    // LocalTime.toString() omits seconds that are zero, but SQLite's format always includes them.
    String text = time.toString();
    return text.length() == 5 ? text + ":00" : text;
  }

  /** Formats a date and time for storage. Returns null outside the years 0 to 9999. */
  static String text(LocalDateTime moment) {
    String date = text(moment.toLocalDate());
    return date == null ? null : date + " " + text(moment.toLocalTime());
  }
}
