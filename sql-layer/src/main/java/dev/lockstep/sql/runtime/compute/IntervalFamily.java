package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;
import static dev.lockstep.sql.runtime.value.Interval.DAY_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.HOUR_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.MINUTE_MICROS;
import static dev.lockstep.sql.runtime.value.Interval.MONTH_DAYS;
import static dev.lockstep.sql.runtime.value.Interval.SECOND_MICROS;
import static dev.lockstep.sql.runtime.value.IntervalType.read;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.StandardFunctions.Body;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.Interval;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HexFormat;

/** The Java functions of the type INTERVAL. */
public final class IntervalFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.INTERVALS)
          .strict("lockstep_interval_of", 1, checked(a -> ofReleasedForm(a[0])))
          .strict("lockstep_interval_key", 1, checked(a -> read(a[0]).length()))
          .strict("lockstep_interval_keyed", 1, checked(a -> keyed(text(a[0]))))
          .strict("lockstep_interval_justified", 1, checked(a -> requireJustified(read(a[0]))))
          .strict("lockstep_interval_plus", 2, checked(a -> read(a[0]).plus(read(a[1]))))
          .strict("lockstep_interval_minus", 2, checked(a -> read(a[0]).plus(read(a[1]).negated())))
          .strict("lockstep_interval_times", 2, checked(a -> times(read(a[0]), real(a[1]))))
          .strict("lockstep_interval_divided", 2, checked(a -> divided(read(a[0]), real(a[1]))))
          .strict("lockstep_interval_round", 2, checked(a -> round(read(a[0]), integer(a[1]))))
          .strict("lockstep_interval_trunc", 2, checked(a -> truncate(text(a[0]), read(a[1]))))
          .strict("lockstep_interval_field", 2, checked(a -> field(text(a[0]), read(a[1]))))
          .scalar("lockstep_interval_nullif", 2, checked(a -> areEqual(a[0], a[1]) ? null : a[0]))
          .strict("lockstep_justify_days", 1, checked(a -> read(a[0]).justifyDays()))
          .strict("lockstep_justify_hours", 1, checked(a -> read(a[0]).justifyHours()))
          .strict("lockstep_justify_interval", 1, checked(a -> read(a[0]).justify()))
          .running("lockstep_interval_sum_agg", () -> new IntervalSum(false))
          .running("lockstep_interval_avg_agg", () -> new IntervalSum(true));

  private IntervalFamily() {}

  /** Gives an interval that a function returns its stored form. */
  private static Body checked(Body body) {
    return arguments -> {
      try {
        Object result = body.apply(arguments);
        return result instanceof Interval interval ? IntervalText.of(interval) : result;
      } catch (ArithmeticException e) {
        throw Interval.outOfRange();
      }
    };
  }

  /** Reads a number of microseconds, or the text of a {@link CalendarInterval}. */
  private static Interval ofReleasedForm(Object value) throws InvalidValueException {
    CalendarInterval given =
        value instanceof Number micros
            ? new CalendarInterval(0, micros.longValue())
            : CalendarInterval.parse(text(value));
    return new Interval(Math.toIntExact(given.months()), 0, given.micros()).justifyHours();
  }

  /** Puts 16 characters before an interval, so that such texts sort by its length. */
  private static String keyed(String interval) throws InvalidValueException {
    return HexFormat.of().toHexDigits(read(interval).length() ^ Long.MIN_VALUE) + interval;
  }

  /** Justified intervals are equal exactly if their texts are. */
  private static Interval requireJustified(Interval interval) throws InvalidValueException {
    if (!interval.equals(interval.justify())) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          "this query cannot find the duplicates of an interval such as '24 hours' or '30 days';"
              + " select justify_interval(column)");
    }
    return interval;
  }

  private static boolean areEqual(Object one, Object other) throws InvalidValueException {
    return one != null && other != null && read(one).length() == read(other).length();
  }

  private static double real(Object number) throws InvalidValueException {
    return number instanceof Number given
        ? given.doubleValue()
        : Decimals.nearestReal(Decimals.of(number));
  }

  private static Interval times(Interval interval, double factor) {
    return interval.scaled(part -> part * factor);
  }

  static Interval divided(Interval interval, double divisor) throws InvalidValueException {
    if (divisor == 0) {
      throw new InvalidValueException(SqlState.DIVISION_BY_ZERO.code(), "division by zero");
    }
    return interval.scaled(part -> part / divisor);
  }

  private static Interval round(Interval interval, int digits) throws InvalidValueException {
    if (digits < 0 || digits > 6) {
      throw invalid("the seconds of an interval have 0 to 6 decimal places");
    }
    BigDecimal seconds =
        BigDecimal.valueOf(interval.micros(), 6).setScale(digits, RoundingMode.HALF_UP);
    return new Interval(
        interval.months(), interval.days(), seconds.movePointRight(6).longValueExact());
  }

  private static Interval truncate(String unit, Interval interval) throws InvalidValueException {
    return switch (SqlNames.lower(unit).replaceFirst("s$", "")) {
      case "millennium" -> inMonths(interval, 12_000);
      case "century" -> inMonths(interval, 1200);
      case "decade" -> inMonths(interval, 120);
      case "year" -> inMonths(interval, 12);
      case "quarter" -> inMonths(interval, 3);
      case "month" -> inMonths(interval, 1);
      case "day" -> new Interval(interval.months(), interval.days(), 0);
      case "hour" -> inMicros(interval, HOUR_MICROS);
      case "minute" -> inMicros(interval, MINUTE_MICROS);
      case "second" -> inMicros(interval, SECOND_MICROS);
      case "millisecond" -> inMicros(interval, 1000);
      case "microsecond" -> interval;
      default -> throw invalid("date_trunc knows no such unit of an interval");
    };
  }

  private static Interval inMonths(Interval interval, int unit) {
    return new Interval(interval.months() / unit * unit, 0, 0);
  }

  private static Interval inMicros(Interval interval, long unit) {
    return new Interval(interval.months(), interval.days(), interval.micros() / unit * unit);
  }

  /** Returns a field. The epoch is in microseconds, with 365.25 days for a year. */
  private static long field(String name, Interval interval) throws InvalidValueException {
    long years = interval.months() / 12;
    long months = interval.months() % 12;
    return switch (name) {
      case "millennium" -> years / 1000;
      case "century" -> years / 100;
      case "decade" -> years / 10;
      case "year" -> years;
      case "quarter" -> months / 3 + 1;
      case "month" -> months;
      case "day" -> interval.days();
      case "hour" -> interval.micros() / HOUR_MICROS;
      case "minute" -> interval.micros() / MINUTE_MICROS % 60;
      case "microsecond" -> interval.micros() % MINUTE_MICROS;
      case "epoch" ->
          Math.addExact(
              interval.length(),
              Math.multiplyExact(years, (1461 - 48 * MONTH_DAYS) * DAY_MICROS / 4));
      default -> throw invalid("EXTRACT knows no such field of an interval");
    };
  }
}
