package dev.lockstep.spring.boot;

import java.sql.JDBCType;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.convert.ReadingConverter;
import org.springframework.data.convert.WritingConverter;
import org.springframework.data.jdbc.core.mapping.JdbcValue;

/**
 * Converters for local dates and times. Spring Data would convert them to instants in the JVM's
 * zone, which can shift a date to the previous day when the driver stores instants in UTC.
 */
final class MomentConverters {
  private MomentConverters() {}

  /** Returns the converters for a connection that stores instants in the given zone. */
  static List<Object> of(ZoneId zone) {
    return List.of(
        WrittenDate.INSTANCE,
        WrittenTime.INSTANCE,
        ReadTime.INSTANCE,
        new ReadTimestamp(zone),
        new ReadDateOfTimestamp(zone),
        new ReadTimeOfTimestamp(zone));
  }

  /**
   * Writes a {@code LocalDate} as a timestamp at midnight. Spring Data does the same by default, so
   * queries still find the rows that were written without this converter.
   */
  @WritingConverter
  private enum WrittenDate implements Converter<LocalDate, JdbcValue> {
    INSTANCE;

    @Override
    public JdbcValue convert(LocalDate date) {
      return JdbcValue.of(date.atStartOfDay(), JDBCType.TIMESTAMP);
    }
  }

  @WritingConverter
  private enum WrittenTime implements Converter<LocalTime, JdbcValue> {
    INSTANCE;

    @Override
    public JdbcValue convert(LocalTime time) {
      return JdbcValue.of(time, JDBCType.TIME);
    }
  }

  /** Reads a time with its milliseconds, which {@link Time#toLocalTime} would drop. */
  @ReadingConverter
  private enum ReadTime implements Converter<Time, LocalTime> {
    INSTANCE;

    @Override
    public LocalTime convert(Time time) {
      int millis = (int) Math.floorMod(time.getTime(), 1000L);
      return time.toLocalTime().withNano(millis * 1_000_000);
    }
  }

  /** Reads a timestamp as the local date and time that the column stores. */
  @ReadingConverter
  private record ReadTimestamp(ZoneId zone) implements Converter<Timestamp, LocalDateTime> {
    @Override
    public LocalDateTime convert(Timestamp timestamp) {
      return LocalDateTime.ofInstant(timestamp.toInstant(), zone);
    }
  }

  /**
   * Reads a {@code LocalDate} from a TIMESTAMP column. A date is normally stored as midnight in
   * {@code zone}. Any other value is read in the JVM's time zone, because Spring Data wrote older
   * rows as midnight in that zone.
   */
  @ReadingConverter
  private record ReadDateOfTimestamp(ZoneId zone) implements Converter<Timestamp, LocalDate> {
    @Override
    public LocalDate convert(Timestamp timestamp) {
      LocalDateTime shown = LocalDateTime.ofInstant(timestamp.toInstant(), zone);
      boolean isDate = shown.toLocalTime().equals(LocalTime.MIDNIGHT);
      return (isDate ? shown : timestamp.toLocalDateTime()).toLocalDate();
    }
  }

  /**
   * Reads a {@code LocalTime} from a TIMESTAMP column. The driver gives a plain time the date
   * 2000-01-01, and such values are read in {@code zone}. Older rows may have any other date, and
   * are read in the JVM's time zone.
   */
  @ReadingConverter
  private record ReadTimeOfTimestamp(ZoneId zone) implements Converter<Timestamp, LocalTime> {
    /** The date that the driver assigns to a time without a date. */
    private static final LocalDate NO_DATE = LocalDate.of(2000, 1, 1);

    @Override
    public LocalTime convert(Timestamp timestamp) {
      LocalDateTime shown = LocalDateTime.ofInstant(timestamp.toInstant(), zone);
      boolean isTime = shown.toLocalDate().equals(NO_DATE);
      return (isTime ? shown : timestamp.toLocalDateTime()).toLocalTime();
    }
  }
}
