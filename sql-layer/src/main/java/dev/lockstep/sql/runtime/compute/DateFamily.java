package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.CalendarInterval.DAY_MICROS;
import static dev.lockstep.sql.runtime.compute.CalendarInterval.HOUR_MICROS;
import static dev.lockstep.sql.runtime.compute.CalendarInterval.MINUTE_MICROS;
import static dev.lockstep.sql.runtime.compute.CalendarInterval.SECOND_MICROS;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.compute.StandardFunctions.Body;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** The Java functions that build dates and times, and move them between zones. */
public final class DateFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_make_date", 3, checked(a -> Timestamps.text(date(a))))
          .strict("lockstep_make_time", 3, checked(a -> Timestamps.text(time(a, 0))))
          .strict(
              "lockstep_make_timestamp",
              6,
              checked(a -> Timestamps.text(date(a).atTime(time(a, 3)))))
          .strict("lockstep_to_timestamp", 1, checked(a -> Timestamps.text(ofEpoch(a[0]))))
          .strict("lockstep_age", 2, checked(a -> age(moment(a[0]), moment(a[1])).text()))
          .strict(
              "lockstep_period_field",
              2,
              checked(a -> field(text(a[0]), CalendarInterval.parse(text(a[1])))))
          .strict(
              "lockstep_to_time_zone",
              2,
              checked(a -> Timestamps.text(ZoneHistory.of(text(a[1])).toLocal(moment(a[0])))))
          .strict(
              "lockstep_from_time_zone",
              2,
              checked(a -> Timestamps.text(ZoneHistory.of(text(a[1])).toUtc(moment(a[0])))))
          .since(5)
          .strict("lockstep_without_offset", 1, a -> withoutOffset(a[0]));

  /** PostgreSQL counts from here, which decides how it rounds floating-point seconds. */
  private static final LocalDateTime ORIGIN = LocalDateTime.of(2000, 1, 1, 0, 0);

  private DateFamily() {}

  private static Body checked(Body body) {
    return arguments -> {
      try {
        return body.apply(arguments);
      } catch (DateTimeException | ArithmeticException e) {
        throw new InvalidValueException(
            InvalidValueException.DATETIME_OVERFLOW, "the date or time is out of range");
      }
    };
  }

  /** Drops the offset of a timestamp, or of each one in an array. Other values stay. */
  private static Object withoutOffset(Object value) throws InvalidValueException {
    boolean isArray = value instanceof String text && text.startsWith("{");
    ColumnType type =
        isArray ? ColumnType.of(ArrayType.of(ColumnType.TIMESTAMP)) : ColumnType.TIMESTAMP;
    return new SessionZone(null).prepare(value, type);
  }

  private static LocalDateTime moment(Object value) throws InvalidValueException {
    return Timestamps.parse(text(value));
  }

  private static LocalDate date(Object[] a) throws InvalidValueException {
    return LocalDate.of(integer(a[0]), integer(a[1]), integer(a[2]));
  }

  private static LocalTime time(Object[] a, int first) throws InvalidValueException {
    long micros = micros(a[first + 2], 0);
    return LocalTime.of(
        integer(a[first]),
        integer(a[first + 1]),
        Math.toIntExact(micros / SECOND_MICROS),
        (int) (micros % SECOND_MICROS) * 1000);
  }

  private static LocalDateTime ofEpoch(Object seconds) throws InvalidValueException {
    return ORIGIN.plus(micros(seconds, ORIGIN.toEpochSecond(ZoneOffset.UTC)), ChronoUnit.MICROS);
  }

  private static long micros(Object value, long originSeconds) throws InvalidValueException {
    double seconds =
        value instanceof Number number
            ? number.doubleValue()
            : Decimals.nearestReal(Decimals.of(value));
    return (long) Math.rint((seconds - originSeconds) * SECOND_MICROS);
  }

  /** Subtracts field by field. Missing days are borrowed from the earlier moment's month. */
  private static CalendarInterval age(LocalDateTime later, LocalDateTime earlier)
      throws InvalidValueException {
    if (later.isBefore(earlier)) {
      return age(earlier, later).negate();
    }
    long months =
        (later.getYear() - earlier.getYear()) * 12L
            + later.getMonthValue()
            - earlier.getMonthValue();
    long micros =
        (later.getDayOfMonth() - earlier.getDayOfMonth()) * DAY_MICROS
            + ChronoUnit.MICROS.between(earlier.toLocalTime(), later.toLocalTime());
    return micros >= 0
        ? new CalendarInterval(months, micros)
        : new CalendarInterval(
            months - 1, micros + earlier.toLocalDate().lengthOfMonth() * DAY_MICROS);
  }

  /**
   * Returns a field of an interval. The epoch is in microseconds, with 365.25 days for a year and
   * 30 for a month.
   */
  private static long field(String name, CalendarInterval interval) throws InvalidValueException {
    long years = interval.months() / 12;
    long months = interval.months() % 12;
    return switch (name) {
      case "year" -> years;
      case "month" -> months;
      case "day" -> interval.micros() / DAY_MICROS;
      case "hour" -> interval.micros() / HOUR_MICROS % 24;
      case "minute" -> interval.micros() / MINUTE_MICROS % 60;
      case "microsecond" -> interval.micros() % MINUTE_MICROS;
      case "epoch" ->
          Math.addExact(
              Math.multiplyExact(years, 1461 * DAY_MICROS / 4),
              Math.addExact(months * 30 * DAY_MICROS, interval.micros()));
      default -> throw invalid("EXTRACT knows no such field of an interval");
    };
  }
}
