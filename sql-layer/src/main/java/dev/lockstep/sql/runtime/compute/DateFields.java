package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.CalendarInterval.DAY_MICROS;
import static dev.lockstep.sql.runtime.compute.CalendarInterval.SECOND_MICROS;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;

/** Implements EXTRACT and {@code date_trunc}, with PostgreSQL's field names. */
public final class DateFields {
  private static final int NANOS_PER_MICRO = 1000;

  private DateFields() {}

  /**
   * Returns a field, such as {@code year}, of a date, time or timestamp. The field {@code epoch} is
   * returned in microseconds.
   */
  static long extract(String field, String text) throws InvalidValueException {
    Object moment = DateArithmetic.moment(text);
    LocalDateTime timestamp =
        moment instanceof LocalTime time
            ? LocalDate.EPOCH.atTime(time)
            : DateArithmetic.timestamp(moment);
    return switch (field) {
      case "epoch" ->
          timestamp.toLocalDate().toEpochDay() * DAY_MICROS
              + timestamp.toLocalTime().toNanoOfDay() / NANOS_PER_MICRO;
      case "hour" -> timestamp.getHour();
      case "minute" -> timestamp.getMinute();
      case "microsecond" ->
          timestamp.toLocalTime().toNanoOfDay() / NANOS_PER_MICRO % (60 * SECOND_MICROS);
      default -> ofDate(field, DateArithmetic.timestamp(moment).toLocalDate());
    };
  }

  private static int ofDate(String field, LocalDate date) throws InvalidValueException {
    return switch (field) {
      case "millennium" -> (date.getYear() + 999) / 1000;
      case "century" -> (date.getYear() + 99) / 100;
      case "decade" -> date.getYear() / 10;
      case "year" -> date.getYear();
      case "isoyear" -> date.get(IsoFields.WEEK_BASED_YEAR);
      case "quarter" -> date.get(IsoFields.QUARTER_OF_YEAR);
      case "month" -> date.getMonthValue();
      case "week" -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
      case "day" -> date.getDayOfMonth();
      case "doy" -> date.getDayOfYear();
      case "dow" -> date.getDayOfWeek().getValue() % 7;
      case "isodow" -> date.getDayOfWeek().getValue();
      default -> throw StandardFunctions.invalidArgument("EXTRACT knows no such field");
    };
  }

  /** Truncates a date or timestamp to the start of the given unit, and returns a timestamp. */
  static String truncate(String unit, String text) throws InvalidValueException {
    return Timestamps.text(truncate(unit, Timestamps.parse(text)));
  }

  public static LocalDateTime truncate(String unit, LocalDateTime moment)
      throws InvalidValueException {
    LocalDateTime day = moment.truncatedTo(ChronoUnit.DAYS);
    return switch (SqlNames.lower(unit)) {
      case "year" -> day.withDayOfYear(1);
      case "quarter" -> day.with(IsoFields.DAY_OF_QUARTER, 1);
      case "month" -> day.withDayOfMonth(1);
      case "week" -> day.with(DayOfWeek.MONDAY);
      case "day" -> day;
      case "hour" -> moment.truncatedTo(ChronoUnit.HOURS);
      case "minute" -> moment.truncatedTo(ChronoUnit.MINUTES);
      case "second" -> moment.truncatedTo(ChronoUnit.SECONDS);
      case "millisecond", "milliseconds" -> moment.truncatedTo(ChronoUnit.MILLIS);
      case "microsecond", "microseconds" -> moment.truncatedTo(ChronoUnit.MICROS);
      default ->
          throw StandardFunctions.invalidArgument(
              "the unit of date_trunc must be one from 'year' to 'microsecond'");
    };
  }
}
