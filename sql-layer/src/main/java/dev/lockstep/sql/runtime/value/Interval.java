package dev.lockstep.sql.runtime.value;

import java.util.function.DoubleUnaryOperator;

/**
 * A value of the type INTERVAL, with PostgreSQL's three parts. The parts decide what the interval
 * adds to a date, and how it is shown. Only its {@link #length} decides how it compares.
 *
 * <p>The methods throw an {@link ArithmeticException} if a part overflows.
 */
public record Interval(int months, int days, long micros) {
  public static final Interval ZERO = new Interval(0, 0, 0);

  public static final long SECOND_MICROS = 1_000_000;
  public static final long MINUTE_MICROS = 60 * SECOND_MICROS;
  public static final long HOUR_MICROS = 60 * MINUTE_MICROS;
  public static final long DAY_MICROS = 24 * HOUR_MICROS;
  public static final int MONTH_DAYS = 30;

  private static final int DAY_SECONDS = 86_400;

  public static InvalidValueException outOfRange() {
    return new InvalidValueException(
        InvalidValueException.DATETIME_OVERFLOW, "the interval is out of range");
  }

  /** Returns the microseconds, where a month has 30 days. They suffice for 296,000 years. */
  public long length() {
    return Math.addExact(Math.multiplyExact((long) months * MONTH_DAYS + days, DAY_MICROS), micros);
  }

  public Interval plus(Interval other) {
    return new Interval(
        Math.addExact(months, other.months),
        Math.addExact(days, other.days),
        Math.addExact(micros, other.micros));
  }

  public Interval negated() {
    return new Interval(Math.negateExact(months), Math.negateExact(days), Math.negateExact(micros));
  }

  /**
   * Multiplies or divides each part, and passes fractions on to the next smaller one. The steps are
   * PostgreSQL's, so that the floating-point errors are too.
   */
  public Interval scaled(DoubleUnaryOperator factor) {
    double allMonths = factor.applyAsDouble(months);
    double allDays = factor.applyAsDouble(days);
    int wholeMonths = Math.toIntExact(whole(allMonths));
    long wholeDays = whole(allDays);
    double furtherDays = toSixPlaces((allMonths - wholeMonths) * MONTH_DAYS);
    double seconds =
        toSixPlaces((allDays - wholeDays + furtherDays - whole(furtherDays)) * DAY_SECONDS);
    long carried = whole(seconds / DAY_SECONDS);
    return new Interval(
        wholeMonths,
        Math.toIntExact(wholeDays + whole(furtherDays) + carried),
        whole(
            Math.rint(
                factor.applyAsDouble((double) micros)
                    + (seconds - carried * DAY_SECONDS) * SECOND_MICROS)));
  }

  private static long whole(double number) {
    if (Double.isNaN(number) || Math.abs(number) >= 0x1p62) {
      throw new ArithmeticException();
    }
    return (long) number;
  }

  private static double toSixPlaces(double number) {
    return Math.rint(number * 1e6) / 1e6;
  }

  /** Turns each 24 hours into a day, and gives the days and the time one sign. */
  public Interval justifyHours() {
    long time = Math.addExact(Math.multiplyExact(days, DAY_MICROS), micros);
    return new Interval(months, (int) (time / DAY_MICROS), time % DAY_MICROS);
  }

  /** Turns each 30 days into a month, and gives the months and the days one sign. */
  public Interval justifyDays() {
    long all = (long) months * MONTH_DAYS + days;
    return new Interval(Math.toIntExact(all / MONTH_DAYS), (int) (all % MONTH_DAYS), micros);
  }

  /** Returns the same value for all intervals of one length. */
  public Interval justify() {
    return new Interval(0, 0, length()).justifyHours().justifyDays();
  }
}
