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
 * Dates and times without a zone, which Spring Data would make instants of, by the JVM's zone: a
 * date became the day before, where the driver stores instants in UTC.
 */
final class MomentConverters {
  private MomentConverters() {}

  /**
   * @param zone in which the connection stores instants
   */
  static List<Object> of(ZoneId zone) {
    return List.of(
        WrittenDate.INSTANCE,
        WrittenTime.INSTANCE,
        ReadTime.INSTANCE,
        new ReadTimestamp(zone),
        new ReadDateOfTimestamp(zone),
        new ReadTimeOfTimestamp(zone));
  }

  /** With the midnight that Spring Data has always given a date, so that former rows are found. */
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

  /** With its milliseconds, which {@link Time#toLocalTime} leaves out. */
  @ReadingConverter
  private enum ReadTime implements Converter<Time, LocalTime> {
    INSTANCE;

    @Override
    public LocalTime convert(Time time) {
      int millis = (int) Math.floorMod(time.getTime(), 1000L);
      return time.toLocalTime().withNano(millis * 1_000_000);
    }
  }

  /** The date and time that the column shows. */
  @ReadingConverter
  private record ReadTimestamp(ZoneId zone) implements Converter<Timestamp, LocalDateTime> {
    @Override
    public LocalDateTime convert(Timestamp timestamp) {
      return LocalDateTime.ofInstant(timestamp.toInstant(), zone);
    }
  }

  /**
   * A date in a column that is declared as TIMESTAMP. Spring Data alone stores the instant at which
   * the day begins where the JVM stands, which former rows have.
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

  /** A time of day in such a column; former rows have the instant of that time on some day. */
  @ReadingConverter
  private record ReadTimeOfTimestamp(ZoneId zone) implements Converter<Timestamp, LocalTime> {
    /** The driver gives it to a time without a date. */
    private static final LocalDate NO_DATE = LocalDate.of(2000, 1, 1);

    @Override
    public LocalTime convert(Timestamp timestamp) {
      LocalDateTime shown = LocalDateTime.ofInstant(timestamp.toInstant(), zone);
      boolean isTime = shown.toLocalDate().equals(NO_DATE);
      return (isTime ? shown : timestamp.toLocalDateTime()).toLocalTime();
    }
  }
}
