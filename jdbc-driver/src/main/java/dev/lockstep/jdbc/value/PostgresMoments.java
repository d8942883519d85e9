package dev.lockstep.jdbc.value;

import dev.lockstep.protocol.BoundInstant;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;

/**
 * Converts the dates and times that a connection to PostgreSQL's kind binds. Such a session reads a
 * text without an offset as a local time, so an instant never travels as one.
 */
public final class PostgresMoments {
  private static final MomentFormat UTC = MomentFormat.text(ZoneOffset.UTC);

  private PostgresMoments() {}

  /** Returns null for a value that is no instant, and no {@code java.sql.Date}. */
  public static BoundInstant of(Object value, MomentFormat moments) throws SQLException {
    // A java.sql.Date is a day, which the JVM has turned into its own midnight.
    return of(value, value instanceof java.sql.Date ? ZoneId.systemDefault() : moments.localZone());
  }

  /**
   * Like {@link #of(Object, MomentFormat)}, with the zone that gives the classes of JDBC their
   * local times.
   */
  public static BoundInstant of(Object value, ZoneId zone) throws SQLException {
    if (value instanceof BoundInstant converted) {
      return converted;
    } else if (value instanceof java.sql.Time) {
      return null;
    } else if (value instanceof java.sql.Date date) {
      // For a TIMESTAMPTZ, the date stands for midnight in that zone.
      LocalDate day = Moment.local(date, zone).toLocalDate();
      ZoneOffset offset = Moment.offsetOf(date, zone);
      return new BoundInstant(UTC.stored(day) + " " + offset.getId(), day.atStartOfDay(), true);
    } else if (value instanceof java.util.Date date) {
      // The calendars change at the local midnight, so the day is read in the zone and not in UTC.
      LocalDateTime local = Moment.local(date, zone);
      LocalDateTime inUtc = local.minusSeconds(Moment.offsetOf(date, zone).getTotalSeconds());
      return new BoundInstant((String) UTC.stored(inUtc), local, true);
    } else if (value instanceof Calendar calendar) {
      return of(calendar.getTime(), calendar.getTimeZone().toZoneId());
    } else if (value instanceof Instant
        || value instanceof OffsetDateTime
        || value instanceof ZonedDateTime) {
      Instant instant = Instant.from((TemporalAccessor) value);
      return new BoundInstant(
          (String) UTC.stored(instant), LocalDateTime.ofInstant(instant, zone), false);
    }
    return null;
  }

  /**
   * Like {@link #of(Object, MomentFormat)}, for the JDBC type that the application has asked for.
   */
  public static BoundInstant of(Object value, int jdbcType, MomentFormat moments)
      throws SQLException {
    return switch (jdbcType) {
      case Types.DATE ->
          value instanceof java.util.Date date
              ? of(new java.sql.Date(date.getTime()), moments)
              : null;
      case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> {
        Moment written = value instanceof String text ? Moment.of(text) : null;
        yield written == null || written.offset() == null
            ? of(value, moments)
            : of(java.sql.Timestamp.from(written.instant(ZoneOffset.UTC)), moments);
      }
      case Types.OTHER, Types.JAVA_OBJECT -> of(value, moments);
      default -> null;
    };
  }

  /** Returns an element of an array as its local time with the offset, or null for no instant. */
  static String element(Object value, ZoneId zone) throws SQLException {
    BoundInstant instant = value instanceof java.sql.Date ? null : of(value, zone);
    if (instant == null) {
      return null;
    }
    return UTC.stored(instant.local()) + offsetOf(value, zone).getId();
  }

  /**
   * Returns the offset of the local time that {@link #of(Object, MomentFormat)} gives an instant.
   */
  private static ZoneOffset offsetOf(Object value, ZoneId zone) {
    if (value instanceof java.util.Date date) {
      return Moment.offsetOf(date, zone);
    } else if (value instanceof Calendar calendar) {
      return Moment.offsetOf(calendar.getTime(), calendar.getTimeZone().toZoneId());
    }
    return zone.getRules().getOffset(Instant.from((TemporalAccessor) value));
  }
}
