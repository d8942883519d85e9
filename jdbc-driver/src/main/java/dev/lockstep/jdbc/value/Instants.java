package dev.lockstep.jdbc.value;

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
