package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Timestamps;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Implements the SQL function {@code lockstep_datetime(operation, left, right)}, which applies an
 * operator to dates, times and intervals. In the operation, a letter gives the type of each
 * operand: {@code 'm+n'} adds a number of days to a date.
 *
 * <p>{@code m} is a date, time or timestamp; {@code n} is a number; {@code u} is an interval in
 * microseconds; {@code p} is an interval as a string. {@code x} is treated as {@code m}, {@code n}
 * or {@code p}, depending on the value at run time.
 */
final class DateArithmetic {
  private static final int DATE_LENGTH = "2026-01-31".length();
  private static final String LETTERS = "mnupx";
  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d");
  private static final ParseCache<String, CalendarInterval> INTERVALS =
      new ParseCache<>(CalendarInterval::parse);
  private static final List<Class<?>> RANKS =
      List.of(LocalDate.class, LocalTime.class, CalendarInterval.class, BigDecimal.class);

  private DateArithmetic() {}

  static Object apply(String operation, Object leftValue, Object rightValue)
      throws InvalidValueException {
    if (operation.length() != 3
        || LETTERS.indexOf(operation.charAt(0)) < 0
        || "-+*".indexOf(operation.charAt(1)) < 0
        || LETTERS.indexOf(operation.charAt(2)) < 0) {
      throw StandardFunctions.invalidArgument("the operation of lockstep_datetime() is malformed");
    }
    Object left = read(operation.charAt(0), leftValue);
    Object right = read(operation.charAt(2), rightValue);
    try {
      Object result =
          switch (operation.charAt(1)) {
            case '+' -> rank(left) <= rank(right) ? plus(left, right) : plus(right, left);
            case '*' -> rank(left) <= rank(right) ? times(left, right) : times(right, left);
            default -> minus(left, right, operation.contains("x"));
          };
      if (result instanceof CalendarInterval interval) {
        return operation.contains("p") ? interval.text() : (Object) interval.micros();
      }
      return result;
    } catch (DateTimeException | ArithmeticException e) {
      throw new InvalidValueException(
          InvalidValueException.DATETIME_OVERFLOW, "the date is out of range");
    }
  }

  private static Object read(char letter, Object value) throws InvalidValueException {
    if (letter == 'u') {
      return new CalendarInterval(0, TypedNumber.ofInteger(value).value().longValue());
    } else if (letter == 'n' || (letter == 'x' && value instanceof Number)) {
      return Decimals.of(value);
    }
    String text = StandardFunctions.text(value);
    return letter == 'm' || (letter == 'x' && DATE.matcher(text).lookingAt())
        ? moment(text)
        : INTERVALS.get(text);
  }

  /** Parses a string to a LocalDate, LocalTime or LocalDateTime, depending on its format. */
  static Object moment(String text) throws InvalidValueException {
    if (text.indexOf(':') == 2) {
      return Timestamps.parse("2000-01-01 " + text).toLocalTime();
    }
    LocalDateTime moment = Timestamps.parse(text);
    return text.length() <= DATE_LENGTH ? moment.toLocalDate() : moment;
  }

  /** Returns a sort key that puts the operands of a commutative operator in a canonical order. */
  private static int rank(Object operand) {
    return RANKS.indexOf(operand.getClass());
  }

  private static Object plus(Object left, Object right) throws InvalidValueException {
    if (left instanceof LocalDate date && right instanceof LocalTime time) {
      return Timestamps.text(date.atTime(time));
    } else if (left instanceof LocalDate date
        && right instanceof BigDecimal days
        && days.stripTrailingZeros().scale() <= 0) {
      return Timestamps.text(date.plusDays(days.longValueExact()));
    }
    if (!(right instanceof CalendarInterval interval)) {
      throw noOperator();
    }
    if (left instanceof CalendarInterval other) {
      return other.plus(interval);
    } else if (left instanceof LocalTime time) {
      return Timestamps.text(time.plus(interval.micros(), ChronoUnit.MICROS));
    }
    return Timestamps.text(
        timestamp(left).plusMonths(interval.months()).plus(interval.micros(), ChronoUnit.MICROS));
  }

  /**
   * Computes {@code left - right}, where {@code right} is an interval, a number of days, a date or
   * a time. Two dates give a difference in days; two times or timestamps give microseconds.
   *
   * @param dynamic whether the result's type is known only at run time. A result in microseconds is
   *     then an error, because the caller could not tell it from days
   */
  private static Object minus(Object left, Object right, boolean dynamic)
      throws InvalidValueException {
    if (right instanceof CalendarInterval interval) {
      return plus(left, interval.negate());
    } else if (right instanceof BigDecimal days) {
      return plus(left, days.negate());
    } else if (left instanceof LocalDate later && right instanceof LocalDate earlier) {
      return ChronoUnit.DAYS.between(earlier, later);
    } else if (dynamic) {
      throw noOperator();
    } else if (left instanceof LocalTime later && right instanceof LocalTime earlier) {
      return ChronoUnit.MICROS.between(earlier, later);
    }
    return ChronoUnit.MICROS.between(timestamp(right), timestamp(left));
  }

  private static Object times(Object left, Object right) throws InvalidValueException {
    if (left instanceof CalendarInterval interval && right instanceof BigDecimal factor) {
      return interval.times(factor);
    }
    throw noOperator();
  }

  static LocalDateTime timestamp(Object moment) throws InvalidValueException {
    if (moment instanceof LocalDate date) {
      return date.atStartOfDay();
    } else if (moment instanceof LocalDateTime timestamp) {
      return timestamp;
    }
    throw noOperator();
  }

  private static InvalidValueException noOperator() {
    return new InvalidValueException(
        SqlState.UNDEFINED_FUNCTION.code(),
        "these values do not fit the operation on dates; cast each parameter to its type, and add"
            + " whole days to a date or an INTERVAL to a timestamp");
  }
}
