package dev.lockstep.jdbc.value;

import dev.lockstep.protocol.BoundInstant;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;

/**
 * Finds the day of an instant in the standard SQL mode. Instants are stored in UTC, but as with
 * PostgreSQL's driver, their day is that of the JVM's time zone or of a given {@link Calendar}.
 */
public final class Instants {
  private Instants() {}

  /** Returns the day of an instant, and any other value unchanged. */
  public static Object asDay(Object value) {
    LocalDateTime local = localTime(value, ZoneId.systemDefault());
    return local == null ? value : local.toLocalDate();
  }

  /**
   * Adds the day to a converted parameter, if the application has bound an instant.
   *
   * @param converted the result of {@link Parameters#of} for {@code value}
   */
  static Object withDay(Object value, Object converted) {
    boolean mayBeInstant =
        value instanceof java.util.Date
            || value instanceof Calendar
            || value instanceof TemporalAccessor;
    return mayBeInstant ? withDay(value, converted, ZoneId.systemDefault()) : converted;
  }

  public static Object withDay(Object value, Object converted, ZoneId zone) {
    if (converted instanceof ReadMoment read) {
      return new ReadMoment(
          read.table(), read.column(), read.stored(), withDay(value, read.written(), zone));
    }
    LocalDateTime local = localTime(value, zone);
    // PostgreSQL's driver sends the classes of java.util without a type, so they lose their time of
    // day when they are compared with a DATE. Those of java.time keep it.
    boolean losesTime = !(value instanceof TemporalAccessor);
    return local != null && converted instanceof String text
        ? new BoundInstant(text, local, losesTime)
        : converted;
  }

  /** Returns an instant's local time, or null for any other value. */
  private static LocalDateTime localTime(Object value, ZoneId zone) {
    if (value instanceof java.sql.Date || value instanceof java.sql.Time) {
      return null;
    } else if (value instanceof java.util.Date date) {
      return Moment.local(date, zone);
    } else if (value instanceof Calendar calendar) {
      return localTime(calendar.getTime(), calendar.getTimeZone().toZoneId());
    }
    boolean isInstant =
        value instanceof Instant
            || value instanceof OffsetDateTime
            || value instanceof ZonedDateTime;
    return isInstant ? LocalDateTime.ofInstant(Instant.from((TemporalAccessor) value), zone) : null;
  }
}
